package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.features.destinations.MemorySinkType;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartialChangesApiTest {

    private static final String FILTER = "{'tables':['a.t'],'actions':['insert'],'where':'true'}";
    private static final String TRANSFORM = "{'exclude':{'a.t':['x']},'format':'row','allow_unknown':true}";

    private TestNode node;
    private RawClient client;

    @BeforeEach
    void haveConsumers() throws IOException {
        InMemoryGroups groups = new InMemoryGroups();
        groups.runsSinks = true;
        node = TestNode.start("n1", groups);
        client = node.connect();
        call("POST", "/v1/groups", "{'name':'g'}");
        call(
                "POST",
                "/v1/sinks",
                "{'name':'copy','filter':{'tables':['*.*']},'type':'memory','endpoint':'mem://a','password':'"
                        + MemorySinkType.PASSWORD + "'}");
        call("POST", "/v1/webhooks", "{'name':'hook','filter':{'tables':['*.*']},'url':'" + node.uri() + "'}");
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'where':'false'}           | {'tables':['a.t'],'actions':['insert'],'where':'false'}
            {'tables':['a.u']}          | {'tables':['a.u'],'actions':['insert'],'where':'true'}
            {'actions':[],'where':null} | {'tables':['a.t']}
            {'actions':null,'where':''} | {'tables':['a.t']}
            """)
    void shouldKeepThePartsOfAFilterThatItDoesNotName(String change, String after) throws IOException {
        assertChanges("filter", FILTER, change, after);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'body':'action'}                        | {'exclude':{'a.t':['x']},'body':'action','allow_unknown':true}
            {'exclude':{'a.*':['y']},'format':null}  | {'exclude':{'a.t':['x'],'a.*':['y']},'allow_unknown':true}
            {'exclude':{'a.t':null}}                 | {'format':'row','allow_unknown':true}
            {'exclude':{},'mask':{'a.t':['x']}}      | {'mask':{'a.t':['x']},'format':'row','allow_unknown':true}
            """)
    void shouldKeepThePartsOfATransformThatItDoesNotName(String change, String after) throws IOException {
        assertChanges("transform", TRANSFORM, change, after);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'tables':null,'where':''} | {'actions':['insert']}
            {}                         | {}
            """)
    void shouldRemoveTheTablesOnlyOfAGroupThatIsPulled(String change, String after) throws IOException {
        String body = "{'filter':" + change + "}";
        call("PATCH", "/v1/groups/g", "{'filter':" + FILTER + "}");

        assertThat(call("PATCH", "/v1/groups/g", body).get("filter")).hasToString(after.replace('\'', '"'));
        for (String path : new String[] {"/v1/webhooks/hook", "/v1/groups/hook", "/v1/sinks/copy", "/v1/groups/copy"}) {
            assertThat(client.call("PATCH", path, TestNode.ADMIN, body.replace('\'', '"'))
                            .text())
                    .as(path)
                    .contains("INVALID_REQUEST", "must name its tables");
        }
    }

    private void assertChanges(String member, String before, String change, String after) throws IOException {
        for (String path : new String[] {"/v1/groups/g", "/v1/webhooks/hook", "/v1/sinks/copy"}) {
            call("PATCH", path, "{'transform':{}}");
            call("PATCH", path, "{'" + member + "':" + before + "}");

            call("PATCH", path, "{'" + member + "':" + change + "}");

            assertThat(call("GET", path.replaceFirst("webhooks|sinks", "groups"), "")
                            .get(member))
                    .as(path)
                    .isEqualTo(Json.object(after.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        }
    }

    private JsonNode call(String method, String path, String body) throws IOException {
        RawClient.RawResponse response = client.call(method, path, TestNode.ADMIN, body.replace('\'', '"'));
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return Json.trustedObject(response.body());
    }
}
