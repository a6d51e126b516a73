package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.SendOptions;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages in flight and blocked, over HTTP. */
class InspectionApiTest extends OnTestNode {

    @BeforeEach
    void haveGroups() {
        node.groups.with("orders", GroupConfig.Ordering.KEY);
    }

    private RawClient.RawResponse get(String query) throws IOException {
        return client.call("GET", "/v1/groups/orders/messages" + query, TestNode.CONSUMER, "");
    }

    /** Two logical messages of one key, and two rows. */
    private void deliverSome() {
        for (int i = 0; i < 2; i++) {
            node.groups.events.message("app", "x", 7, 0xff00000000000001L, SendOptions.NONE);
        }
        node.groups.insert(2);
        node.groups.receive("orders", 1);
        List<String> receipts = ServedGroups.receipts(node.groups.receive("orders", 10));
        node.groups.service.nack("orders", receipts.subList(0, 1), 5_000).join();
        node.groups.service.nack("orders", receipts.subList(1, 2), 0).join();
    }

    private List<String> offsets(String query) throws IOException {
        return Json.object(get(query).body()).findValuesAsText("offset");
    }

    @Test
    void shouldShowWhatTheQueryAsksFor() throws IOException {
        deliverSome();

        assertThat(offsets("")).containsExactly("0000000000000000", "0000000000000002", "0000000000000003");
        assertThat(offsets("?offset=1&limit=1&events=false")).containsExactly("0000000000000002");
        assertThat(get("?limit=1").text()).endsWith("],\"next\":\"0000000000000002\"}");
        assertThat(offsets("?state=in_flight")).containsExactly("0000000000000000");
        assertThat(offsets("?state=delayed")).containsExactly("0000000000000002");
        assertThat(offsets("?state=ready")).containsExactly("0000000000000003");
        assertThat(get("?state=ready&events=true").text()).contains(",\"event\":{\"id\":");
        assertThat(get("?state=ready").text()).doesNotContain("\"event\"");
    }

    @Test
    void shouldShowBlockedKeysFromAPlaceOn() throws IOException {
        deliverSome();

        assertThat(get("?state=parked").text())
                .startsWith("{\"parked\":[{\"key_hash\":\"ff00000000000001\",\"table\":null,"
                        + "\"offset\":\"0000000000000001\"")
                .contains("\"why\":\"key\",\"blocked_by\":{\"offset\":\"0000000000000000\"");
        assertThat(get("?state=parked&offset=1&limit=3&events=true").text()).contains("\"event\":{");
        assertThat(get("?state=parked&offset=0000000000000001-ff00000000000001").text())
                .contains("key_hash");
        assertThat(get("?state=parked&offset=0000000000000001-ff00000000000002").text())
                .isEqualTo("{\"parked\":[],\"next\":null}");
    }

    @Test
    void shouldTraceAnEventThroughTheGroupsThatTheKeyMaySee() throws IOException {
        deliverSome();
        String path = "/v1/streams/main/events/1/trace";

        assertThat(client.call("GET", path, TestNode.ADMIN, "").text())
                .contains("\"groups\":[{\"group\":\"orders\",\"state\":\"parked\",\"why\":\"key\",");
        assertThat(client.call("GET", path, TestNode.READER, "").text()).endsWith("\"groups\":[]}");
        assertThat(client.call("GET", path + "?x=1", TestNode.ADMIN, "").status())
                .isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "?state=buried | dying, parked or dead",
                "?state=acked | in_flight, delayed, ready, dying, parked or dead",
                "?state= | in_flight, delayed, ready, dying, parked or dead",
                "?state=READY | in_flight, delayed, ready, dying, parked or dead",
                "?limit=0 | limit from 1 to 1000",
                "?limit=1001 | limit from 1 to 1000",
                "?limit=-1 | limit from 1 to 1000",
                "?limit= | limit from 1 to 1000",
                "?limit=99999999999 | limit from 1 to 1000",
                "?offset=x | expected an offset",
                "?offset=-1 | expected an offset",
                "?offset=9223372036854775808 | expected an offset",
                "?offset=1-0000000000000001 | expected an offset",
                "?state=parked&offset=1-1 | expected an offset",
                "?state=parked&offset=9223372036854775808-0000000000000001 | expected an offset",
                "?events=yes | true or false",
                "?payload=true | unknown query parameter 'payload'",
                "?limit=1&limit=2 | given 2 times"
            })
    void shouldRefuseWhatItDoesNotUnderstand(String query, String said) throws IOException {
        RawClient.RawResponse response = get(query);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains("INVALID_REQUEST", said);
    }

    @Test
    void shouldRefuseAnUnknownGroup() throws IOException {
        RawClient.RawResponse response = client.call("GET", "/v1/groups/no/messages", TestNode.CONSUMER, "");

        assertThat(response.status()).isEqualTo(404);
        assertThat(response.text()).contains("UNKNOWN_GROUP");
    }
}
