package dev.penstock.broker.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import org.junit.jupiter.api.Test;

class GroupInspectCommandsTest extends OnFakeApi {

    private static final String OUT = "{\"offset\":\"0000000000000004\",\"id\":\"01H\",\"table\":\"public.orders\","
            + "\"action\":\"update\",\"state\":\"in_flight\",\"delivery_count\":3,"
            + "\"first_delivered_at\":\"2026-11-21T10:00:01Z\",\"ends_in\":\"12500ms\",\"ends_at\":\"2026-11-21T10:01:00Z\"}";
    private static final String READY = "{\"offset\":\"0000000000000005\",\"id\":null,\"table\":null,\"action\":null,"
            + "\"state\":\"ready\",\"delivery_count\":1,\"first_delivered_at\":\"2026-11-21T10:00:02Z\","
            + "\"event\":{\"metadata\":{\"key\":{\"id\":7}}}}";
    private static final String PARKED = "{\"key_hash\":\"00000000000f4241\",\"table\":\"public.orders\","
            + "\"offset\":\"0000000000000006\",\"id\":null,\"why\":\"key\",\"blocked_by\":" + OUT + "}";
    private static final String FREE = "{\"key_hash\":\"00000000000f4242\",\"table\":null,"
            + "\"offset\":\"0000000000000007\",\"id\":null,\"why\":\"nothing\"}";

    @Test
    void shouldShowAGroupWithAllThatHoldsItUp() {
        api.responses(
                "GET /v1/groups/workers",
                "{\"name\":\"workers\",\"stream\":\"main\",\"state\":\"paused\",\"ordering\":\"key\",\"mode\":\"changes\","
                        + "\"filter\":{\"tables\":[\"public.orders\",\"audit.*\"],\"where\":\"record.a > 1\\n or record.b\"},"
                        + "\"visibility_timeout\":\"30s\",\"floor\":\"0000000000000004\",\"scan\":\"0000000000000009\","
                        + "\"backlog\":12,\"in_flight\":3,\"delayed\":1,\"ready\":2,\"parked\":5,\"dead_letters\":8,"
                        + "\"max_deliveries\":5,\"dying\":1,\"dead_letter_group\":\"buried\","
                        + "\"retention\":\"hold\",\"lost_at_most\":7,\"oldest_dead_letter\":\"2026-11-21T10:00:00Z\","
                        + "\"abilities\":[\"filter\",\"dead_letters\"],"
                        + "\"delivery\":\"pull\",\"filter_failures\":6,\"oldest_unsettled_age\":3.25}");

        assertThat(run("groups", "show", "workers").out()).isEqualTo("""
                PROPERTY              VALUE
                group                 workers
                stream                main
                state                 paused
                delivery              pull
                ordering              key
                mode                  changes
                tables                public.orders, audit.*
                actions               all
                where                 record.a > 1 or record.b
                visibility timeout    30s
                low watermark         0000000000000004
                read position         0000000000000009
                backlog               12
                in flight             3
                delayed               1
                ready                 2
                blocked keys          5
                max deliveries        5
                dead letter group     buried
                deliveries exhausted  1
                dead letters          8
                oldest dead letter    2026-11-21T10:00:00Z
                retention             hold
                lost to it at most    7
                filter failures       6
                oldest unsettled      3.3 s
                """);
    }

    @Test
    void shouldListWhatIsUnsettledPageByPage() {
        api.responses(
                        "GET /v1/groups/workers/messages?limit=100",
                        "{\"messages\":[" + OUT + "],\"next\":\"0000000000000005\"}")
                .responses(
                        "GET /v1/groups/workers/messages?limit=99&offset=0000000000000005",
                        "{\"messages\":[" + READY + "],\"next\":null}");

        CliRun run = run("groups", "messages", "workers");

        assertThat(run).isEqualTo(new CliRun(0, """
                                  OFFSET  STATE      DELIVERIES  ENDS IN  ACTION  TABLE
                        0000000000000004  in_flight           3  12500ms  update  public.orders
                        0000000000000005  ready               1  -        -       -
                          key: {"id":7}
                        """, ""));
    }

    @Test
    void shouldListTheKeysThatWait() {
        api.responses(
                "GET /v1/groups/workers/messages?limit=100&state=parked",
                "{\"parked\":[" + PARKED + "," + FREE + "],\"next\":null}");

        assertThat(run("groups", "messages", "workers", "--state", "parked").out())
                .isEqualTo("""
                      WAITS FROM  WHY            BLOCKED BY  STATE      DELIVERIES  ENDS IN
                0000000000000006  key      0000000000000004  in_flight  3x          12500ms
                  table: public.orders  key: 00000000000f4241
                0000000000000007  nothing                 -  -          -           -
                  key: 00000000000f4242
                """);
    }

    @Test
    void shouldGiveTheApisObjectForNothingToo() {
        api.responses("GET /v1/groups/workers/messages?limit=100&state=parked", "{\"parked\":[],\"next\":null}");

        assertThat(run("groups", "messages", "workers", "--state", "parked", "-o", "json"))
                .isEqualTo(new CliRun(0, "{\"parked\":[],\"next\":null}\n", ""));
    }

    @Test
    void shouldGiveTheApisOwnItemsAndSayWhenThereIsMore() {
        api.responses(
                        "GET /v1/groups/workers/messages?limit=2&state=in_flight&offset=1&events=true",
                        "{\"messages\":[],\"next\":\"3\"}")
                .responses(
                        "GET /v1/groups/workers/messages?limit=2&state=in_flight&offset=3&events=true",
                        "{\"messages\":[" + OUT + "," + READY + "],\"next\":\"0000000000000009\"}");

        CliRun run = run(
                "groups",
                "messages",
                "workers",
                "--state",
                "in_flight",
                "--offset",
                "1",
                "--limit",
                "2",
                "--events",
                "-o",
                "json");

        assertThat(run)
                .isEqualTo(new CliRun(
                        0,
                        "{\"messages\":[" + OUT + "," + READY + "],\"next\":\"0000000000000009\"}\n",
                        "there is more: --offset 0000000000000009\n"));
    }

    @Test
    void shouldSayWhatIsWrong() {
        api.responses(
                "GET /v1/groups/workers/messages?limit=100&state=lost",
                "400{\"code\":\"INVALID_REQUEST\",\"detail\":\"expected in_flight or dead\"}");

        assertThat(run("groups", "messages", "workers", "--limit", "0").exitCode())
                .isEqualTo(2);
        CliRun lost = run("groups", "messages", "workers", "--state", "lost");
        assertThat(lost.exitCode()).isNotZero();
        assertThat(lost.err()).contains("expected in_flight or dead");
    }
}
