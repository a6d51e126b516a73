package dev.penstock.broker.cli.destinations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.Setting;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.FakeApi;
import dev.penstock.broker.cli.OnFakeApi;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.sinks.types.SinkTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SinksCommandTest extends OnFakeApi {

    private static final String SINK = """
            {"name":"copy","type":"kafka","destination":"kafka:9092","settings":{"password":true},\
            "state":"disabled","reason":"wrong\\u001b[2J key","failure":null,"gap":{"offset":"7","at":"noon"},\
            "backlog":2,"in_flight":0,"delayed":0,"dead_letters":1}""";

    private static final String WORKS =
            "{\"ok\":true,\"failure\":null,\"took\":\"3ms\",\"destination\":\"kafka:9092\"}";
    private static final String FAILS = WORKS.replace("true", "false").replace("null", "\"wrong key\"");

    private CliRun add(String... options) {
        List<String> all = new ArrayList<>(
                List.of("sinks", "add", "kafka", "copy", "--brokers", "kafka:9092", "--url", api.url()));
        all.addAll(List.of(options));
        Map<String, String> environment = Map.of("PENSTOCK_TOKEN", FakeApi.TOKEN, "KEY", "from-variable");
        return CliRun.of(new CliEnvironment(environment, home), all.toArray(String[]::new));
    }

    @Test
    void shouldListAHeldSinkAsHeld() {
        String held = SINK.replace("\"disabled\"", "\"active\",\"held\":{\"offset\":\"7\"}");
        api.responses("GET /v1/sinks", "{\"sinks\":[" + held + "]}");

        assertThat(run("sinks", "list").out()).contains("held").doesNotContain("active");
    }

    @Test
    void shouldTestTheDestinationAndThenCreateTheSink() {
        api.responses("POST /v1/sinks/test", WORKS).responses("POST /v1/sinks", SINK);

        CliRun run = add("--password-env", "KEY", "--truncate", "--table", "public.orders", "--batch-size", "50");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(api.askedWithKey()).containsExactly("POST /v1/sinks/test", "POST /v1/sinks");
        assertThat(api.asked().get(1))
                .contains("\"password\":\"from-variable\"", "\"truncate\":true", "\"batch_size\":50", "public.orders");
    }

    @Test
    void shouldSaveNothingIfTheTestFailsUnlessToldSo() {
        api.responses("POST /v1/sinks/test", FAILS).responses("POST /v1/sinks", SINK);

        CliRun run = add("--table", "public.orders");

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(run.err()).contains("wrong key", "--no-test");
        assertThat(add("--table", "public.orders", "--no-test").exitCode()).isZero();
        assertThat(api.askedWithKey()).containsExactly("POST /v1/sinks/test", "POST /v1/sinks");
    }

    @Test
    void shouldNotQuoteASecretThatIsGivenAsTheNameOfAVariable() {
        CliRun run = add("--password-env", "hunter2");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("--password-env").doesNotContain("hunter2");
    }

    @Test
    void shouldSendOnlyTheChangesAndSayWhatIsWrongWithTheSink() throws IOException {
        api.responses("PATCH /v1/sinks/copy", SINK);
        Path file = Files.writeString(home.resolve("key"), "from-file\n");

        CliRun run = run("sinks", "update", "copy", "--password-file", file.toString(), "--unset", "batch-size");

        assertThat(api.asked().get(0)).endsWith("{\"password\":\"from-file\",\"batch_size\":null}");
        assertThat(run.err()).contains("copy is disabled: wrong [2J key", "sinks resume copy", "sinks accept-gap copy");
    }

    @Test
    void shouldExitWithAFailureIfATestFails() {
        api.responses("POST /v1/sinks/copy/test", FAILS);

        CliRun run = run("sinks", "test", "copy");

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(run.out()).isEqualTo("failed: kafka:9092: wrong key\n");
    }

    @Test
    void shouldOfferTheSettingsOfEachType() {
        assertThat(SinkTypes.ALL)
                .isNotEmpty()
                .allSatisfy(type -> assertThat(
                                run("sinks", "add", type.name(), "--help").out())
                        .contains(type.settings().stream().map(Setting::option).toList()));
    }
}
