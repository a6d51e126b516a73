package dev.penstock.sinks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SinkEventTest {

    private final SinkEvent update = new TestEvents()
            .add(Action.UPDATE, "docs", "{\"id\":2}", "{\"id\":2,\"n\":null}", "{\"id\":1}", "[\"body\"]");

    @Test
    void shouldGiveTheColumnsOfAnEventWithoutAVersion() {
        assertThat(update.keyColumns()).containsExactly("id");
        assertThat(update.columns())
                .allMatch(column -> column.type().isEmpty())
                .extracting(
                        SinkColumn::name,
                        column -> column.value().written(),
                        column -> column.oldValue().map(JsonSlice::written),
                        SinkColumn::unchanged)
                .containsExactly(
                        tuple("id", "2", Optional.of("1"), false),
                        tuple("n", "null", Optional.empty(), false),
                        tuple("body", "", Optional.empty(), true));
    }

    @Test
    void shouldGiveEachColumnTheTypeOfItsVersion() {
        ColumnType integer = ColumnType.builtIn(23, "int4", "integer", -1);
        ColumnType bigint = ColumnType.builtIn(20, "int8", "bigint", -1);
        TableVersion version = new TableVersion(
                1,
                1,
                new TableName("public", "docs"),
                List.of(
                        new TableColumn(1, "id", integer),
                        new TableColumn(2, "body", ColumnType.TEXT),
                        new TableColumn(3, "n", bigint)),
                List.of("id"));
        SinkEvent typed = new SinkEvent(
                0,
                "",
                Action.UPDATE,
                "public",
                "docs",
                0,
                update.key(),
                update.json(),
                update.body(),
                Optional.of(version));

        assertThat(typed.columns())
                .extracting(column -> column.type().orElseThrow())
                .containsExactly(integer, bigint, ColumnType.TEXT);
    }

    @Test
    void shouldNotGiveACopyAnUnchangedValueThatMayBeNewerThanItsEvent() {
        SinkEvent whole = new TestEvents()
                .add(Action.UPDATE, "docs", "{\"id\":1}", "{\"id\":1,\"body\":\"newer\",\"n\":2}", "{}", "[\"body\"]");

        assertThat(whole.columns())
                .extracting(SinkColumn::name, column -> column.value().written())
                .containsExactly(tuple("id", "1"), tuple("n", "2"), tuple("body", ""));
    }

    @Test
    void shouldNotTakeTheContentOfAMessageForColumns() {
        assertThat(new TestEvents()
                        .add(Action.MESSAGE, "", "", "{\"prefix\":\"p\"}", "{}", "[]")
                        .columns())
                .isEmpty();
    }
}
