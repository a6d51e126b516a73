package dev.penstock.broker.protocols.sequin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiptHandles;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Events in the form of Sequin's messages. */
class SequinMessageTest {

    private static RenderedEvent event(Action action, String recordAndChanges, int epoch) {
        String json =
                "{\"id\":\"01J5BCFR8F8DBJDXAQ5YJPZ6VY\",\"offset\":\"0000000000000000\",\"action\":\"" + action.word()
                        + "\"," + recordAndChanges + ",\"unchanged\":[\"note\"],\"metadata\":{\"stream\":\"main\","
                        + "\"database\":\"shop\",\"schema\":\"public\",\"table\":\"orders\","
                        + "\"key\":{\"tenant\":\"ä\\\"x\\u0001\",\"id\":9223372036854775807},\"commit_lsn\":\"16/B374D848\","
                        + "\"commit_ordinal\":3,\"commit_timestamp\":\"2026-11-21T10:00:00.123456Z\",\"xid\":565}}";
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        return new RenderedEvent(
                0,
                new UUID(0x0191_1111_1111L << 16 | epoch, 0),
                bytes,
                action,
                "public",
                "orders",
                epoch,
                Lsn.parse("16/B374D848"),
                1_790_000_000_123_456L,
                new byte[0],
                bytes,
                List.of(),
                Optional.empty());
    }

    private static String message(RenderedEvent event) {
        List<byte[]> body = new ArrayList<>();
        new SequinMessage("orders", stream -> Optional.of("db.internal"))
                .addTo(
                        body,
                        new DeliveredMessage(
                                "r",
                                new ReceiptHandles.Opened(1, 1, new LeaseRef(event.offset(), 1, 0)),
                                1,
                                1,
                                event,
                                Optional.empty(),
                                KeyOrder.NONE,
                                false,
                                false));
        StringBuilder text = new StringBuilder();
        body.forEach(part -> text.append(new String(part, StandardCharsets.UTF_8)));
        return text.toString();
    }

    @Test
    void shouldWriteTheMessageToTheLetter() {
        String message = message(event(
                Action.UPDATE,
                "\"record\":{\"id\":9223372036854775807,\"total\":1.10,\"text\":\"a \\u20ac }\"},"
                        + "\"changes\":{\"total\":1.20}",
                1));

        String consumer = UUID.nameUUIDFromBytes("penstock:group:orders".getBytes(StandardCharsets.UTF_8))
                .toString();
        String database = UUID.nameUUIDFromBytes("penstock:source:main".getBytes(StandardCharsets.UTF_8))
                .toString();
        assertThat(message)
                .isEqualTo("{\"record\":{\"id\":9223372036854775807,\"total\":1.10,\"text\":\"a \\u20ac }\"},"
                        + "\"changes\":{\"total\":1.20},\"action\":\"update\",\"metadata\":{\"table_schema\":\"public\","
                        + "\"table_name\":\"orders\",\"commit_timestamp\":\"2026-11-21T10:00:00.123456Z\","
                        + "\"commit_lsn\":97500059720,\"commit_idx\":3,\"database_name\":\"shop\","
                        + "\"record_pks\":[\"ä\\\"x\\u0001\",\"9223372036854775807\"],\"idempotency_key\":\""
                        + base64("97500059720:3") + "\",\"transaction_annotations\":null,\"enrichment\":null,"
                        + "\"consumer\":{\"id\":\"" + consumer + "\",\"name\":\"orders\",\"annotations\":{}},"
                        + "\"database\":{\"id\":\"" + database + "\",\"name\":\"main\",\"annotations\":{},"
                        + "\"database\":\"shop\",\"hostname\":\"db.internal\"},"
                        + "\"penstock\":{\"id\":\"01J5BCFR8F8DBJDXAQ5YJPZ6VY\",\"offset\":\"0000000000000000\","
                        + "\"xid\":565,\"unchanged\":[\"note\"],\"delivery_count\":1}}}");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }

    @ParameterizedTest
    @CsvSource({"INSERT,true", "DELETE,true", "TRUNCATE,true", "READ,false", "MESSAGE,false", "GAP,false"})
    void shouldHaveChangesOfUpdatesOnlyAndAKeyThatIsTheEventsAlone(Action action, boolean byPosition)
            throws IOException {
        JsonNode message = new ObjectMapper().readTree(message(event(action, "\"record\":null,\"changes\":{}", 1)));

        assertThat(message.get("action").asText()).isEqualTo(action.word());
        assertThat(message.get("changes").isNull()).isTrue();
        assertThat(message.get("record").isNull()).isTrue();
        assertThat(message.at("/metadata/idempotency_key").asText().equals(base64("97500059720:3")))
                .isEqualTo(byPosition);
    }

    @Test
    void shouldHaveKeysInTheOrderOfTheTablesColumns() throws IOException {
        String row = "\"record\":{\"id\":9223372036854775807,\"total\":1,\"tenant\":\"ä\\\"x\\u0001\"},\"changes\":{}";

        JsonNode message = new ObjectMapper().readTree(message(event(Action.INSERT, row, 1)));

        assertThat(message.at("/metadata/record_pks"))
                .extracting(JsonNode::asText)
                .containsExactly("9223372036854775807", "ä\"x\u0001");
    }

    @Test
    void shouldNotRepeatAnIdempotencyKeyInALaterEpoch() throws IOException {
        // given the same position in a second epoch, as after a database that was created again
        String row = "\"record\":{\"id\":1},\"changes\":{}";
        JsonNode first = new ObjectMapper().readTree(message(event(Action.INSERT, row, 1)));
        JsonNode second = new ObjectMapper().readTree(message(event(Action.INSERT, row, 2)));

        assertThat(first.at("/metadata/idempotency_key")).isNotEqualTo(second.at("/metadata/idempotency_key"));
    }
}
