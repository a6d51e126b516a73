package dev.penstock.broker.cli.destinations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.ClientCommandsTest;
import dev.penstock.broker.cli.FakeApi;
import dev.penstock.broker.cli.OnFakeApi;
import dev.penstock.broker.cli.common.CliEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which node commands ask, and with which key. */
class EndpointOptionsTest extends OnFakeApi {

    @Test
    void shouldSayWhatToDoWithoutANodeOrAKey() {
        assertThat(CliRun.of(home, "status")).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.err())
                    .contains("no node to talk to")
                    .contains("--url")
                    .contains("penstock demo");
        });
        assertThat(CliRun.of(home, "status", "--url", api.url())).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(5);
            assertThat(run.err()).contains("--token");
        });
        assertThat(CliRun.of(home, "status", "--url", api.url(), "--token", "id.wrong"))
                .satisfies(run -> {
                    assertThat(run.exitCode()).isEqualTo(5);
                    assertThat(run.err())
                            .contains("a valid key is needed")
                            .contains("penstock.yaml")
                            .doesNotContain("id.wrong");
                });
        for (String url : List.of("nonsense", "127.0.0.1:7800", "http://a b")) {
            assertThat(CliRun.of(home, "status", "--url", url, "--token", "a.b"))
                    .isEqualTo(new CliRun(
                            2, "", "penstock: expected a URL such as http://127.0.0.1:7800, but got '" + url + "'\n"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r", "\r\n", " "})
    void shouldTakeAKeyWithALineEnd(String end) {
        api.responses("GET /v1/cluster", ClientCommandsTest.CLUSTER);
        Map<String, String> variables = Map.of("PENSTOCK_URL", api.url() + end, "PENSTOCK_TOKEN", FakeApi.TOKEN + end);

        assertThat(CliRun.of(new CliEnvironment(variables, home), "cluster").exitCode())
                .isZero();
    }

    @Test
    void shouldNotShowAKeyThatCannotBeSent() {
        CliRun run = CliRun.of(home, "status", "--url", api.url(), "--token", "id.hidden\nid.other");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("expected a key such as <id>.<secret>").doesNotContain("hidden", "other");
    }

    @Test
    void shouldPreferFlagsToTheEnvironmentAndThatToTheContext() throws IOException {
        // given
        api.responses("GET /v1/cluster", ClientCommandsTest.CLUSTER);
        Files.createDirectories(home.resolve(".local/state/penstock"));
        Path context = home.resolve(".local/state/penstock/context.json");
        Map<String, String> good = Map.of("PENSTOCK_URL", api.url(), "PENSTOCK_TOKEN", FakeApi.TOKEN);
        Map<String, String> bad = Map.of("PENSTOCK_URL", "http://127.0.0.1:1", "PENSTOCK_TOKEN", "id.wrong");

        // when, then: the context alone
        Files.writeString(context, "{\"url\":\"" + api.url() + "\",\"token\":\"" + FakeApi.TOKEN + "\"}");
        assertThat(CliRun.of(home, "cluster").exitCode()).isZero();

        // the environment over the context
        Files.writeString(context, "{\"url\":\"http://127.0.0.1:1\",\"token\":\"id.wrong\"}");
        assertThat(CliRun.of(new CliEnvironment(good, home), "cluster").exitCode())
                .isZero();

        // flags over the environment
        Path token = Files.writeString(home.resolve("token"), FakeApi.TOKEN + "\n");
        for (String[] flag : new String[][] {{"--token", FakeApi.TOKEN}, {"--token-file", token.toString()}}) {
            assertThat(CliRun.of(new CliEnvironment(bad, home), "cluster", "--url", api.url(), flag[0], flag[1])
                            .exitCode())
                    .isZero();
        }
    }

    @Test
    void shouldNotShowTheContextsTokenToAnotherNode() throws IOException {
        Files.createDirectories(home.resolve(".local/state/penstock"));
        Files.writeString(
                home.resolve(".local/state/penstock/context.json"),
                "{\"url\":\"http://127.0.0.1:1\",\"token\":\"" + FakeApi.TOKEN + "\"}");

        assertThat(CliRun.of(home, "status", "--url", api.url()).exitCode()).isEqualTo(5);
        assertThat(api.asked()).isEmpty();
    }

    @Test
    void shouldReportAContextOfNoUse() throws IOException {
        Files.createDirectories(home.resolve(".local/state/penstock"));
        Files.writeString(home.resolve(".local/state/penstock/context.json"), "hunter2");

        CliRun run = CliRun.of(home, "status");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("context.json").doesNotContain("hunter2");
    }
}
