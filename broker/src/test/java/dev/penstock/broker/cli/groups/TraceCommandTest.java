package dev.penstock.broker.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import dev.penstock.broker.cli.common.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code trace} and {@code groups seek}. */
class TraceCommandTest extends OnFakeApi {

    private static final String ID = "01J5BCFR8F8DBJDXAQ5YJPZ6VY";
    private static final String TRACE = "{\"id\":\"" + ID + "\",\"stream\":\"main\",\"offset\":\"0000000000000004\","
            + "\"table\":\"public.orders\",\"action\":\"update\",\"position\":{\"epoch\":1,\"commit_lsn\":\"0/16B3748\","
            + "\"commit_ordinal\":2},\"committed_at\":\"2026-11-21T10:00:00.123456Z\","
            + "\"appended_at\":\"2026-11-21T10:00:00.130Z\",\"log_index\":17,\"groups\":["
            + "{\"group\":\"audit\",\"state\":\"dead\",\"reason\":\"max_deliveries\",\"delivery_count\":5,"
            + "\"last_delivered_at\":\"2026-11-21T10:00:09Z\"},"
            + "{\"group\":\"workers\",\"state\":\"parked\",\"why\":\"key\",\"blocked_by\":{\"offset\":\"0000000000000003\"}}]}";
    private static final String STREAM =
            "{\"name\":\"%s\",\"earliest\":\"0\",\"latest\":\"9\",\"bytes\":1,\"events\":9}";

    private void streams(String... names) {
        List<String> all = new ArrayList<>();
        for (String name : names) {
            all.add(STREAM.formatted(name));
        }
        api.responses("GET /v1/streams", "{\"streams\":[" + String.join(",", all) + "]}");
    }

    @Test
    void shouldShowNoCountOfDeliveriesForASettledEvent() {
        streams("main");
        api.responses("GET /v1/streams/main/events/" + ID + "/trace", TRACE.replace("parked", "settled"));

        assertThat(run("trace", ID).out()).containsPattern("workers +settled +- ");
    }

    @Test
    void shouldShowOneEventsWay() {
        streams("main");
        api.responses("GET /v1/streams/main/events/" + ID + "/trace", TRACE);

        CliRun run = run("trace", ID);

        assertThat(run.out()).isEqualTo("""
                PROPERTY        VALUE
                event           01J5BCFR8F8DBJDXAQ5YJPZ6VY
                stream          main
                offset          0000000000000004
                action          update
                table           public.orders
                epoch           1
                commit lsn      0/16B3748
                commit ordinal  2
                committed       2026-11-21T10:00:00.123456Z
                appended        2026-11-21T10:00:00.130Z
                raft index      17

                GROUP    STATE    DELIVERIES  ENDS IN  WHY
                audit    dead              5        -  max_deliveries
                  last delivered: 2026-11-21T10:00:09Z
                workers  blocked           0        -  key
                  behind: 0000000000000003
                """);
    }

    @Test
    void shouldLookInAllStreamsForAnIdAndAskWhichOneForAnOffset() {
        streams("archive", "main");
        api.responses("GET /v1/streams/main/events/" + ID + "/trace", TRACE);

        assertThat(run("trace", ID, "-o", "json").out()).isEqualTo(TRACE + "\n");
        assertThat(run("trace", "4").err()).contains("name one of archive, main with --stream");
        assertThat(run("trace", "4").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void shouldSayThatThereIsNoSuchEvent() {
        streams("main");
        api.responses(
                "GET /v1/streams/main/events/4/trace", "404{\"code\":\"UNKNOWN_EVENT\",\"detail\":\"it has no '4'\"}");

        CliRun run = run("trace", "4");

        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(run.err()).contains("it has no '4' [UNKNOWN_EVENT]", "penstock tail");
    }

    @Test
    void shouldShowWhatASeekWouldDo() {
        api.responses(
                "POST /v1/groups/workers/seek",
                "{\"from\":\"0000000000000009\",\"to\":\"0000000000000004\",\"events\":5}");

        CliRun run = run("groups", "seek", "workers", "--at", "4", "--dry-run");

        assertThat(run.out()).contains("workers  0000000000000009  0000000000000004       5");
        assertThat(run.err()).contains("nothing was changed (--dry-run)");
        assertThat(api.asked())
                .containsExactly("POST /v1/groups/workers/seek {\"to\":{\"offset\":\"4\"},\"dry_run\":true}");
    }
}
