package dev.penstock.cluster.it;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the client for TypeScript in both ways that the manual shows, then compiles and runs programs with it. */
@Tag("slow")
class TypeScriptPackageIT {

    private static final Path CLIENT = NpmProject.TYPESCRIPT_CLIENT.directory().toAbsolutePath();

    private static final String TYPED_PROGRAM = """
            import {isOfTable, PenstockClient} from 'penstock-client';
            import {messageFor} from 'penstock-client/testing';
            messageFor('public.users', {}).event.id.trim();

            const client = new PenstockClient<{'public.orders': {status: 'new' | 'paid'}; 'public.users': {email: string}}>();
            void client.consume('workers', (event) => {
                if (isOfTable(event, 'public.users') && event.action === 'insert') {
                    // @ts-expect-error a column of another table
                    return event.record.email.trim() + event.record.status;
                }
            });
            """;

    /** Node.js can require an ES module, but Jest cannot without configuration. */
    private static final String LOADER = """
            const assert = require('node:assert');
            const required = require('penstock-client');
            assert(!require('node:util').types.isModuleNamespaceObject(required));
            assert(require('penstock-client/testing').drain);
            import('penstock-client').then((imported) => {
                assert.deepEqual(Object.keys(imported).sort(), Object.keys(required).sort());
                assert(new required.PenstockError(404, {}) instanceof imported.PenstockError);
                assert(!(new Error() instanceof imported.PenstockError));
            });
            """;

    @TempDir
    Path scratch;

    @BeforeAll
    static void build() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.TYPESCRIPT_CLIENT.install();
    }

    @Test
    void shouldWorkFromAPackedArchive() throws Exception {
        NpmProject.TYPESCRIPT_CLIENT.runAlone(
                "sh",
                "-c",
                "cd \"$1\" && npm pack \"$0\" && mv penstock-client-*.tgz client.tgz",
                CLIENT.toString(),
                scratch.toAbsolutePath().toString());

        installAndUse(scratch.resolve("client.tgz").toString());
    }

    @Test
    void shouldWorkFromTheUrlOfTheRepository() throws Exception {
        assumeTrue(NpmProject.isInstalled("git"), "git is not installed");
        Path repository = Files.createDirectories(scratch.resolve("repository"));
        NpmProject.runIn(Path.of("..").toAbsolutePath(), "sh", "-ec", """
                tar c --exclude node_modules package.json .gitignore client/typescript | tar x -C "$0"
                cd "$0"
                git init -q
                git add .
                git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm test
                """, repository.toString());

        installAndUse("git+file://" + repository);
    }

    private void installAndUse(String source) throws Exception {
        Path project = Files.createDirectories(scratch.resolve("project"));
        Files.writeString(project.resolve("package.json"), "{}");
        NpmProject.runIn(project, "npm", "install", "--no-audit", "--no-fund", "--prefer-offline", source);
        Files.writeString(project.resolve("load.cjs"), LOADER);
        Files.writeString(project.resolve("common.ts"), TYPED_PROGRAM);
        Files.writeString(project.resolve("module.mts"), TYPED_PROGRAM);

        NpmProject.runIn(project, "node", "load.cjs");
        compile(project, "tsc", "--module node16 common.ts module.mts");
        compile(project, "tsc", "--module esnext --moduleResolution bundler common.ts");
        // TypeScript 7 no longer has this resolution.
        compile(project, "tsc6", "--module commonjs --moduleResolution node10 --ignoreDeprecations 6.0 common.ts");
    }

    private static void compile(Path project, String compiler, String options) throws Exception {
        List<String> command = new ArrayList<>(
                List.of(CLIENT.resolve("node_modules/.bin/" + compiler).toString()));
        command.addAll(List.of(("--strict --noEmit --skipDefaultLibCheck --target es2022 " + options).split(" ", -1)));
        NpmProject.runIn(project, command.toArray(String[]::new));
    }
}
