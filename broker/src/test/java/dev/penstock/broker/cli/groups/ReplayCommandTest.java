package dev.penstock.broker.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.FakeApi;
import dev.penstock.broker.cli.OnFakeApi;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplayCommandTest extends OnFakeApi {

    private static final String BEGIN = "POST /v1/groups/g/replays";

    private final List<String> questions = new ArrayList<>();

    private static String replay(String state, int changedRows) {
        return """
                {"id":7,"state":"%s","start":"4","until":"9","events":5,"changed_rows":%d,"failure":"a file is damaged"}""".formatted(state, changedRows);
    }

    private CliRun answering(String answer) {
        Terminal terminal = question -> {
            questions.add(question.replace("\n  ", " "));
            return answer;
        };
        Map<String, String> variables = Map.of("PENSTOCK_URL", api.url(), "PENSTOCK_TOKEN", FakeApi.TOKEN);
        return CliRun.of(
                new CliEnvironment(variables, home, () -> Optional.of(terminal), () -> {}),
                "replay",
                "g",
                "--at",
                "earliest");
    }

    @ParameterizedTest
    @CsvSource({"r, range_only", "P, to_present"})
    void shouldReplayTheCountedOffsetsInTheWayThatAPersonChooses(String answer, String way) {
        api.responses(BEGIN, replay("done", 2));

        assertThat(answering(answer).exitCode()).isZero();

        assertThat(questions).singleElement().asString().contains("5 events", "2 rows", "[r/p]");
        assertThat(api.asked().getLast())
                .contains("\"4\"", "\"9\"", "\"changed_rows\":\"" + way)
                .doesNotContain("dry_run");
    }

    @ParameterizedTest
    @CsvSource({"2, y", "2, ''", "0, r", "0, n"})
    void shouldBeginNothingAtAnotherAnswer(int changedRows, String answer) {
        api.responses(BEGIN, replay("planned", changedRows));

        assertThat(answering(answer).exitCode()).isEqualTo(ExitCode.FAILURE);

        assertThat(api.asked()).singleElement().asString().contains("\"dry_run\":true");
    }

    @ParameterizedTest
    @CsvSource({"0, unknown, may end with old states", "2, at least 2, an old state of at least 2 rows"})
    void shouldShowALowerBoundOfTheChangedRowsAsOne(int changedRows, String cell, String effect) {
        api.responses(BEGIN, replay("planned", changedRows).replace("{", "{\"changed_rows_partial\":true,"));

        CliRun planned = run("replay", "g", "--at", "4", "--changed-rows", "range_only", "--dry-run");

        assertThat(planned.out()).contains(cell);
        assertThat(planned.err()).contains(effect);
    }

    @Test
    void shouldNameTheSeekForWhatOnlyItDoes() {
        CliRun refused = run("replay", "g", "--yes", "--at", "latest");

        assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(refused.err()).contains("penstock groups seek g");
        assertThat(api.asked()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--cancel --dry-run", "--cancel --show", "--show --at 4", "--until 4"})
    void shouldRefuseOptionsThatDoNotBelongTogether(String options) {
        assertThat(run(("replay g " + options).split(" ", -1)).exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(api.asked()).isEmpty();
    }

    @Test
    void shouldShowNoEndAndNoCountsBeforeTheRangeIsRead() {
        api.responses(BEGIN, replay("filling", 2));

        assertThat(run("replay", "g", "--at", "4", "--no-wait").out())
                .contains("filling")
                .doesNotContain("9", "5", "2");
    }

    @Test
    void shouldNotSucceedWithMessagesThatNobodyHasAcknowledged() {
        String counts = "{\"settled\":5,\"acknowledged\":2,\"dead_letters\":1,\"discarded\":2,\"warnings\":[\"old\"],";
        api.responses(BEGIN, replay("done", 0).replace("{", counts));

        CliRun run = run("replay", "g", "--at", "4");

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNACKNOWLEDGED);
        assertThat(run.err()).contains("warning: old", "2 acknowledged, 1 dead letter and 2 discarded");
    }

    @Test
    void shouldFailWithItsReplay() {
        api.responses(BEGIN, replay("filling", 0))
                .responses("GET /v1/groups/g/replays", "{\"replays\":[" + replay("failed", 0) + "]}");

        CliRun run = run("replay", "g", "--at", "4");

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(run.err()).containsSubsequence("filling: it reads the range", "has failed: a file is damaged");
    }
}
