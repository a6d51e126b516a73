package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The history of a row, put together from several responses. */
class EventSearchTest {

    private static String page(String versions, String revised, String next) {
        return "{\"table\":\"public.orders\",\"versions\":[" + versions + "],\"revised\":[" + revised
                + "],\"similar_keys\":[],\"next\":" + next
                + ",\"scan\":{\"from\":\"0\",\"to\":\"9\",\"complete\":false,\"earliest\":\"0\",\"end\":\"9\"}}";
    }

    @Test
    void shouldGiveAnUpdateTheDifferencesThatALaterResponseHas() {
        try (FakeNode node = new FakeNode()) {
            String revised =
                    "{\"offset\":\"9\",\"differences\":[{\"column\":\"n\",\"old\":9007199254740993,\"new\":1}],\"compared_with\":\"previous_version\"}";
            node.responses(
                            200,
                            page(
                                    "{\"event\":{\"offset\":\"9\"},\"differences\":[],\"compared_with\":\"nothing\"}",
                                    "",
                                    "\"a\""))
                    .responses(200, page("", "", "\"b\""))
                    .responses(200, page("{\"event\":{\"offset\":\"2\"}}", revised, "null"));
            List<EventSearch.Scan> progress = new ArrayList<>();

            RowHistory history = new PenstockClient(node.url(), "id.secret")
                    .search("main")
                    .history("orders", "a&b", 10, progress::add);

            assertThat(history.versions())
                    .extracting(version -> version.event().offset())
                    .containsExactly("9", "2");
            assertThat(history.versions().get(0).differences().get(0).oldValue().asLong())
                    .isEqualTo(9007199254740993L);
            assertThat(history.complete()).isTrue();
            assertThat(progress).hasSize(3);
            assertThat(node.asked()).endsWith("GET /v1/streams/main/rows?key=a%26b&cursor=b&limit=9&table=orders");
        }
    }
}
