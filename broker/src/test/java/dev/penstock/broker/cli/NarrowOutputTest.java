package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists fit a terminal of 80 columns, also with long names, and have these names in one piece. */
class NarrowOutputTest extends OnFakeApi {

    private static final String NAME = "orders-to-the-warehouse-of-the-northern-region-with-priority-0001";

    private static String filled(String json) {
        return json.replace("NAME", NAME)
                .replace("OFFSET", "0000004711000000")
                .replace("TIME", "2026-11-21T10:00:00.123456Z");
    }

    @BeforeEach
    void describeACluster() {
        String group = """
                {"name":"NAME","stream":"NAME","backlog":1234567890,"state":"active","floor":"OFFSET",
                 "filter":{"tables":["public.NAME","audit.NAME"]},"unpublished_tables":["public.NAME"]}""";
        api.responses("GET /v1/groups", filled("{\"groups\":[" + group + "]}"))
                .responses("GET /v1/groups/g", filled(group))
                .responses("GET /v1/alerts", "{\"alerts\":[]}")
                .responses("GET /v1/cluster", filled("""
                        {"cluster_id":"NAME","workers":[],"may_fail":0,"leader":"NAME","term":4,"nodes":[{"id":"NAME","role":"leader",
                         "http":"https://penstock-0.penstock.production.svc.cluster.local:7800","applied_index":1234567890,
                         "log_end_offset":"OFFSET","digest":{"offset":"OFFSET","value":"0123456789abcdef"}}],
                         "sources":[{"name":"NAME","state":"streaming","code":"ok","detail":"NAME or NAME"}]}"""))
                .responses("GET /v1/streams", filled("""
                        {"streams":[{"name":"NAME","earliest":"OFFSET","latest":"OFFSET","bytes":999999999999,
                         "events":1234567890,"retention":{"time":"604800s","bytes":21474836480}}]}"""))
                .responses("GET /v1/groups/g/dead-letters?limit=100", filled("""
                        {"dead_letters":[{"dead_letter":"OFFSET","offset":"OFFSET","table":"public.NAME",
                         "action":"truncate","delivery_count":5,"died_at":"TIME"}],"next":null}"""))
                .responses("GET /v1/groups/g/messages?limit=100", filled("""
                        {"messages":[{"offset":"OFFSET","table":"public.NAME","action":"update","state":"in_flight",
                         "delivery_count":3,"first_delivered_at":"TIME","ends_in":"12500ms"}],"next":null}"""))
                .responses("GET /v1/keys", filled("""
                        {"keys":[{"id":"NAME","state":"active","origin":"configuration","created_at":"TIME",
                         "scopes":["consume:NAME","read:NAME"]}]}"""))
                .responses("GET /v1/audit?limit=100", filled("""
                        {"entries":[{"at":"TIME","node":"n2","reason":"scope","status":403,"key":"NAME","object":"NAME",
                         "operation":"DELETE /v1/groups/{group}/dead-letters/{number}","request_id":"0123456789abcdef",
                         "address":"2001:db8:85a3:8d3:1319:8a2e:370:7348"}]}"""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "groups ls",
                "groups show g",
                "groups messages g",
                "cluster",
                "status",
                "streams ls",
                "dead-letters ls g",
                "keys ls",
                "audit"
            })
    void shouldFit(String command) {
        CliRun run = run(command.split(" ", -1));

        assertThat(run.out()).as(run.err()).contains(NAME);
        assertThat(run.out().lines()).allMatch(line -> line.length() <= 80);
    }
}
