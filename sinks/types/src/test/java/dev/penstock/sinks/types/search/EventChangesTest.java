package dev.penstock.sinks.types.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.search.SearchSettings.Mapping;
import dev.penstock.storage.model.Action;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class EventChangesTest {

    private final Rows rows = new Rows();

    private static List<Change> changes(Mapping mapping, SinkEvent event) {
        return new EventChanges(mapping, Names.ELASTICSEARCH).of(event);
    }

    private static void assertInvalid(Mapping mapping, SinkEvent event, String reason) {
        assertThatThrownBy(() -> changes(mapping, event))
                .isInstanceOf(InvalidEventException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("Secret");
    }

    private static Mapping bodyBy(Function<SinkEvent, byte[]> body) {
        return new Mapping(Optional.empty(), Optional.empty(), Optional.of(body), false);
    }

    @Test
    void shouldCopyNumbersDigitByDigit() {
        String record = "{\"id\":1,\"a\":19.90,\"b\":0.12345678901234567890123,\"c\":" + "9".repeat(2_000) + "}";

        Change.Write write =
                (Change.Write) changes(Mapping.DEFAULT, rows.insert(record)).get(0);

        assertThat(new String(write.document().bytes(), UTF_8)).isEqualTo(record);
    }

    @Test
    void shouldDeleteTheOldDocumentOnlyIfTheKeyHasChanged() {
        String key = "{'tenant':7,'id':'2'}";

        assertThat(changes(Mapping.DEFAULT, rows.add(Action.UPDATE, "docs", key, key, "{'id':1,'note':'old'}")))
                .extracting(change -> change.getClass().getSimpleName() + " "
                        + change.address().id())
                .containsExactly("Write 7_2", "Delete 7_1");
        assertThat(changes(Mapping.DEFAULT, rows.add(Action.UPDATE, "docs", key, key, "{'note':'old'}")))
                .hasSize(1);
    }

    @Test
    void shouldGiveAnExpressionTheOldKeyToFindTheOldDocument() {
        Function<SinkEvent, String> id =
                event -> "docs-" + Documents.parse(event.json()).at("/metadata/key/id");
        Mapping mapping = new Mapping(Optional.empty(), Optional.of(id), Optional.empty(), false);

        assertThat(changes(mapping, rows.move(1, "{'id':2}")))
                .extracting(change -> change.address().id())
                .containsExactly("docs-2", "docs-1");
    }

    @Test
    void shouldRefuseWhatCannotBecomeADocument() {
        SinkEvent row = rows.insert("{'id':1}");
        String deep = "{'id':1,'a':" + "[".repeat(600) + "'Secret'" + "]".repeat(600) + "}";

        assertInvalid(Mapping.DEFAULT, rows.add(Action.INSERT, "docs", "", "{'a':'Secret'}", "{}"), "has no key");
        assertInvalid(Mapping.DEFAULT, rows.add(Action.INSERT, "docs", "{'id':1}", deep, "{}"), "deeper than 500");
        assertInvalid(SearchSinkContract.indexBy(event -> "Secret"), row, "in lower case");
        assertInvalid(bodyBy(SinkEvent::body), Rows.withBody(row, "\"Secret\"".getBytes(UTF_8)), "a JSON object");
    }

    @Test
    void shouldRefuseABodyThatWouldLoseAnUnchangedValueInsideAnotherValue() {
        Function<SinkEvent, byte[]> asText = event -> Documents.bytes(Documents.empty()
                .put("row", Documents.parse(event.json()).path("record").toString()));
        SinkEvent update = rows.update("{'id':1}", "large");

        assertInvalid(bodyBy(asText), Rows.withBody(update, asText.apply(update)), "sources replica-identity");
    }
}
