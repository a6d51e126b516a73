package dev.penstock.storage.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TablePatternTest {
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '~',
            delimiter = '|',
            value = {
                "*.orders | tenant_1 | orders | true",
                "*.orders | my.schema | orders | true",
                "*.orders | tenant_1 | old_orders | false",
                "*.orders | tenant_1 | Orders | false",
                "tenant_*.orders | tenant_ | orders | true",
                "tenant_*.orders | tenants | orders | false",
                "tenant_*.* | tenant_7 | any | true",
                "public.order_* | public | order_items | true",
                "public.order_* | other | order_items | false",
                "public.*_log_* | public | audit_log_2026 | true",
                "public.a*a | public | a | false",
                "public.a*b*b | public | ab | false",
                "public.a*b*b | public | abb | true",
                "*.* | any | any | true",
                "*.\"a.b\" | s | a.b | true",
                "\"my.schema\".o* | my.schema | orders | true",
                "my.schema.* | my.schema | orders | true",
                "\"*\".orders | tenant_1 | orders | false",
                "\"*\".orders | * | orders | true",
                "public.\"a*\" | public | ab | false",
                "public.\"a*\" | public | a* | true",
                "\"t*\".* | tx | orders | false",
                "public.a+(* | public | a+(b | true"
            })
    void shouldTakeAStarOutsideOfQuotesForAnyCharacters(String text, String schema, String table, boolean wanted) {
        assertThat(new TableFilter(List.of(text)).wants(schema, table)).isEqualTo(wanted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "*.", ".*", "\"a\"*.t", "s.\"a\"*"})
    void shouldRefuseWhatIsNoPattern(String text) {
        assertThatThrownBy(() -> TablePattern.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldFindKeyColumnsByNameAndThenByTheMostSpecificPattern() {
        Map<String, List<String>> columns = Map.of(
                key("*.orders"),
                List.of("any"),
                key("tenant_*.orders"),
                List.of("tenant"),
                key("tenant_1.orders"),
                List.of("one"));

        assertThat(KeyColumns.of(columns, new TableName("tenant_1", "orders"))).contains(List.of("one"));
        assertThat(KeyColumns.of(columns, new TableName("tenant_2", "orders"))).contains(List.of("tenant"));
        assertThat(KeyColumns.of(columns, new TableName("public", "orders"))).contains(List.of("any"));
        assertThat(KeyColumns.of(columns, new TableName("public", "items"))).isEmpty();
    }

    /** These texts are stored, so they never change. */
    @Test
    void shouldKeepTheMeaningOfStoredKeys() {
        assertThat(key("tenant_*.orders")).isEqualTo(".tenant_*.orders");
        assertThat(key("\"tenant_*\".orders")).isEqualTo("tenant_*.orders");

        Map<String, List<String>> ofRelease = Map.of("tenant_*.orders", List.of("customer"));
        assertThat(KeyColumns.of(ofRelease, new TableName("tenant_1", "orders")))
                .isEmpty();
        assertThat(KeyColumns.of(ofRelease, new TableName("tenant_*", "orders")))
                .isPresent();
    }

    private static String key(String text) {
        return KeyColumns.key(TablePattern.parse(text));
    }
}
