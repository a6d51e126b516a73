package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class ClientCommandsTest extends OnFakeApi {

    public static final String CLUSTER = """
            {"cluster_id":"c1","node":"n1","may_fail":0,"workers":[],"leader":"n1","term":4,"nodes":[
              {"id":"n1","http":"http://a:7800","role":"leader","term":4,"applied_index":120,"commit_index":120,"in_step":true,
               "log_end_offset":"0000000000000009","digest":{"offset":"0000000000000008","value":"ab12"}},
              {"id":"n2","http":"http://b:7800","role":"down","in_step":false,"term":0,"applied_index":0,"commit_index":0,
               "log_end_offset":null,"digest":null}],
             "sources":[{"name":"main","state":"streaming","code":"ok","confirmed_lsn":"0/1","durable_lsn":"0/2","lag_bytes":2048}]}
            """;
    public static final String GROUPS =
            "{\"groups\":[{\"name\":\"workers\",\"stream\":\"main\",\"backlog\":12,\"in_flight\":3,\"delayed\":0,"
                    + "\"oldest_unsettled_age\":3.25,\"floor\":\"0000000000000004\",\"state\":\"active\"}]}";
    private static final String STREAM =
            "{\"name\":\"main\",\"earliest\":\"0000000000000000\",\"latest\":\"0000000000000009\",\"bytes\":2048,\"events\":9}";
    private static final String EVENT = "{\"offset\":\"0000000000000008\",\"action\":\"insert\",\"record\":{\"id\":1},"
            + "\"metadata\":{\"schema\":\"public\",\"table\":\"orders\",\"key\":{\"id\":1},"
            + "\"commit_timestamp\":\"2026-11-21T10:00:00.123456Z\"}}";

    @BeforeEach
    void haveNoAlerts() {
        api.responses("GET /v1/alerts", "{\"alerts\":[]}");
    }

    @Test
    void shouldShowStatus() {
        api.responses("GET /v1/cluster", CLUSTER).responses("GET /v1/groups", GROUPS);

        assertThat(run("status")).isEqualTo(new CliRun(1, """
                        cluster  c1: 1 of 2 nodes up, leader n1, term 4
                                 0 nodes may still fail
                        node     n2: down; http://b:7800/health/ready or its log says why
                        source   main: streaming, lag 2.0 KiB, confirmed 0/1
                        group    workers: backlog 12, in flight 3, oldest unsettled 3.3 s
                        """, ""));
    }

    @Test
    void shouldSayWhenTheCertificatesToTrustAreOfNoUse() throws IOException {
        Path none = home.resolve("none.pem");
        Path empty = Files.writeString(home.resolve("empty.pem"), "");

        for (Path file : List.of(none, empty)) {
            CliRun run = run("status", "--ca-file", file.toString());

            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.err()).contains(file.toString(), "--ca-file");
        }
    }

    @Test
    void shouldNotSayThatASourceIsCaughtUpWhichNobodyReads() {
        api.responses("GET /v1/groups", GROUPS)
                .responses(
                        "GET /v1/cluster",
                        CLUSTER.replace("streaming", "paused").replace("2048", "0"));

        assertThat(run("status").out()).contains("source   main: paused, lag unknown, confirmed 0/1");
    }

    /** Connected is not enough: what holds the changes back is said where one looks first. */
    @Test
    void shouldSayWhyNothingArrives() {
        api.responses("GET /v1/groups", GROUPS)
                .responses(
                        "GET /v1/cluster",
                        CLUSTER.replace("\"ok\"", "\"stalled\"")
                                .replace("\"lag_bytes\":2048", "\"lag_bytes\":2048,\"detail\":\"a standby is down\""));

        assertThat(run("status").out())
                .contains(
                        "source   main: streaming (stalled), lag 2.0 KiB, confirmed 0/1\n         a standby is down\n");
    }

    /** What a script looks at: that all is up, and that every source is read that should be. */
    @ParameterizedTest
    @CsvSource({"follower, ok, 0", "follower, paused, 0", "follower, slot_missing, 1", "down, ok, 1"})
    void shouldSayWhetherAllIsWellByTheExitCode(String role, String code, int exitCode) {
        api.responses("GET /v1/groups", GROUPS)
                .responses(
                        "GET /v1/cluster",
                        CLUSTER.replace("down", role)
                                .replace("false", Boolean.toString(role.equals("follower")))
                                .replace("\"ok\"", '"' + code + '"'));

        assertThat(run("status").exitCode()).isEqualTo(exitCode);
        assertThat(run("status", "--json").exitCode()).isEqualTo(exitCode);
    }

    @Test
    void shouldEndWithSixWithoutALeader() {
        api.responses("GET /v1/cluster", CLUSTER.replace("\"leader\":\"n1\"", "\"leader\":null"));

        CliRun run = run("status");

        assertThat(run.exitCode()).isEqualTo(6);
        assertThat(run.out()).contains("NO LEADER");
        assertThat(run("cluster").exitCode()).isEqualTo(6);
        assertThat(run("status", "--json").exitCode()).isEqualTo(6);
    }

    @Test
    void shouldGiveTheApisOwnJson() {
        api.responses("GET /v1/cluster", CLUSTER)
                .responses("GET /v1/groups", GROUPS)
                .responses("GET /v1/groups/workers", "{\"name\":\"workers\",\"later\":1}")
                .responses("GET /v1/streams", "{\"streams\":[]}")
                .responses("GET /v1/streams/main", STREAM);

        assertThat(run("cluster", "-o", "json").out().strip()).isEqualTo(CLUSTER.strip());
        String withAlerts = CLUSTER.replaceAll("\\s", "").replaceFirst("}$", ",\"alerts\":[]}");
        assertThat(run("status", "-o", "JSON").out().strip()).isEqualTo(withAlerts);
        assertThat(run("status", "--json").out().strip()).isEqualTo(withAlerts);
        assertThat(run("groups", "ls", "-o", "json").out().strip()).isEqualTo(GROUPS);
        assertThat(run("groups", "show", "workers", "-o", "json").out()).contains("\"later\":1");
        assertThat(run("streams", "ls", "-o", "json").out().strip()).isEqualTo("{\"streams\":[]}");
        assertThat(run("streams", "show", "main", "-o", "json").out().strip()).isEqualTo(STREAM);
    }

    @Test
    void shouldListGroupsAndListAndShowStreams() {
        api.responses("GET /v1/groups", GROUPS)
                .responses("GET /v1/streams", "{\"streams\":[" + STREAM + "]}")
                .responses("GET /v1/streams/main", STREAM);

        String groups = """
                GROUP    STREAM  BACKLOG  IN FLIGHT  DELAYED  OLDEST  STATE
                workers  main         12          3        0  3.3 s   active
                """;
        assertThat(run("groups", "ls").out()).isEqualTo(groups);
        String streams = """
                STREAM  EVENTS  SIZE             EARLIEST               END  RETENTION
                main         9  2.0 KiB  0000000000000000  0000000000000009  everything
                """;
        assertThat(run("streams", "ls").out()).isEqualTo(streams);
        assertThat(run("streams", "show", "main").out()).isEqualTo(streams);
    }

    @Test
    void shouldSetShowAndLiftTheRetentionOfAStream() {
        String kept = STREAM.replaceFirst("}$", ",\"retention\":{\"time\":\"604800s\",\"bytes\":21474836480}}");
        api.responses("PATCH /v1/streams/main", kept).responses("GET /v1/streams/main", kept);

        CliRun set = run("streams", "retention", "main", "--time", "7d", "--bytes", "20GiB");
        run("streams", "retention", "main", "--unlimited");
        CliRun shown = run("streams", "retention", "main");

        assertThat(set.out()).endsWith("  7 d, 20.0 GiB\n");
        assertThat(shown.out()).isEqualTo(set.out());
        assertThat(api.asked())
                .containsExactly(
                        "GET /v1/streams/main",
                        "PATCH /v1/streams/main {\"retention\":{\"time\":\"604800s\",\"bytes\":21474836480}}",
                        "GET /v1/streams/main",
                        "PATCH /v1/streams/main {\"retention\":null}",
                        "GET /v1/streams/main");
    }

    @Test
    void shouldSayWhichPartsOfARetentionANewOneRemoves() {
        String kept = STREAM.replaceFirst(
                "}$",
                ",\"retention\":{\"time\":\"3600s\",\"bytes\":5242880,\"hold_bytes\":10737418240,\"disk_share\":70}}");
        api.responses("PATCH /v1/streams/main", kept).responses("GET /v1/streams/main", kept);

        assertThat(run("streams", "retention", "main", "--time", "7d").err())
                .contains("removed the earlier --bytes of 5.0 MiB and --disk-share of 70 %,");
        assertThat(run("streams", "retention", "main", "--bytes", "1GiB", "--disk-share", "60%")
                        .err())
                .contains("removed the earlier --time of 60 m,", "60 % of the smallest disk");
        assertThat(run("streams", "retention", "main", "--time", "1d", "--bytes", "1GiB", "--disk-share", "5")
                        .err())
                .doesNotContain("removed");
        assertThat(run("streams", "retention", "main").out()).contains("5.0 MiB, 70 % of the disk");
        assertThat(api.asked())
                .contains("PATCH /v1/streams/main {\"retention\":{\"disk_share\":60,\"bytes\":1073741824}}");
    }

    @Test
    void shouldRefuseARetentionThatContradictsItself() {
        assertThat(run("streams", "retention", "main", "--disk-share", "0.7").err())
                .contains("1 to 90", "'0.7'");
        assertThat(run("streams", "retention", "main", "--unlimited", "--time", "1d")
                        .exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(run("streams", "retention", "main", "--hold-bytes", "1GiB").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(run("streams", "retention", "main", "--bytes", "20 gigs").err())
                .contains("20GiB", "'20 gigs'");
        assertThat(api.asked()).isEmpty();
    }

    @Test
    void shouldRemoveAStreamOnlyWhenItIsMeant() {
        api.responses("DELETE /v1/streams/crm", "204");

        CliRun asked = run("streams", "rm", "crm");
        CliRun meant = run("streams", "rm", "crm", "--yes");

        assertThat(asked.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(asked.err())
                .contains(
                        "would be deleted with all its events", "to confirm, run penstock streams delete crm --yes\n");
        assertThat(meant).isEqualTo(new CliRun(0, "", "removed crm with all its events\n"));
        assertThat(api.asked()).containsExactly("GET /v1/streams/crm", "DELETE /v1/streams/crm");
    }

    /** Several commands are one class: each says what it is about. */
    @Test
    void shouldShowWhatANamedCommandTakes() {
        assertThat(run("sources", "pause", "--help").out())
                .contains("SOURCE", "Stops reading", "Example: penstock sources pause crm")
                .doesNotContain("--yes");
        assertThat(run("groups", "rm", "--help").out()).contains("GROUP", "--yes", "Confirm the command");
        assertThat(run("groups", "pause").err()).contains("'GROUP'");
    }

    @Test
    void shouldChangePauseAndResumeAGroup() {
        api.responses("PATCH /v1/groups/workers", "{\"name\":\"workers\"}")
                .responses("POST /v1/groups/workers/pause", "{\"name\":\"workers\",\"state\":\"paused\"}")
                .responses("POST /v1/groups/workers/resume", "{\"name\":\"workers\",\"state\":\"active\"}")
                .responses("GET /v1/groups/workers", GROUPS.substring(11, GROUPS.length() - 2));

        assertThat(run("groups", "update", "workers", "--visibility-timeout", "1m", "--table", "a.b")
                        .exitCode())
                .isZero();
        assertThat(run("groups", "update", "workers", "--no-filter").exitCode()).isZero();
        assertThat(run(
                                "groups",
                                "update",
                                "workers",
                                "--max-deliveries",
                                "3",
                                "--dead-letter-group",
                                "dead",
                                "--mode",
                                "rows",
                                "--retention",
                                "hold",
                                "--where",
                                "record.a > 1")
                        .exitCode())
                .isZero();
        assertThat(run("groups", "pause", "workers", "-o", "json").out()).contains("\"state\":\"paused\"");
        assertThat(run("groups", "resume", "workers", "-o", "json").out()).contains("\"state\":\"active\"");

        assertThat(api.asked())
                .contains(
                        "PATCH /v1/groups/workers {\"visibility_timeout\":\"60s\",\"filter\":{\"tables\":[\"a.b\"]}}",
                        "PATCH /v1/groups/workers {\"filter\":{\"tables\":[],\"actions\":[],\"where\":\"\"}}",
                        "PATCH /v1/groups/workers {\"max_deliveries\":3,\"dead_letter_group\":\"dead\",\"mode\":\"rows\","
                                + "\"retention\":\"hold\",\"filter\":{\"where\":\"record.a > 1\"}}",
                        "POST /v1/groups/workers/pause {}",
                        "POST /v1/groups/workers/resume {}");
        assertThat(run("groups", "update", "workers").exitCode()).isEqualTo(2);
        assertThat(run("groups", "update", "workers", "--no-filter", "--action", "insert")
                        .exitCode())
                .isEqualTo(2);
    }

    @Test
    void shouldCreateAGroup() {
        api.responses("POST /v1/groups", "201{\"name\":\"workers\"}")
                .responses("GET /v1/groups/workers", GROUPS.substring(11, GROUPS.length() - 2));

        CliRun run = run(
                "groups",
                "create",
                "workers",
                "--at",
                "4711",
                "--visibility-timeout",
                "1m",
                "--max-deliveries",
                "3",
                "--table",
                "public.orders,public.items",
                "--action",
                "insert,read",
                "--backfill");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).contains("workers  main");
        assertThat(api.asked())
                .contains(
                        "POST /v1/groups {\"name\":\"workers\",\"start\":{\"offset\":\"4711\"},"
                                + "\"visibility_timeout\":\"60s\",\"max_deliveries\":3,\"backfill\":true,"
                                + "\"filter\":{\"tables\":[\"public.orders\",\"public.items\"],\"actions\":[\"insert\",\"read\"]}}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "earliest;\"earliest\"",
                "latest;\"latest\"",
                "12;{\"offset\":\"12\"}",
                "@lsn:0/16B3748;{\"lsn\":\"0/16B3748\"}",
                "2026-11-21T11:00:00+01:00;{\"time\":\"2026-11-21T10:00:00Z\"}"
            })
    void shouldSeekToEachKindOfPosition(String position, String json) {
        api.responses(
                "POST /v1/groups/workers/seek",
                "{\"from\":\"0000000000000001\",\"to\":\"0000000000000009\",\"events\":8}");

        CliRun run = run("groups", "seek", "workers", "--at", position, "--dry-run");

        assertThat(run.out()).contains("0000000000000009");
        assertThat(run.err()).contains("nothing was changed");
        assertThat(api.asked()).containsExactly("POST /v1/groups/workers/seek {\"to\":" + json + ",\"dry_run\":true}");
    }

    @Test
    void shouldSeekBackInTimeByTheClockOfPostgres() {
        api.responses("GET /v1/groups/workers", "{\"name\":\"workers\",\"stream\":\"crm\"}");
        api.responses("GET /v1/streams/crm/clock", "{\"time\":\"2020-01-01T10:00:00Z\"}");
        api.responses("POST /v1/groups/workers/seek", "{\"from\":\"1\",\"to\":\"9\",\"events\":8}");

        assertThat(run("groups", "seek", "workers", "--at=-15m", "-o", "json")
                        .out()
                        .strip())
                .isEqualTo("{\"from\":\"1\",\"to\":\"9\",\"events\":8}");
        assertThat(api.asked().getLast()).contains("{\"time\":\"2020-01-01T09:45:00Z\"}");
        assertThat(run("groups", "seek", "workers", "--at", "yesterday").exitCode())
                .isEqualTo(2);
        assertThat(run("groups", "seek", "workers", "--at=-x").exitCode()).isEqualTo(2);
    }

    @Test
    void shouldRemoveAGroupOnlyIfToldTwice() {
        api.responses("GET /v1/groups/workers", "{}").responses("DELETE /v1/groups/workers", "204");

        assertThat(run("groups", "rm", "workers").exitCode()).isEqualTo(2);
        assertThat(api.asked()).isEmpty();
        assertThat(run("groups", "rm", "workers", "--yes").exitCode()).isZero();
        assertThat(api.asked()).containsExactly("GET /v1/groups/workers", "DELETE /v1/groups/workers");
    }

    @Test
    void shouldReceiveAndAck() {
        api.responses(
                        "POST /v1/groups/workers/receive",
                        "{\"messages\":[{\"receipt\":\"r1\",\"delivery_count\":2,"
                                + "\"first_delivered_at\":\"2026-11-21T10:00:01Z\",\"event\":" + EVENT + "}]}")
                .responses("POST /v1/groups/workers/ack", "{\"results\":[{\"ok\":true}]}");

        CliRun run = run("receive", "workers", "--max", "5", "--wait", "2s", "--visibility-timeout", "10s", "--ack");

        assertThat(run)
                .isEqualTo(new CliRun(
                        0,
                        "2x  0000000000000008  2026-11-21T10:00:00.123456Z  insert  public.orders  {\"id\":1}  {\"id\":1}\n",
                        "acked 1 of 1\n"));
        assertThat(api.asked())
                .containsExactly(
                        "POST /v1/groups/workers/receive {\"max\":5,\"wait\":\"2s\",\"visibility_timeout\":\"10s\"}",
                        "POST /v1/groups/workers/ack {\"receipts\":[\"r1\"]}");
        assertThat(run("receive", "workers", "-o", "json").out().strip())
                .isEqualTo("{\"receipt\":\"r1\",\"delivery_count\":2,\"first_delivered_at\":\"2026-11-21T10:00:01Z\","
                        + "\"event\":" + EVENT + "}");
    }

    @Test
    void shouldSayThatALeaseWasLost() {
        api.responses(
                        "POST /v1/groups/g/receive",
                        "{\"messages\":[{\"receipt\":\"r1\",\"delivery_count\":1,"
                                + "\"first_delivered_at\":\"2026-11-21T10:00:01Z\",\"event\":" + EVENT + "}]}")
                .responses("POST /v1/groups/g/ack", "{\"results\":[{\"ok\":false,\"error\":\"LEASE_LOST\"}]}");

        CliRun run = run("receive", "g", "--ack");

        assertThat(run.exitCode()).isEqualTo(4);
        assertThat(run.err()).contains("acked 0 of 1").contains("LEASE_LOST");
    }

    @Test
    void shouldSayThatThereIsNoMessage() {
        String group = "{\"name\":\"g\",\"state\":\"%s\",\"in_flight\":%d,\"delayed\":1}";
        api.responses("POST /v1/groups/g/receive", "{\"messages\":[]}");

        api.responses("GET /v1/groups/g", group.formatted("active", 0).replace("\"delayed\":1", "\"delayed\":0"));
        assertThat(run("receive", "g")).isEqualTo(new CliRun(0, "", "no message\n"));

        api.responses("GET /v1/groups/g", group.formatted("active", 2));
        assertThat(run("receive", "g").err())
                .isEqualTo("no message: 2 in flight, 1 delayed; see penstock groups messages g\n");

        api.responses("GET /v1/groups/g", group.formatted("paused", 2));
        assertThat(run("receive", "g").err())
                .isEqualTo("no message: the group is paused; resume it with penstock groups resume g\n");
    }

    @Test
    void shouldSayThatItWaitsForAnOffsetBeyondTheEnd() {
        api.responses("GET /v1/streams/main", STREAM)
                .responses(
                        "GET /v1/streams/main/events?limit=1&offset=12&wait=20s",
                        "{\"events\":[" + EVENT + "],\"next\":\"0000000000000013\"}");

        assertThat(run("tail", "main", "--at", "12", "--limit", "1").err())
                .isEqualTo("waiting: stream main ends at 0000000000000009, before this offset\n");
    }

    @Test
    void shouldTailTheOnlyStreamThereIs() {
        api.responses("GET /v1/streams", "{\"streams\":[" + STREAM + "]}")
                .responses("GET /v1/streams/main", STREAM)
                .responses(
                        "GET /v1/streams/main/events?limit=1&offset=0000000000000009&wait=20s",
                        "{\"events\":[" + EVENT + "],\"next\":\"0000000000000010\"}");

        assertThat(run("tail", "--limit", "1").out()).contains("public.orders");

        api.responses("GET /v1/streams", "{\"streams\":[" + STREAM + "," + STREAM.replace("main", "crm") + "]}");
        assertThat(run("tail").err()).contains("there are several").contains("main, crm");
    }

    @Test
    void shouldTailOverSeveralPages() {
        api.responses("GET /v1/streams/main", STREAM)
                .responses(
                        "GET /v1/streams/main/events?limit=2&offset=0000000000000000&wait=20s",
                        "{\"events\":[" + EVENT + "],\"next\":\"0000000000000001\"}")
                .responses(
                        "GET /v1/streams/main/events?limit=1&offset=0000000000000001&wait=20s",
                        "{\"events\":[" + EVENT + "],\"next\":\"0000000000000002\"}");

        assertThat(run("tail", "main", "--at", "earliest", "--limit", "2").out().lines())
                .hasSize(2)
                .allMatch(line -> line.contains("public.orders"));
        assertThat(run("tail", "main", "--at", "soon").exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "400,INVALID_REQUEST,2",
        "401,UNAUTHENTICATED,5",
        "403,FORBIDDEN,5",
        "404,UNKNOWN_GROUP,3",
        "409,GROUP_EXISTS,4",
        "410,OFFSET_TRIMMED,4",
        "429,IN_FLIGHT_LIMIT,6",
        "500,INTERNAL,1"
    })
    void shouldMapRefusalsToExitCodes(int status, String code, int exitCode) {
        api.responses(
                "GET /v1/groups/g",
                status + "{\"code\":\"" + code + "\",\"detail\":\"it says why\",\"request_id\":\"q1\"}");

        CliRun run = run("groups", "show", "g");

        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).startsWith("penstock: it says why [" + code + "] (request q1)");
    }
}
