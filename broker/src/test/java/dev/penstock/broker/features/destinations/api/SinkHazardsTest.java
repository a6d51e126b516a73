package dev.penstock.broker.features.destinations.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.sinks.types.SinkTypes;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of sinks that are refused because they give a wrong result. */
class SinkHazardsTest {

    private static final String SEARCH = "'type':'opensearch','endpoint':'http://127.0.0.1:1'";

    private static TestNode node;

    @BeforeAll
    static void start() throws IOException {
        InMemoryGroups groups = new InMemoryGroups();
        groups.sinkTypes = SinkTypes.ALL;
        node = TestNode.start("n1", groups);
    }

    @AfterEach
    void deleteSink() throws IOException {
        call("DELETE", "/v1/sinks/s", "");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** A single quote stands for a double quote, and a backtick for a single one. */
    private static RawClient.RawResponse call(String method, String path, String body) throws IOException {
        try (RawClient connection = node.connect()) {
            return connection.call(
                    method, path, TestNode.ADMIN, body.replace('\'', '"').replace('`', '\''));
        }
    }

    private static void assertCreation(String members, String risk) throws IOException {
        RawClient.RawResponse response = call(
                "POST",
                "/v1/sinks",
                "{'name':'s'," + members + (members.contains("'filter'") ? "" : ",'filter':{'tables':['*.*']}") + "}");

        assertThat(response.status()).as(response.text()).isEqualTo(risk.isEmpty() ? 201 : 400);
        assertThat(response.text()).contains(risk);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'index':'all'                                     | '*.*'                      | --accept shared_target
            'index':'all'                                     | 'public.a','public.b'      | use metadata.table
            'index':'all','id':'record.id'                    | 'public.*'                 | use metadata.table
            'index':'all'                                     | 'tenant_*.a'               | use metadata.schema
            'index':'metadata.table'                          | 'public.a','shop.a'        | use metadata.schema
            'index':'all'                                     | 'public.a'                 | ""
            'index':'all','id':'metadata.table + record.id'   | 'public.a','shop.b'        | ""
            'index':'all','id':'string(id)'                   | '*.*'                      | ""
            'index':'metadata.schema'                         | 'tenant_*.a'               | ""
            'index':'all','accept':['shared_target']          | '*.*'                      | ""
            """)
    void shouldRefuseTablesThatShareTheirIds(String settings, String tables, String risk) throws IOException {
        assertCreation(SEARCH + "," + settings + ",'filter':{'tables':[" + tables + "]}", risk);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'type':'postgres','database':'postgres://me@127.0.0.1:1/a','target_table':'`t`'                      | shared_target
            'type':'postgres','database':'postgres://me@127.0.0.1:1/a','target_table':'`t`','write_mode':'audit','accept':['missing_old_values'] | ""
            'type':'redis','endpoint':'redis://127.0.0.1:1','structure':'cache','key':'`user:` + record.id'      | shared_target
            'type':'redis','endpoint':'redis://127.0.0.1:1','key':'feed'                                         | ""
            'type':'sns','endpoint':'http://127.0.0.1:1','topic_arn':'arn:aws:sns:eu-west-1:123456789012:t'      | unordered_destination
            'type':'sqs','queue_url':'http://127.0.0.1:1/1/q'                                                    | unordered_destination
            'type':'meilisearch','endpoint':'http://127.0.0.1:1'                                                 | unordered_destination
            'type':'typesense','endpoint':'http://127.0.0.1:1','api_key':'k'                                     | unordered_destination
            'type':'meilisearch','endpoint':'http://127.0.0.1:1','mirror':true,'background_rate':0               | unordered_destination
            'type':'meilisearch','endpoint':'http://127.0.0.1:1','mirror':true                                   | ""
            'type':'meilisearch','endpoint':'http://127.0.0.1:1','filter':{'tables':['*.*'],'actions':['insert','read']} | ""
            'type':'meilisearch','endpoint':'http://127.0.0.1:1','accept':['unordered_destination']              | ""
            'type':'sqs','queue_url':'http://127.0.0.1:1/1/q.fifo'                                               | ""
            'type':'sqs','queue_url':'http://127.0.0.1:1/1/q','ordering':'none'                                  | ""
            'type':'sqs','queue_url':'http://127.0.0.1:1/1/q','filter':{'tables':['*.*'],'actions':['insert']}   | ""
            """)
    void shouldJudgeEachTypeByItsOwnSettings(String members, String risk) throws IOException {
        assertCreation(members, risk);
    }

    @Test
    void shouldRefuseAnUpdateThatAddsASecondTable() throws IOException {
        assertCreation(SEARCH + ",'index':'all','filter':{'tables':['public.a']}", "");
        String two = "{'filter':{'tables':['public.a','public.b']}";

        assertThat(call("PATCH", "/v1/sinks/s", two + "}").text()).contains("RISK_NOT_ACCEPTED");
        assertThat(call("PATCH", "/v1/groups/s", two + "}").text()).contains("RISK_NOT_ACCEPTED");
        assertThat(call("PATCH", "/v1/sinks/s", two + ",'accept':['shared_target']}")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldNotTakeTheAcceptanceOfTwoTablesForAThird() throws IOException {
        assertCreation(
                SEARCH + ",'index':'all','accept':['shared_target'],'filter':{'tables':['public.a','public.b']}", "");
        String three = "{'filter':{'tables':['public.a','public.b','public.c']}";

        assertThat(call("PATCH", "/v1/sinks/s", "{'index':'other'}").status()).isEqualTo(200);
        assertThat(call("PATCH", "/v1/sinks/s", three + "}").text()).contains("RISK_NOT_ACCEPTED");
        assertThat(call("PATCH", "/v1/sinks/s", three + ",'accept':['shared_target']}")
                        .status())
                .isEqualTo(200);
    }
}
