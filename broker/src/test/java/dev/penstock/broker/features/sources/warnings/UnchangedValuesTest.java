package dev.penstock.broker.features.sources.warnings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.transforms.ColumnRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warning about messages that cannot say that an update has left a large value unchanged. */
class UnchangedValuesTest {

    private static final List<String> ID = List.of("id");
    private static final List<String> COLUMNS = List.of("id", "note", "doc");
    private static final List<String> LARGE = List.of("note", "doc");
    private static final String ORDERS = new TableName("public", "Orders").text();

    private static final Published PUBLISHED = new Published(
            true,
            Map.of(ORDERS, COLUMNS, "public.full", COLUMNS, "public.small", COLUMNS),
            Map.of(ORDERS, ID, "public.small", ID),
            Map.of(),
            new PublicationFacts(
                    "pub",
                    false,
                    List.of(),
                    Map.of(ORDERS, table(LARGE), "public.full", table(LARGE), "public.small", table(List.of())),
                    Map.of()),
            List.of(),
            false);

    private static PublicationFacts.Table table(List<String> toastable) {
        return new PublicationFacts.Table(ID, List.of(), List.of(), false, "", false, toastable, Map.of());
    }

    private static List<Warning> warnings(String action, String shape) {
        EventFilter filter = new EventFilter(List.of(), List.of(action), "");
        MessageShape chosen = Format.named(shape).map(MessageShape::of).orElseGet(() -> MessageShape.ofBody(shape));
        return FilterWarnings.of(
                new GroupConfig.Builder().filter(filter).build(),
                GroupFilter.compile(filter),
                new Transform(ColumnRules.NONE, chosen, false),
                Map.of(),
                PUBLISHED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            row                              | note, doc
            {data: record}                   | note, doc
            {id: record.id, n: record.note}  | note
            """)
    void shouldNameTheColumnsAndTheCure(String shape, String columns) {
        List<Warning> warnings = warnings("update", shape);

        assertThat(Warning.texts(warnings))
                .singleElement()
                .asString()
                .contains("This can happen to " + ORDERS + " (" + columns + ").")
                .contains("`penstock sources replica-identity --table public.Orders` helps")
                .doesNotContain("ALTER");
        assertThat(Warning.tables(warnings)).containsExactly(ORDERS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            insert | row
            update | native
            update | cloudevents
            update | {id: record.id}
            update | {data: record, unchanged: unchanged}
            update | {all: event}
            update | {n: has(record.note) ? record.note : 'same'}
            """)
    void shouldBeSilentIfNothingIsLeftOutUnnoticed(String action, String shape) {
        assertThat(warnings(action, shape)).isEmpty();
    }
}
