package dev.penstock.broker.protocols.sqs.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Pieces;
import dev.penstock.broker.http.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QueryResponseTest {

    private static byte[] translated(String body, boolean json) {
        List<byte[]> received = Json.pieces(out -> out.writeObject(Map.of("Messages", List.of(Map.of("Body", body)))));
        return Pieces.joined(QueryResponse.of("ReceiveMessage", Response.of(200, Response.JSON, received), json)
                .body());
    }

    @Test
    void shouldKeepEachCharacterOfALongBody() {
        String body = "😀&€\"".repeat(100_000);

        assertThat(new String(translated(body, false), StandardCharsets.UTF_8))
                .contains("<Body>" + "😀&amp;€&quot;".repeat(100_000) + "</Body>");
        assertThat(Json.trustedObject(translated(body, true)).findValue("Body").asText())
                .isEqualTo(body);
    }

    @Test
    void shouldNameTheLimitOfXml() {
        assertThatThrownBy(() -> translated("&".repeat(17 << 20), false))
                .isInstanceOf(Pieces.TooLarge.class)
                .hasMessageContaining("81 MiB");
    }
}
