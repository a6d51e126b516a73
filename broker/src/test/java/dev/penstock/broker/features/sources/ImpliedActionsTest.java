package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.transforms.ColumnRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.EventFilter;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImpliedActionsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'id': record.id}                                  | ``                        | insert update read
            {'id': record.id, 'what': action}                  | ``                        | ``
            {'data': event}                                    | ``                        | ``
            action == 'delete' ? 'gone' : record.id            | ``                        | insert update delete read
            action in ['insert', 'update'] ? record.id : 'gone' | ``                       | insert update delete read
            action == 'insert' ? 'new' : 'changed'             | ``                        | insert update read
            record.id                                          | action == 'delete'        | insert update delete read
            record.content                                     | record.prefix == 'outbox' | insert update read message
            """)
    void shouldTakeOnlyTheActionsThatABodyCanTellFromARow(String body, String where, String actions) {
        Transform transform = new Transform(ColumnRules.NONE, MessageShape.ofBody(body), false);

        EventFilter implied = ImpliedActions.of(new EventFilter(List.of(), List.of(), where), transform);

        assertThat(implied.actions()).containsExactlyInAnyOrder(actions.isEmpty() ? new String[0] : actions.split(" "));
    }
}
