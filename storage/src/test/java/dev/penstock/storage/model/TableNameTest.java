package dev.penstock.storage.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TableNameTest {

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '~',
            delimiter = '|',
            value = {
                "public.orders | public | orders",
                "Sales Dep.Näme | Sales Dep | Näme",
                "public.v1.2 | public | v1.2",
                "public.say \"hi\" | public | say \"hi\"",
                "\"my.schema\".t | my.schema | t",
                "\"my.schema\".\"a.b\" | my.schema | a.b",
                "\"a\"\"b.c\".\"\"\"\" | a\"b.c | \"",
                "public.\"*\" | public | *"
            })
    void shouldReadNamesAsTheyAreOrInDoubleQuotes(String text, String schema, String table) {
        assertThat(TableName.parse(text)).isEqualTo(new TableName(schema, table));
        assertThat(TableName.parseOrPublic(text)).isEqualTo(new TableName(schema, table));
    }

    @Test
    void shouldReadATableWithoutASchemaAsOneOfPublicWhereThatIsAllowed() {
        assertThat(TableName.parseOrPublic("orders")).isEqualTo(new TableName("public", "orders"));
        assertThat(TableName.parseOrPublic("\"a.b\"")).isEqualTo(new TableName("public", "a.b"));
        assertThatThrownBy(() -> TableName.parse("orders")).hasMessageContaining("expected a table as schema.table");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", ".", ".t", "s.", "\"s.t", "\"s\"x.t", "s.\"t", "s.\"t\"x", "\"\".t", "s.\"a\"b\"", "\""})
    void shouldRefuseWhatIsNoName(String text) {
        assertThatThrownBy(() -> TableName.parse(text)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> TableName.parseOrPublic(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldWriteEveryNameSoThatItIsReadAsTheSame() {
        List<String> names =
                List.of("a", ".", "\"", "*", "a.b", "\"a\"", "a\"", "a\".\"b", "..", "\"\"", " ", ".*", "\n");

        for (String schema : names) {
            for (String table : names) {
                TableName name = new TableName(schema, table);
                assertThat(TableName.parse(name.text())).isEqualTo(name);
                assertThat(new TableFilter(List.of(name.exactText())).named()).containsExactly(name);
            }
        }
        assertThat(new TableName("public", "Orders").text()).isEqualTo("public.Orders");
    }

    @Test
    void shouldFindTheTablesOfAFilter() {
        // given
        TableFilter filter = new TableFilter(List.of("public.orders", "\"my.schema\".*", "a.b.c"));

        // then
        assertThat(filter.wants("public", "orders")).isTrue();
        assertThat(filter.wants("public", "items")).isFalse();
        assertThat(filter.wants("my.schema", "any")).isTrue();
        assertThat(filter.wants("my", "schema")).isFalse();
        assertThat(filter.wants("a", "b.c")).isTrue();
        assertThat(filter.wants("a.b", "c")).isTrue();
        assertThat(filter.named()).containsExactly(new TableName("public", "orders"), new TableName("a", "b.c"));
        assertThat(filter.isOpen()).isTrue();
        assertThat(new TableFilter(List.of()).wants("any", "table")).isTrue();
    }
}
