package dev.penstock.expressions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.storage.model.DocumentTree;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlConditionTest {
    private static final Predicate<String> IS_COLUMN = Set.of("kind", "Kind", "payState", "user")::contains;

    /** The second column has what the releases store. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            payState != 'PAID'    | ("payState" != E'PAID')   | payState | false
            kind = "post"         | ("kind" = E'post')        | kind     | false
            record.kind == "user" | ("kind" = E'user')        | kind     | false
            kind = 'it\\'s'       | ("kind" = E'it''s')       | kind     | false
            kind != null          | ("kind" is not null)      | kind     | false
            user = 'a'            | ("user" = E'a')           | user     | false
            "payState" != 'PAID'  | (E'PAID' != E'payState')  |          | true
            "payState" == 'PAID'  | (E'PAID' = E'payState')   |          | true
            kind != "payState"    | ("kind" != E'payState')   | kind     | true
            Kind = 'a'            | ("Kind" = E'a')           | Kind     | true
            kind = 'a\\x41'       | ("kind" = E'aA')          | kind     | true
            """)
    void shouldOpenStoredConditionsAndKnowTheMisreadOnes(String text, String sql, String column, boolean isMisread) {
        DocumentTree.Condition stored =
                new DocumentTree.Condition(sql, Stream.ofNullable(column).toList());

        assertThat(SqlCondition.of(text)).isNotNull();
        assertThat(SqlCondition.isTextOf(stored, text)).isTrue();
        assertThat(SqlCondition.isMisread(stored, text, IS_COLUMN, name -> name))
                .isEqualTo(isMisread);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kind = current_user                     | no function such as current_user
            kind > null                             | null
            kind in ('a', null)                     | expected
            'PAID' == "payState"                    | a column in each test
            record.kind = 'a' and "user" like 'a%'  | a column in each test
            kind in ("user")                        | in a list
            lower(kind) = 'a'                       | expected only columns
            kind > now()                            | expected only columns
            """)
    void shouldRefuseWhatWouldSelectOtherRowsThanInSql(String text, String reason) {
        assertThatThrownBy(() -> SqlCondition.of(text, IS_COLUMN)).hasMessageContaining(reason);
    }

    /** The second column has what 0.5.0 stores. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kind = null    | ("kind" is null)     | 'is null'
            kind != null   | ("kind" is not null) | 'is not null'
            kind <> NULL   | ("kind" is not null) | 'is not null'
            (null) = kind  | ("kind" is null)     | 'is null'
            user = 'a'     | ("user" = E'a')      | Write "user"
            """)
    void shouldWarnOfWhatPostgresReadsDifferently(String text, String sql, String advice) {
        assertThat(SqlCondition.of(text, IS_COLUMN).sql()).isEqualTo(sql);
        assertThat(SqlCondition.warnings(text)).singleElement().asString().contains(advice);
    }

    @Test
    void shouldNotWarnOfPlainSqlOrOfAFilter() {
        assertThat(SqlCondition.warnings("kind is not null and \"user\" is null or kind = '= null'"))
                .isEmpty();
        assertThat(SqlCondition.warnings("record.kind == null")).isEmpty();
    }

    @Test
    void shouldTakeAMistypedNameForAColumn() {
        assertThat(SqlCondition.of("\"paystate\" != 'PAID'", IS_COLUMN).columns())
                .containsExactly("paystate");
    }
}
