package dev.penstock.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.config.SourceSettings;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedTableTest {

    private static final List<TableName> KNOWN = Stream.of(
                    "public.orders",
                    "sales.orders",
                    "sales.leads",
                    "a.log",
                    "b.log",
                    "public.v1.items",
                    "public.sales.leads",
                    "\"my.schema\".Say \"hi\"")
            .map(TableName::parse)
            .toList();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orders              | public.orders
            ' orders '          | public.orders
            "sales"."orders"    | sales.orders
            leads               | sales.leads
            "leads"             | sales.leads
            log                 | a.log b.log
            v1.items            | public.v1.items
            public."v1.items"   | public.v1.items
            sales.leads         | sales.leads
            "sales.leads"       | public.sales.leads
            Say "hi"            | "my.schema".Say "hi"
            public.leads        | ''
            "orders             | ''
            """)
    void shouldFindTheTablesThatANameCanMean(String typed, String meant) {
        assertThat(new TypedTable(typed)
                        .among(KNOWN).stream().map(TableName::text).collect(Collectors.joining(" ")))
                .isEqualTo(meant);
    }

    @Test
    void shouldLetASourceTakeEachNameAsItIsListed() {
        assertThat(KNOWN).allSatisfy(name -> assertThat(name.text()).matches(SourceSettings.TABLE));
    }
}
