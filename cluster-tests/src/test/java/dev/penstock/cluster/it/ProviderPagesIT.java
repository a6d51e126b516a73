package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.local.process.BrokerProgram;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page for hosted databases, for each provider against a server with TLS, SCRAM and its roles, of which none is a superuser. */
@Tag("slow")
@Weight(Weight.Kind.BUSY_PROCESSES)
class ProviderPagesIT {

    private static final Path PAGE = Path.of("../docs/get-started/hosted.md");
    private static final String START = "Start a node and read the changes";
    private static final Pattern COMMANDS = Pattern.compile("(?s)```sh\n(.*?)```");

    /** The node ends with the shell, also after a failed step. */
    private static final String CLEAN_UP = "trap 'for job in $(jobs -p); do kill $job; done; wait' EXIT\n";

    @TempDir
    private Path directory;

    @Test
    void shouldLeadFromNeonToAConsumer() throws Exception {
        String ofConsole =
                " login password 'PASSWORD' createrole createdb bypassrls replication in role neon_superuser";

        String printed = follow(
                "Neon",
                List.of(
                        "create role neon_superuser in role pg_read_all_data, pg_write_all_data",
                        "create role neondb_owner" + ofConsole,
                        "create role penstock" + ofConsole,
                        "create database neondb owner neondb_owner"),
                List.of());

        assertThat(printed).contains("Neon");
    }

    @Test
    void shouldLeadFromSupabaseToAConsumer() throws Exception {
        String printed = follow(
                "Supabase",
                List.of(
                        "create role supabase_admin",
                        "create role postgres login password 'PASSWORD' createrole createdb replication bypassrls",
                        "alter database postgres owner to postgres"),
                List.of());

        assertThat(printed).contains("Supabase");
    }

    @Test
    void shouldLeadFromRdsToAConsumer() throws Exception {
        String printed = follow(
                "Amazon RDS",
                List.of(
                        "create role rds_superuser",
                        "create role rds_replication admin rds_superuser",
                        "create role postgres login password 'PASSWORD' createrole createdb in role rds_superuser",
                        "create database shop owner postgres"),
                // Only the servers of RDS let the members of rds_replication replicate.
                List.of("alter role penstock replication"));

        assertThat(printed).contains("Amazon RDS");
    }

    /**
     * Runs the blocks of a provider's section and of the one that continues it, checks that both events arrive, and returns what was printed.
     *
     * @param project the statements with which the provider creates a project
     * @param afterRole statements for what the provider's server does for the role that the page creates
     */
    private String follow(String section, List<String> project, List<String> afterRole) throws Exception {
        assumeTrue(NpmProject.isInstalled("psql") && NpmProject.isInstalled("curl"), "not installed: psql and curl");
        try (TestPostgres postgres = TestPostgres.started();
                Connection provider = postgres.connect();
                Statement statement = provider.createStatement()) {
            // This frees the name postgres, which cannot be done in a session of that role.
            statement.execute("create role provider superuser; set session authorization provider;"
                    + " alter role postgres rename to bootstrap");
            for (String sql : project) {
                statement.execute(sql);
            }
            Files.writeString(
                    postgres.dataDirectory().resolveSibling("pg_hba.conf"), "hostssl all all all scram-sha-256\n");
            statement.execute("select pg_reload_conf()");
            Files.copy(postgres.certificate(), directory.resolve("supabase-ca.crt"));
            Files.copy(postgres.certificate(), directory.resolve("global-bundle.pem"));
            List<String> blocks = blocks(section, postgres.port());
            String variables = blocks.get(0);

            run(variables + blocks.get(1));
            for (String sql : afterRole) {
                statement.execute(sql);
            }
            String printed = run(CLEAN_UP + variables + String.join("", blocks(START, postgres.port())));

            assertThat(printed)
                    .containsSubsequence(
                            "0 failed",
                            "{\"id\":1,\"status\":\"new\"}",
                            "{\"id\":1,\"status\":\"paid\"}",
                            "my-service.env");
            return printed;
        }
    }

    /** Returns the commands of a section, with the addresses of this test. */
    private static List<String> blocks(String heading, int postgresPort) throws IOException {
        String node = "localhost:" + FreePorts.row(2);
        String page = Files.readString(PAGE);
        assertThat(page).contains("\n## " + heading + "\n");
        String section = page.split("\n## " + heading + "\n", -1)[1].split("\n## ", -1)[0];
        return COMMANDS.matcher(section)
                .results()
                .map(block -> block.group(1)
                        .replaceAll("@[\\w.:-]+/", "@localhost:" + postgresPort + "/")
                        .replace("localhost:7800", node))
                .toList();
    }

    private String run(String commands) throws Exception {
        Map<String, String> variables = new HashMap<>(TestCluster.LONG_WAITS);
        variables.put("PATH", BrokerProgram.home() + ":" + System.getenv("PATH"));
        variables.put("PENSTOCK_NO_BUILD", "1");
        variables.put("PENSTOCK_NO_RECORDING", "1");
        Application shell = Application.start(directory, variables, "bash", "-euc", commands);
        try {
            shell.awaitExit(0);
            return shell.printed();
        } finally {
            // A shell that is killed at the timeout runs no trap.
            shell.process().descendants().forEach(ProcessHandle::destroyForcibly);
            shell.close();
        }
    }
}
