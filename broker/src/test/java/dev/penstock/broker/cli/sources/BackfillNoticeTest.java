package dev.penstock.broker.cli.sources;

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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands that start or cancel a backfill say first what that does. */
class BackfillNoticeTest extends OnFakeApi {

    private static final String PREVIEW = "POST /v1/backfills/preview";
    private static final String START = "POST /v1/sources/main/backfills";
    private static final String NAMES = "to the webhooks billing, mail and to the group search";

    private static final String FOR_EVERYBODY = "backfill start t1.orders --source main --accept shared_backfill";

    private final List<String> questions = new ArrayList<>();

    private static String backfill(int id, String state) {
        return "{\"id\":%d,\"table\":\"t%d.orders\",\"state\":\"%s\",\"rows\":1200,\"started_at\":\"2026-11-21T10:00:00Z\"}"
                .formatted(id, id, state);
    }

    @BeforeEach
    void describeACluster() {
        api.responses(
                        PREVIEW,
                        "{\"tables\":[\"t1.orders\"],"
                                + "\"recipients\":{\"groups\":[\"search\"],\"webhooks\":[\"billing\",\"mail\"]}}")
                .responses(START, backfill(1, "running"));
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

    @Test
    void shouldNameTheRecipientsAndStartNothingUnlessAPersonAgrees() {
        assertThat(answering("n", FOR_EVERYBODY).exitCode()).isEqualTo(ExitCode.FAILURE);

        assertThat(questions).singleElement().asString().contains("t1.orders", NAMES);
        assertThat(api.asked())
                .singleElement()
                .asString()
                .startsWith(PREVIEW)
                .contains("t1.orders")
                .doesNotContain("max_deliveries");
    }

    @Test
    void shouldNameEverybodyOnlyIfTheOptionSaysSo() {
        run("backfill", "start", "t1.orders", "--source", "main", "--yes");
        run("backfill", "start", "t1.orders", "--source", "main", "--accept", "shared_backfill");
        answering("y", "backfill start t1.orders --source main");

        assertThat(api.asked())
                .filteredOn(request -> request.startsWith(START))
                .map(request -> request.contains("shared_backfill"))
                .containsExactly(false, true, false);
        assertThat(questions).isEmpty();
    }

    @Test
    void shouldNotAskIfNobodyGetsTheRows() {
        api.responses(PREVIEW, "{\"tables\":[\"t1.orders\"],\"recipients\":{\"groups\":[],\"webhooks\":[]}}");

        assertThat(answering("n", FOR_EVERYBODY).exitCode()).isZero();
        assertThat(questions).isEmpty();
    }

    @Test
    void shouldSayWhichCopiesGetTheRows() {
        api.responses(START, backfill(1, "running").replace("}", ",\"group\":\"replica\"}"));

        CliRun run = run("backfill", "start", "t1.orders", "--source", "main");

        assertThat(run.out()).containsIgnoringCase("group").contains("replica");
        assertThat(run.err()).contains("only these get the rows: replica");
    }

    @Test
    void shouldNotAskAboutABackfillForOneGroup() {
        answering("n", "backfill start t1.orders --source main --group g");
        answering("n", "groups create g --backfill");
        answering("n", "webhooks add g http://127.0.0.1:1/ --backfill");

        assertThat(questions).isEmpty();
        assertThat(api.asked())
                .satisfiesExactly(
                        start -> assertThat(start).startsWith(START).contains("\"group\":\"g\""),
                        group -> assertThat(group).contains("\"backfill\":true"),
                        webhook -> assertThat(webhook).contains("\"backfill\":true"));
    }

    @Test
    void shouldWaitForEveryTableOfAPattern() {
        api.responses(START, "{\"backfills\":[" + backfill(1, "running") + "," + backfill(2, "running") + "]}")
                .responses("GET /v1/sources/main/backfills/1", backfill(1, "done"))
                .responses("GET /v1/sources/main/backfills/2", backfill(2, "failed"));

        CliRun run = answering("y", "backfill start t*.orders --source main --wait");

        assertThat(run.exitCode()).isEqualTo(ExitCode.BACKFILL_FAILED);
        assertThat(run.out()).contains("t1.orders  done", "t2.orders  failed");
    }

    @Test
    void shouldAskBeforeItCancels() {
        api.responses("GET /v1/sources/main/backfills/1", backfill(1, "running"))
                .responses(START + "/1/cancel", backfill(1, "canceled"));

        assertThat(answering("n", "backfill cancel 1 --source main").exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(api.asked()).noneMatch(request -> request.startsWith("POST"));
        assertThat(questions).singleElement().asString().contains("t1.orders would end after 1200 rows");
        assertThat(answering("y", "backfill cancel 1 --source main").out()).contains("canceled");
    }
}
