// A user's project, into which the snippets of the console are pasted.
import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {copyFileSync, existsSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync} from 'node:fs';
import {delimiter, dirname, join} from 'node:path';
import {promisify} from 'node:util';
import {CHEAP_JVM, DIRECTORY, start} from './programs.js';

const ROOT = join(import.meta.dirname, '../../../../..');
const TSC = join(ROOT, 'broker/node_modules/.bin/tsc');
const PYTHON_CLIENT = join(ROOT, 'client/python');
const JARS = join(ROOT, 'broker/target/lib/*');

/** Where each package is installed. ConsoleSuite installs those of cluster-tests. */
const PACKAGES = {
    '@types': 'broker', '@prisma': 'cluster-tests/target/pulse', '@aws-sdk': 'cluster-tests/target/javascript',
    'standardwebhooks': 'cluster-tests/target/javascript',
};

/** A snippet must work with its own address and key, and an AWS SDK must not look for others. */
const ENVIRONMENT = {PATH: process.env.PATH, HOME: process.env.HOME, AWS_EC2_METADATA_DISABLED: 'true'};

/** @type {Record<string, {file: string, command: (folder: string) => string[]}>} by language */
const LANGUAGES = {
    curl: {file: 'consumer.sh', command: (folder) => ['sh', `${folder}/consumer.sh`]},
    Python: {file: 'consumer.py', command: (folder) => ['env', `PYTHONPATH=${PYTHON_CLIENT}`, 'python3', '-B', `${folder}/consumer.py`]},
    JavaScript: {file: 'consumer.mjs', command: (folder) => ['node', `${folder}/consumer.mjs`]},
    TypeScript: {file: 'consumer.mts', command: (folder) => ['node', `${folder}/consumer.mjs`]},
    Java: {file: 'Consumer.java', command: (folder) => ['java', ...CHEAP_JVM, '-cp', `.${delimiter}${JARS}`, `${folder}.Consumer`]},
};

export class Project {
    /** @type {string[]} */
    #files = [];

    constructor() {
        this.directory = mkdtempSync(join(DIRECTORY, 'project-'));
        mkdirSync(join(this.directory, 'node_modules'));
        for (const [name, project] of Object.entries(PACKAGES)) {
            const installed = join(ROOT, project, 'node_modules', name);
            assert.ok(existsSync(installed), `${installed} is missing; mvn verify -Pslow -Dgroups=browser installs it`);
            symlinkSync(installed, join(this.directory, 'node_modules', name));
        }
    }

    async installClient() {
        const [sources, installed] = [join(ROOT, 'client/typescript'), join(this.directory, 'node_modules/penstock-client')];
        await this.#call(TSC, ['-p', join(sources, 'tsconfig.build.json'), '--noCheck', '--outDir', join(installed, 'dist')]);
        copyFileSync(join(sources, 'package.json'), join(installed, 'package.json'));
    }

    /** @param {string} file @param {string} text */
    write(file, text) {
        mkdirSync(dirname(join(this.directory, file)), {recursive: true});
        writeFileSync(join(this.directory, file), text);
        this.#files.push(file);
    }

    /** Returns a function that starts the program, once it is compiled. @param {string} language @param {string} text */
    paste(language, text) {
        const {file, command} = LANGUAGES[language] ?? assert.fail(`no test runs ${language}`);
        const folder = `program${this.#files.length}`;
        this.write(join(folder, file), language === 'Java' ? `package ${folder};\n${text}` : text);
        const [program, ...words] = command(folder);
        return (env = {}) => start(words, {program, cwd: this.directory, env: {...ENVIRONMENT, ...env}});
    }

    async compile() {
        const typeScript = this.#files.filter((file) => file.endsWith('ts'));
        const java = this.#files.filter((file) => file.endsWith('.java'));
        await Promise.all([
            this.#call(TSC, ['--strict', '--noUnusedLocals', '--skipLibCheck', '--module', 'nodenext', '--types', 'node',
                ...typeScript]),
            java.length > 0 && this.#call('javac', [...CHEAP_JVM.map((option) => `-J${option}`), '-proc:none', '-cp', JARS, ...java]),
        ]);
    }

    /** @param {string} program @param {string[]} words */
    #call(program, words) {
        return promisify(execFile)(program, words, {cwd: this.directory}).catch((failure) => assert.fail(failure.message + failure.stdout));
    }
}
