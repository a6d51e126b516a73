// Programs written against the newest release find its exports and their members, and what was optional stays optional.
// PENSTOCK_RELEASED_WRITE=FILE writes the list of this version.
import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {test} from 'node:test';
import ts from 'typescript';

const ENTRY = 'dist/index.d.ts';
const RELEASED = 'test/released.txt';

const program = ts.createProgram([ENTRY], {module: ts.ModuleKind.NodeNext, lib: ['lib.es2022.d.ts'], types: []});
const checker = program.getTypeChecker();

function isPublic(declaration: ts.Declaration): boolean {
    return (
        !program.isSourceFileDefaultLibrary(declaration.getSourceFile()) &&
        !(ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier)
    );
}

/** Lists the name, whether it is optional, and each number of arguments with which it can be called. */
function* usesOf(name: string, symbol: ts.Symbol): Generator<string> {
    yield name;
    if (symbol.flags & ts.SymbolFlags.Optional) {
        yield `${name} is optional`;
    }
    const type = checker.getTypeOfSymbol(symbol);
    for (const signature of [...type.getCallSignatures(), ...type.getConstructSignatures()]) {
        const {parameters} = signature.getDeclaration();
        const required = parameters.filter((parameter) => !checker.isOptionalParameter(parameter));
        for (let count = required.length; count <= parameters.length; count++) {
            yield `${name} takes ${count}`;
        }
    }
}

function* lines(): Generator<string> {
    const entry = checker.getSymbolAtLocation(program.getSourceFile(ENTRY) ?? assert.fail(`${ENTRY} is not built`));
    for (const exported of checker.getExportsOfModule(entry ?? assert.fail(`${ENTRY} is no module`))) {
        const symbol = checker.getAliasedSymbol(exported);
        yield* usesOf(exported.name, symbol);
        for (const type of [checker.getDeclaredTypeOfSymbol(symbol), checker.getTypeOfSymbol(symbol)]) {
            for (const member of type.getProperties()) {
                // The compiler makes up the names of #private members and of those that a symbol names.
                if (member.declarations?.some(isPublic) && /^\w+$/.test(member.name)) {
                    yield* usesOf(`${exported.name}.${member.name}`, member);
                }
            }
        }
    }
}

test('keeps what programs use of the release', () => {
    const today = new Set(lines());
    if (process.env.PENSTOCK_RELEASED_WRITE) {
        writeFileSync(process.env.PENSTOCK_RELEASED_WRITE, [...today].sort().join('\n') + '\n');
    }

    const released = readFileSync(RELEASED, 'utf8').trim().split('\n');
    const gone = released.filter((line) => !today.has(line));
    assert.deepEqual(gone, []);
});
