package dev.penstock.cluster.it;

import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Generates clients from the document that a node serves, and runs the programs in {@code src/test/generated} with them. */
@Tag("slow")
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GeneratedClientsClusterIT {

    private static final Path DIRECTORY = NpmProject.GENERATED_CLIENTS.directory();

    /** Maven copies the generator there, and the libraries that its client for Java needs beside Jackson. */
    private static final Path JARS = Path.of("target/generator").toAbsolutePath();

    private static final String JAVAC = Application.JAVA + "c";

    /** These programs end before the optimizing compiler would pay off. */
    private static final String QUICK = "-XX:TieredStopAtLevel=1";

    private final TestPostgres postgres;
    private final TestCluster cluster;
    private Map<String, String> variables;

    GeneratedClientsClusterIT(TestCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
    }

    @BeforeAll
    void fetchTheDocument() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.GENERATED_CLIENTS.install();
        variables = Application.variables(cluster, "admin");
        String authorization = "Authorization: Bearer " + cluster.token();
        run(
                "curl",
                "-fsSO",
                "-H",
                authorization,
                cluster.uri(0, "/openapi.yaml").toString());
        postgres.execute(
                "alter table orders replica identity full",
                "insert into orders (customer_id, status, amount, note) values (7, 'new', 1, 'generated')");
    }

    @Test
    void shouldWorkInPython() throws Exception {
        generate("-g python -o python");

        run("env", "PYTHONPATH=python", "python3", "program.py");
    }

    @Test
    void shouldWorkInJava() throws Exception {
        generate(
                "-g java --library native -p useJakartaEe=true,openApiNullable=false,containerDefaultToNull=true -o java");
        String libraries = jars(false) + File.pathSeparator + System.getProperty("java.class.path");
        try (Stream<Path> files = Files.walk(DIRECTORY.resolve("java/src/main/java"))) {
            Files.write(
                    DIRECTORY.resolve("sources"),
                    files.filter(Files::isRegularFile)
                            .map(file -> DIRECTORY.relativize(file).toString())
                            .toList());
        }

        run(
                JAVAC,
                "-J" + QUICK,
                "-encoding",
                "UTF-8",
                "-proc:none",
                "-cp",
                libraries,
                "-d",
                "classes",
                "@sources",
                "Program.java");
        run(Application.JAVA, QUICK, "-cp", "classes" + File.pathSeparator + libraries, "Program");
    }

    @Test
    void shouldWorkInTypeScript() throws Exception {
        run("node_modules/.bin/openapi-typescript", "openapi.yaml", "-o", "api.d.ts");

        run(
                "node_modules/.bin/tsc",
                "--strict",
                "--skipDefaultLibCheck",
                "--module",
                "nodenext",
                "--types",
                "node",
                "program.ts");
        run("node", "program.js");
    }

    private void generate(String options) throws Exception {
        String arguments =
                "generate -i openapi.yaml --global-property apiTests=false,modelTests=false,apiDocs=false,modelDocs=false "
                        + options;
        run(Stream.concat(Stream.of(Application.JAVA, QUICK, "-jar", jars(true)), Stream.of(arguments.split(" ", -1)))
                .toArray(String[]::new));
    }

    /** Returns the generator's jar, or the class path of all others. */
    private static String jars(boolean ofGenerator) throws Exception {
        try (Stream<Path> jars = Files.list(JARS)) {
            return jars.map(Path::toString)
                    .filter(jar -> jar.contains("openapi-generator-cli") == ofGenerator)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    private void run(String... command) throws Exception {
        try (Application program = Application.start(DIRECTORY, variables, command)) {
            // The generator and the compilers compute for minutes on a busy machine.
            program.awaitExit(0, Duration.ofMinutes(10));
        }
    }
}
