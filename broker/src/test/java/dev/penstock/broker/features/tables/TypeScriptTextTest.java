package dev.penstock.broker.features.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.postgres.inspection.ColumnFinder.Column;
import dev.penstock.replicator.render.JsonForm;
import dev.penstock.replicator.render.JsonForm.Scalar;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TypeScriptTextTest {

    @Test
    void shouldWriteEachFormAndQuoteOddNames() {
        JsonForm place = new JsonForm.ObjectOf(List.of(
                new JsonForm.Member("x", Scalar.NUMBER),
                new JsonForm.Member("label", new JsonForm.ListOf(Scalar.TEXT))));
        List<Column> columns = List.of(
                new Column("id", false, Scalar.NUMBER_OR_TEXT),
                new Column("it's\n", true, Scalar.BOOLEAN),
                new Column("doc", true, Scalar.ANY),
                new Column("place", true, place));

        assertThat(TypeScriptText.of(Map.of("\"my.schema\".t", columns))).isEqualTo("""
                export interface Tables {
                    '"my.schema".t': {
                        id: number | string;
                        'it\\'s\\u000a': boolean | null;
                        doc: unknown;
                        place: {x: number | null; label: (string | null)[] | null} | null;
                    };
                }
                """);
    }
}
