package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import java.io.IOException;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A token begins at its creation. The commit of the row n has the time n seconds after the start, by the clock of the database. */
class TokenStartTest extends OnTestNode {

    private static final String ORDERS = "'filter':{'tables':['public.orders']}";

    private RowChanges changes;
    private int rows;

    @BeforeEach
    void openTable() {
        changes = new RowChanges(node.stored);
        node.log.viewed = Optional.of(node.stored);
    }

    private void commit(int count) {
        for (int i = 0; i < count; i++) {
            changes.table("orders", Relation.Identity.DEFAULT).insert(rows++, "new", "");
            changes.commit();
        }
        // Live readers wait for this log.
        node.log.append(0);
    }

    /** Makes a token just before the commit of this row. */
    private String tokenBefore(int row, String members) throws IOException {
        node.commits.clock = Clock.fixed(RowChanges.START.plusSeconds(row).minusMillis(1), ZoneOffset.UTC);
        RawClient.RawResponse response = client.call(
                "POST", "/v1/streams/main/tokens", TestNode.READER, ("{" + members + "}").replace('\'', '"'));
        assertThat(response.status()).as(response.text()).isEqualTo(201);
        return new ObjectMapper().readTree(response.text()).path("token").asText();
    }

    private static String request(String token, String query, String headers) {
        return "GET /v1/streams/main?token=" + token + query + " HTTP/1.1\r\nHost: n\r\n" + headers + "\r\n";
    }

    private RawClient.RawResponse get(String token, String query) throws IOException {
        return client.send(request(token, query, "")).response();
    }

    private List<Integer> ids(String token, String query) throws IOException {
        RawClient.RawResponse response = get(token, query);
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return new ObjectMapper()
                .readTree(response.text())
                .valueStream()
                .map(event -> event.at("/record/id").asInt())
                .toList();
    }

    @Test
    void shouldShowNothingFromBeforeItsCreationAtAnyPosition() throws IOException {
        commit(2);
        String token = tokenBefore(2, ORDERS);
        commit(2);

        for (String query :
                List.of("", "&offset=-1", "&at=earliest", "&live=long-poll", "&after=1", "&at=2026-11-21T10:00:02Z")) {
            assertThat(ids(token, query)).as(query).containsExactly(2, 3);
        }
        assertThat(ids(token, "&after=2")).containsExactly(3);
        for (String query : List.of(
                "&at=0",
                "&after=0",
                "&offset=0",
                "&at=2026-11-21T10:00:01Z",
                "&at=0/2000",
                "&after=0_" + "0".repeat(48))) {
            assertThat(get(token, query).text()).as(query).contains("FORBIDDEN", "create the token with 'start'");
        }
        assertThat(client.send(request(token, "&live=sse", "Last-Event-ID: 0\r\n"))
                        .response()
                        .status())
                .isEqualTo(403);
    }

    @Test
    void shouldLeaveOutWhatASourceThatIsBehindStoresLater() throws IOException {
        commit(1);
        String token = tokenBefore(3, ORDERS);
        assertThat(get(token, "&after=0").status()).isEqualTo(403);
        String position = get(token, "").header("stream-next-offset");

        try (RawClient page = node.connect()) {
            page.send(request(token, "&live=sse&at=latest", "")).until("true}\n\n");
            commit(3);
            assertThat(page.until("\"record\":{\"id\":3")).doesNotContain("\"id\":1", "\"id\":2");
        }
        assertThat(ids(token, "&after=" + position)).containsExactly(3);
    }

    @Test
    void shouldLetAPageGoOnWithANewTokenOfTheSameGrant() throws IOException {
        commit(1);
        String first = tokenBefore(1, ORDERS);
        commit(1);
        Matcher id = Pattern.compile("id: (\\S+)\nevent: data").matcher("");
        try (RawClient page = node.connect()) {
            assertThat(id.reset(page.send(request(first, "&live=sse", "")).until("true}\n\n"))
                            .find())
                    .isTrue();
        }
        commit(2);
        String second = tokenBefore(4, ORDERS);
        String after = "&after=" + id.group(1);

        assertThat(ids(second, after)).containsExactly(2, 3);
        assertThat(client.send(request(second, "&at=latest", "Last-Event-ID: " + id.group(1) + "\r\n"))
                        .response()
                        .text())
                .contains("\"id\":2");
        String rewound =
                "&after=-000000000000001" + id.group(1).substring(id.group(1).indexOf('_'));
        assertThat(ids(second, rewound)).containsExactly(1, 2, 3);

        String position = get(second, after).header("stream-next-offset");
        commit(1);
        assertThat(ids(tokenBefore(5, ORDERS), "&after=" + position)).containsExactly(4);
        assertThat(get(tokenBefore(5, "'filter':{'tables':['public.*']}"), after)
                        .status())
                .isEqualTo(403);
        assertThat(get(tokenBefore(5, "'start':'latest'," + ORDERS), after).status())
                .isEqualTo(403);
    }

    @Test
    void shouldBeginWhereItsMakerSays() throws IOException {
        commit(3);

        assertThat(ids(tokenBefore(3, "'start':'earliest'," + ORDERS), "")).containsExactly(0, 1, 2);
        assertThat(ids(tokenBefore(3, "'start':{'time':'2026-11-21T10:00:02Z'}," + ORDERS), ""))
                .containsExactly(2);
        String afterFirst = tokenBefore(3, "'start':{'after':'0'}," + ORDERS);
        assertThat(ids(afterFirst, "")).containsExactly(1, 2);
        assertThat(ids(afterFirst, "&after=0")).containsExactly(1, 2);
        assertThat(get(afterFirst, "&at=0").status()).isEqualTo(403);
    }
}
