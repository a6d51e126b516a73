package dev.penstock.broker.cli.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorCommandTest {

    @TempDir
    Path home;

    @Test
    void shouldWantEitherAUrlOrAConfiguration() {
        assertThat(CliRun.of(home, "doctor")).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.err()).contains("expected either a URL or --config");
        });
        assertThat(CliRun.of(home, "doctor", "postgresql://a@db/x", "--config", "penstock.yaml")
                        .exitCode())
                .isEqualTo(2);
        assertThat(CliRun.of(home, "doctor", "postgresql://a@db/x", "--table", "orders")
                        .err())
                .contains("expected schema.table");
        assertThat(CliRun.of(
                                home,
                                "doctor",
                                "postgresql://a@db/x",
                                "--password-file",
                                home.resolve("none").toString())
                        .err())
                .contains("cannot be read");
    }

    @Test
    void shouldSayWhatIsWrongWithTheConfiguration() throws IOException {
        Path file = Files.writeString(home.resolve("penstock.yaml"), "cluster: { id: c1 }\n");
        CliRun run = CliRun.of(home, "doctor", "--config", file.toString());
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("keys").contains("docs/reference/configuration.md");
    }

    @Test
    void shouldEndWithSixIfThereIsNoServerAndShowNoPassword() throws IOException {
        // given: a port that nobody listens on
        int port;
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        String url = "postgresql://app:s3cret@localhost:" + port + "/shop";

        // when
        CliRun table = CliRun.of(home, "doctor", url);
        CliRun json = CliRun.of(home, "doctor", url, "-o", "json");
        CliRun fixed = CliRun.of(new CliEnvironment(Map.of("PGPASSWORD", "s3cret"), home), "doctor", url, "--fix");

        // then
        assertThat(table.exitCode()).isEqualTo(6);
        assertThat(table.out())
                .startsWith("postgresql://localhost:" + port + "/shop as app")
                .contains("FAIL   1 connection: cannot connect")
                .contains("         fix: check host")
                .contains("SKIP   2 to 20: there is no connection")
                .endsWith("1 failed, 0 to look at, 0 ok, 19 skipped\n");
        assertThat(json.exitCode()).isEqualTo(6);
        assertThat(json.out()).contains("\"reachable\" : false").contains("\"check\" : \"wal_level\"");
        assertThat(fixed.exitCode()).isEqualTo(6);
        assertThat(table + "" + json + fixed).doesNotContain("s3cret");
    }
}
