package dev.penstock.broker.http.bind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Pieces;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.storage.json.JsonSlice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reading, writing and schemas agree about every kind of component. */
class RecordBindingTest {

    enum Order {
        OLDEST_FIRST,
        NEWEST_FIRST
    }

    record Paging(@Default("50") @Range(min = 1, max = 200) int limit, Optional<Order> order) {}

    record Inner(@Range(max = 2) List<@Words({"a", "b"}) String> letters) {}

    record Everything(
            String name,
            @JsonUnwrapped Paging paging,
            @JsonProperty("new") @Default("false") boolean isNew,
            @Range(max = 60_000) Optional<Duration> maxWait,
            @As(Codecs.Offset.class) Patch<Long> offset,
            @Nullable Inner inner,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, @Nullable String> headers,
            @JsonUnwrapped @As(Colour.class) String further) {

        public boolean isNoMember() {
            return true;
        }
    }

    record Page(
            List<JsonSlice> events,
            Optional<JsonSlice> last,
            @JsonUnwrapped Optional<Paging> paging,
            @As(Codecs.Offset.class) long next) {}

    static final class Colour implements Codec<String> {
        @Override
        public ObjectNode schema(Schemas schemas) {
            return Schemas.parse("properties: { colour: { type: string } }");
        }

        @Override
        public Collection<String> names(JsonNode object) {
            return List.of("colour");
        }

        @Override
        public String read(JsonNode object, String name) {
            return object.path("colour").asText("red");
        }

        @Override
        public void write(String colour, JsonGenerator out) throws IOException {
            out.writeStringField("colour", colour);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"name":""} | {"name":"","limit":50,"new":false,"inner":null,"colour":"red"}
            {"name":"x","offset":null,"limit":null} | {"name":"x","limit":50,"new":false,"offset":null,"inner":null,"colour":"red"}
            {"name":"x","offset":7,"max_wait":0.5,"order":"newest_first","new":true,"inner":{"letters":["b"]},"headers":{"A":null},"colour":"blue"} \
            | {"name":"x","limit":50,"order":"newest_first","new":true,"max_wait":"500ms","offset":"0000000000000007","inner":{"letters":["b"]},"headers":{"A":null},"colour":"blue"}
            """)
    void shouldWriteWhatItReads(String request, String response) {
        assertThat(written(read(request))).isEqualTo(response);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {} | the member 'name' is missing
            {"name":7} | expected a string for 'name'
            {"nmae":""} | unknown member 'nmae'; known here: colour, headers, inner, limit, max_wait, name, new, offset, order
            {"name":"","limit":201} | expected a whole number from 1 to 200 for 'limit'
            {"name":"","limit":"5"} | expected a whole number from 1 to 200 for 'limit'
            {"name":"","max_wait":"2m"} | expected a duration of at most 60s for 'max_wait'
            {"name":"","inner":[]} | expected an object for 'inner'
            {"name":"","inner":{"letters":["a","a","a"]}} | expected an array of at most 2 strings for 'inner.letters'
            {"name":"","inner":{"letters":[null]}} | expected an array of strings for 'inner.letters'
            {"name":"","inner":{"letters":["c"]}} | expected "a" or "b" for 'inner.letters'
            {"name":"","headers":{"A":1}} | expected a string for 'headers.A'
            """)
    void shouldNameTheMemberAndWhatWasExpected(String request, String message) {
        assertThatThrownBy(() -> read(request)).isInstanceOf(HttpFailure.class).hasMessage(message);
    }

    @Test
    void shouldReadAQuery() {
        assertThat(query("limit=7&order=oldest_first")).isEqualTo(new Paging(7, Optional.of(Order.OLDEST_FIRST)));
        assertThatThrownBy(() -> query("limit=9999999999999999999")).hasMessageContaining("from 1 to 200");
        assertThatThrownBy(() -> query("limt=7"))
                .hasMessage("unknown query parameter 'limt'; known here: limit, order");
    }

    @Test
    void shouldEmbedJsonAsItIsWritten() {
        JsonSlice event = JsonSlice.of("[1.10, 1e400]".getBytes(StandardCharsets.UTF_8));

        assertThat(written(new Page(List.of(event, event), Optional.empty(), Optional.empty(), 1)))
                .isEqualTo("{\"events\":[[1.10, 1e400],[1.10, 1e400]],\"next\":\"0000000000000001\"}");
        assertThat(written(new Page(List.of(), Optional.of(event), Optional.of(query("")), 2)))
                .isEqualTo("{\"events\":[],\"last\":[1.10, 1e400],\"limit\":50,\"next\":\"0000000000000002\"}");
    }

    @Test
    void shouldRequireOfRequestsLessThanResponsesHave() {
        ObjectNode request = new Schemas(Schemas.Use.REQUEST, "").object(Everything.class);
        ObjectNode response = new Schemas(Schemas.Use.RESPONSE, "").object(Everything.class);

        assertThat(request.get("required")).map(JsonNode::asText).containsExactly("name");
        assertThat(response.get("required")).map(JsonNode::asText).containsExactly("name", "limit", "new", "inner");
        assertThat(response.at("/properties/offset/type")).map(JsonNode::asText).containsExactly("string", "null");
    }

    private static Everything read(String json) {
        return RecordReader.read(Everything.class, Json.object(json.getBytes(StandardCharsets.UTF_8)), "");
    }

    private static Paging query(String query) {
        RequestHead head = new RequestHead("GET", "/?" + query, true, new Headers(List.of()));
        return RecordReader.parameters(Paging.class, new Request(head, new byte[0]), Map.of());
    }

    private static String written(Object value) {
        return new String(Pieces.joined(RecordWriter.pieces(value)), StandardCharsets.UTF_8);
    }
}
