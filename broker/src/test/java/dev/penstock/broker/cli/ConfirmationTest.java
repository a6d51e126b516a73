package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that destroy something ask a person first, and say what they destroyed. */
class ConfirmationTest extends OnFakeApi {

    private static final String BOUNDED_PURGE =
            "DELETE /v1/groups/g/dead-letters?max=10000&died_until=2026-11-21T10%3A00%3A01Z";

    private final List<String> questions = new ArrayList<>();

    /** @param needsYes true if a script has to give {@code --yes}, as in the releases */
    record Destruction(String command, boolean needsYes, String asked, String said) {}

    static Stream<Destruction> destructions() {
        return Stream.of(
                new Destruction(
                        "groups rm g", true, "a backlog of 12 and 1 dead letter", "removed g with its position"),
                new Destruction("streams rm crm", true, "9 events (2.0 KiB)", "removed crm with 9 events"),
                new Destruction("groups seek g --at latest", false, "skips 5 events", "moved g: it skips 5 events"),
                new Destruction("groups seek g --at 9", false, "a backlog of 12", "receipts become invalid"),
                new Destruction("streams retention crm --time 7d", false, "keeps everything", "older than 7 d"),
                new Destruction("streams retention crm --bytes 1GiB", false, "has 9 events", "newest 1.0 GiB"),
                new Destruction(
                        "dead-letters purge g --all", false, "all of them", "deleted 7 dead letters of group g"),
                new Destruction("dead-letters purge g 4", false, "number 4", "deleted 1 dead letter of group g"),
                new Destruction("sources rm crm", false, "Slot 's' would stay", "source crm is removed"),
                new Destruction("sources rm crm --drop", false, "publication 'p' would be dropped", "slot is dropped"),
                new Destruction("keys revoke app", false, "key 'app' would be revoked", "app is revoked"),
                new Destruction("keys revoke app --previous", false, "the old secret", "old secret of app is revoked"),
                new Destruction("keys rotate app --overlap 0", false, "at once", "old secret of app is revoked"),
                new Destruction("cluster finalize-upgrade", false, "old version", "the upgrade is finished"));
    }

    @BeforeEach
    void describeACluster() {
        String stream = "{\"name\":\"crm\",\"earliest\":\"0\",\"latest\":\"9\",\"bytes\":2048,\"events\":9}";
        api.responses("GET /v1/groups/g", "{\"name\":\"g\",\"backlog\":12,\"dead_letters\":1}")
                .responses("DELETE /v1/groups/g", "204")
                .responses("POST /v1/groups/g/seek", "{\"from\":\"4\",\"to\":\"9\",\"events\":0}")
                .responses("GET /v1/streams/crm", stream)
                .responses("PATCH /v1/streams/crm", stream)
                .responses("DELETE /v1/streams/crm", "204")
                .responses("DELETE /v1/groups/g/dead-letters?max=10000", "{\"dropped\":7,\"next\":null}")
                .responses(
                        "GET /v1/groups/g/dead-letters?limit=1&total=true",
                        "{\"dead_letters\":[],\"next\":null,\"total\":7,\"last_died_at\":\"2026-11-21T10:00:01Z\"}")
                .responses(BOUNDED_PURGE, "{\"dropped\":7,\"next\":null}")
                .responses("DELETE /v1/groups/g/dead-letters/4", "{\"dropped\":1,\"next\":null}")
                .responses(
                        "GET /v1/sources/crm",
                        "{\"name\":\"crm\",\"database\":\"d\",\"slot\":\"s\",\"publication\":\"p\"}")
                .responses("DELETE /v1/sources/crm?drop=false", "{\"stream\":\"crm\",\"slot_dropped\":false}")
                .responses(
                        "DELETE /v1/sources/crm?drop=true", "{\"stream\":\"crm\",\"slot\":\"s\",\"slot_dropped\":true}")
                .responses("DELETE /v1/keys/app", "204")
                .responses("DELETE /v1/keys/app?secret=previous", "204")
                .responses(
                        "POST /v1/keys/app/rotate",
                        "{\"id\":\"app\",\"secret\":\"s\",\"token\":\"app.s\",\"scopes\":[]}")
                .responses("POST /v1/cluster/finalize-upgrade", "{\"feature_level\":5}");
    }

    private CliRun answering(String answer, String command) {
        Terminal terminal = question -> {
            questions.add(question.replace("\n  ", " "));
            return answer;
        };
        Map<String, String> variables = Map.of("PENSTOCK_URL", api.url(), "PENSTOCK_TOKEN", FakeApi.TOKEN);
        return CliRun.of(
                new CliEnvironment(variables, home, () -> Optional.of(terminal), () -> {}), command.split(" ", -1));
    }

    private List<String> changes() {
        return api.asked().stream()
                .filter(request -> !request.startsWith("GET ") && !request.contains("\"dry_run\":true"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("destructions")
    void shouldChangeNothingUntilAPersonAgrees(Destruction destruction) {
        CliRun refused = answering("n", destruction.command());

        assertThat(refused).isEqualTo(new CliRun(1, "", "penstock: not confirmed; nothing was changed\n"));
        assertThat(questions).singleElement().asString().contains(destruction.asked(), "[y/N]");
        assertThat(changes()).isEmpty();

        CliRun agreed = answering("y", destruction.command());

        assertThat(agreed.exitCode()).as(agreed.err()).isZero();
        assertThat(agreed.out() + agreed.err()).contains(destruction.said());
        assertThat(changes()).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("destructions")
    void shouldAskNeitherAScriptNorOneWhoSaysYes(Destruction destruction) {
        assertThat(run(destruction.command().split(" ", -1)).exitCode()).isEqualTo(destruction.needsYes() ? 2 : 0);
        assertThat(changes()).hasSize(destruction.needsYes() ? 0 : 1);

        assertThat(answering("n", destruction.command() + " --yes").exitCode()).isZero();
        assertThat(questions).isEmpty();
    }

    @Test
    void shouldDoNoMoreThanTheQuestionHasShown() {
        answering("y", "dead-letters purge g --all");
        answering("y", "groups seek g --at latest");

        assertThat(changes()).hasSize(2);
        assertThat(changes().getFirst()).startsWith(BOUNDED_PURGE);
        assertThat(changes().getLast()).contains("9").doesNotContain("latest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no", "yy", "g"})
    void shouldTakeAnyOtherAnswerForNo(String answer) {
        assertThat(answering(answer, "groups rm g").exitCode()).isEqualTo(1);
        assertThat(changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "groups seek g --at latest --dry-run",
                "streams retention crm",
                "streams retention crm --unlimited",
                "keys rotate app"
            })
    void shouldNotAskIfNothingIsDestroyed(String command) {
        assertThat(answering("n", command).exitCode()).isZero();
        assertThat(questions).isEmpty();
    }

    @Test
    void shouldNotAskAboutAGroupThatIsNotThere() {
        assertThat(answering("y", "groups rm other").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(questions).isEmpty();
    }

    @Test
    void shouldSayWhatWasDeletedBeforeAFailure() {
        CliRun run = run("dead-letters", "purge", "g", "4", "5");

        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(run.err()).startsWith("deleted 1 dead letter of group g\n");
    }
}
