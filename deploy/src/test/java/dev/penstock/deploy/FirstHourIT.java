package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the five steps of the manual across their links, word for word, from a checkout and with the installed program. */
@Tag("slow")
class FirstHourIT {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    /** The Python of pytest has the packages that the steps install, so that pip needs no index. */
    private static final String USE_PYTHON_OF_PYTEST = """
            python=$(sed -n '1s/^#!//p' "$(command -v pytest)")
            "$python" -c 'import ensurepip, psycopg'
            mkdir bin && ln -s "$python" bin/python3
            "$python" -c 'import sysconfig; print(sysconfig.get_path("purelib"))' > packages
            """;

    private static final String HIDE_JAVA = "printf '#!/bin/sh\\nexit 99\\n' > bin/java && chmod +x bin/java";

    private static final String INSTALL = """
            sha256sum penstock-*-jre.tar.gz > SHA256SUMS
            sed "s|@VERSION@|$VERSION|; s|@DOWNLOADS@|file://$PWD|" "$DEPLOY/install.sh.in" | sh
            """;

    /** A section of the last step, which a reader takes in place of ending the trial. */
    private static final String THREE_NODES = "Run three nodes and kill one";

    @TempDir
    private Path home;

    private Shell shell;

    @BeforeEach
    void prepareTheMachine() throws Exception {
        shell = new Shell(home);
        shell.assumeInstalled("psql", "curl", "pytest");
        assumeTrue(shell.succeeds(USE_PYTHON_OF_PYTEST), "the Python of pytest lacks venv or psycopg");
        shell.export("PYTHONPATH", Files.readString(home.resolve("packages")).strip());
        shell.export("PIP_NO_INDEX", 1);
        shell.export("PYTHONUNBUFFERED", 1);
        shell.export("PYTHONDONTWRITEBYTECODE", 1);
        shell.export("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
        shell.export("HOME", home);
        TestCluster.LONG_WAITS.forEach(shell::export);
        shell.export("XDG_STATE_HOME", home.resolve("state"));
        shell.export("XDG_CACHE_HOME", Path.of("target/cache").toAbsolutePath());
    }

    @AfterEach
    void stop() throws Exception {
        // JUnit would log a warning for each link.
        shell.run("rm -rf bin shop-app/.venv");
        shell.close();
    }

    @Test
    void shouldLeadFromACheckoutToProduction() throws Exception {
        shell.export("PENSTOCK_NO_BUILD", 1);
        shell.export("PENSTOCK_NO_RECORDING", 1);
        shell.export("PENSTOCK_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        Path readme = CHECKOUT.resolve("README.md");
        List<Path> steps = steps(CHECKOUT);
        assertThat(links(readme, "(?m)^\\d\\. ")).isEqualTo(steps);
        assertThat(links(CHECKOUT.resolve("docs/README.md"), "(?m)^\\d\\. ")).isEqualTo(steps);
        assertThat(steps.get(0))
                .content()
                .contains(matches(Files.readString(readme), "(?s)(```python.*?```)")
                        .get(0));

        try (TestPostgres postgres = developersPostgres();
                Reader reader = new Reader(shell, postgres)) {
            reader.typeInBoth("cd " + Shell.quoted(CHECKOUT) + "\n");
            for (Path step : steps) {
                reader.follow(without(step, THREE_NODES));
            }

            assertThat(reader.demoNodes()).hasSize(3);
            assertThat(postgres.query("select slot_name from pg_replication_slots"))
                    .isEmpty();
        }
    }

    /** It also replays events on the node of the last step, and then replaces that node with three. */
    @Test
    void shouldLeadFromTheInstallerToThreeNodesWithoutJava() throws Exception {
        Shell.Job bundling = shell.start("exec sh \"$DEPLOY/bundle.sh\" \"$ARCHIVE\" .");
        // The training takes longer than other commands may.
        bundling.process().waitFor(10, TimeUnit.MINUTES);
        assertThat(bundling.exitCode()).as(bundling.output()).isZero();
        shell.run(HIDE_JAVA);
        shell.export("JAVA_HOME", home);
        String exportPath = matches(shell.run(INSTALL), "(export PATH=.*\n)").get(0);
        Path installed = home.resolve(".local/lib/penstock/" + Shell.VERSION);
        List<Path> steps = steps(installed);
        String replay = Files.readString(installed.resolve("docs/consume/replay.md"));

        try (TestPostgres postgres = developersPostgres();
                Reader reader = new Reader(shell, postgres)) {
            reader.typeInBoth(exportPath);
            for (Path step : steps) {
                reader.follow(without(step, "Put the program on the PATH", "End the trial", THREE_NODES));
            }
            reader.follow(replay.substring(0, replay.indexOf("\n## Positions\n")));
            reader.follow(matches(Files.readString(steps.getLast()), sections(THREE_NODES))
                    .getFirst());

            assertThat(reader.demoNodes())
                    .hasSize(3)
                    .allSatisfy(line -> assertThat(line).contains("/runtime/bin/java", "-XX:AOTCache="));
            assertThat(postgres.query("select slot_name from pg_replication_slots"))
                    .isEmpty();
        }
    }

    /** The role owns its database, and has no attribute but those that the steps give it. */
    private static TestPostgres developersPostgres() throws IOException, SQLException {
        TestPostgres postgres = TestPostgres.started();
        postgres.execute("create role me login password 'secret'", "create database shop owner me");
        return postgres;
    }

    /** Returns the pages to which the section "Get started" of the README leads, each by the link at the end of the one before. */
    private static List<Path> steps(Path root) throws IOException {
        List<Path> steps = new ArrayList<>();
        List<Path> next = links(root.resolve("README.md"), "(?s)## Get started.*?\n(?:1\\. )?");
        while (!next.isEmpty()) {
            steps.add(next.get(0));
            next = links(next.get(0), "Next, ");
        }
        assertThat(steps).hasSize(5);
        return steps;
    }

    private static String without(Path page, String... headings) throws IOException {
        return Files.readString(page).replaceAll(sections(headings), "");
    }

    /** Returns a regular expression whose first group is a section with one of these headings. */
    private static String sections(String... headings) {
        return "(?s)(## (?:" + String.join("|", headings) + ").*?\n)(?=## )";
    }

    private static List<Path> links(Path page, String before) throws IOException {
        return matches(Files.readString(page), before + "\\[[^\\]]+\\]\\(([^)]+)\\)").stream()
                .map(link -> page.resolveSibling(link).normalize())
                .toList();
    }

    private static List<String> matches(String text, String regex) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
