package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.local.process.BrokerProgram;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the example applications, which start their nodes through the clients. */
@Tag("slow")
@Order(2)
class FrameworksIT {

    static final Path DJANGO = Path.of("../examples/django");
    static final Path FLASK = Path.of("../examples/flask");

    /** Further tests for each of today's examples. They run together with its own, so that they need no node of their own. */
    static final Path CONTEXT = Path.of("src/test/context").toAbsolutePath();

    private static TestPostgres postgres;

    @TempDir
    Path site;

    @BeforeAll
    static void start() throws Exception {
        postgres = TestPostgres.started();
    }

    @AfterAll
    static void stop() throws Exception {
        postgres.close();
    }

    @EachVersion("examples/django")
    void shouldTestDjangoAndLetItDropItsDatabase(Path example) throws Exception {
        pytest(
                example,
                Map.of("PGHOST", "127.0.0.1", "PGPORT", Integer.toString(postgres.port()), "PGUSER", "postgres"));

        assertThat(postgres.query("select datname from pg_database")).doesNotContain("test_shop");
    }

    @EachVersion("examples/flask")
    void shouldTestFlask(Path example) throws Exception {
        pytest(example, Map.of("TEST_DATABASE_URL", postgres.url()));
    }

    @EachVersion("examples/prisma")
    void shouldTestPrisma(Path example) throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject prisma = NpmProject.PRISMA_EXAMPLE.from(example);
        prisma.installWithClient();
        Path project = prisma.directory();
        if (isToday(example)) {
            copy(CONTEXT.resolve("prisma"), project.resolve("test"));
            String sdk = "node_modules/@opentelemetry";
            copy(NpmProject.TYPESCRIPT_CLIENT.directory().resolve(sdk), project.resolve(sdk));
        }
        postgres.execute(
                "drop schema public cascade; create schema public",
                Files.readString(project.resolve("prisma/migrations/0_init/migration.sql")));

        prisma.run("npm", "run", "check");
        run(project, Map.of("TEST_DATABASE_URL", postgres.url() + "?schema=public"), "npm", "test");
    }

    private static boolean isToday(Path example) {
        return example.equals(ReleasedFiles.CHECKOUT.resolve("examples").resolve(example.getFileName()));
    }

    private static void copy(Path from, Path into) throws Exception {
        NpmProject.runIn(Files.createDirectories(into), "cp", "-R", from.toAbsolutePath() + "/.", ".");
    }

    /** Unpacks the wheel, because pytest finds the fixture through its metadata. */
    private void pytest(Path example, Map<String, String> database) throws Exception {
        PythonClient.assumeInstalled("pytest");
        Process check = new ProcessBuilder("sh", "-c", "pytest -VV 2>&1 | grep -q django")
                .directory(site.toFile())
                .start();
        Assumptions.assumeTrue(
                check.waitFor() == 0, "not installed: pytest with the frameworks that .ci/install names");
        NpmProject.runIn(
                site,
                "sh",
                "-ec",
                "python3 \"$0/build_backend.py\" .; python3 -m zipfile -e ./*.whl .",
                PythonClient.DIRECTORY.toString());
        Path project = site.resolve("project");
        copy(example, project);
        if (isToday(example)) {
            copy(CONTEXT.resolve(example.getFileName()), project);
        }
        run(
                project,
                database,
                "env",
                "PYTHONPATH=" + site,
                "PYTHONDONTWRITEBYTECODE=1",
                "pytest",
                "-p",
                "no:cacheprovider",
                "--durations=0");
    }

    private static void run(Path project, Map<String, String> database, String... command) throws Exception {
        Map<String, String> variables = new HashMap<>(database);
        variables.put(
                "PENSTOCK_LAUNCHER", BrokerProgram.home().resolve("penstock").toString());
        variables.put("PENSTOCK_NO_BUILD", "1");
        try (Application tests = Application.start(project, variables, command)) {
            tests.awaitExit(0);
        }
        assertThat(postgres.query(
                        "select slot_name from pg_replication_slots union select pubname from pg_publication"))
                .isEmpty();
    }
}
