package dev.penstock.broker.features.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.http.Json;
import dev.penstock.expressions.SqlCondition;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.flow.DocumentPages;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.setup.RelatedTables;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableName;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the rows that conditions select for a timer, for a join and in a filter with those of the same condition in Postgres. */
@Tag("slow")
class ConditionsAgainstSqlIT {
    private static final int TABLES = Integer.getInteger("tables", 2);
    private static final List<String> TEXTS = List.of(
            "paid", "PAID", "paid ", "it's", "a\\b", "a\\\\b", "a\\n", "p%", "P_id", "", "\"state\" = $1?", "ä\n");
    private static final List<String> NAMES = List.of(
            "payState",
            "paystate",
            "paidAt",
            "state",
            "State",
            "a b",
            "it's",
            "a\"b",
            "a\\b",
            "größe",
            "Ärger",
            "user",
            "null",
            "in",
            "record",
            "action",
            "a.b",
            "1st",
            "a$1",
            "PAID",
            "x = 'y",
            "a?",
            "metadata",
            "e");

    private record Type(String sql, List<String> values, boolean hasLike) {
        Type(String sql, String... values) {
            this(sql, List.of(values), false);
        }
    }

    private record Column(String name, Type type) {}

    private static final List<Type> TYPES = Stream.concat(
                    Stream.of("text", "varchar(20)", "char(16)", "citext", "citext", "mail")
                            .map(sql -> new Type(sql, TEXTS, true)),
                    Stream.of(
                            new Type("bytea", List.of("ab", "a%", "\\x00"), true),
                            new Type("mood", "OPEN", "PAID", "DONE"),
                            new Type("int", "-1", "0", "10"),
                            new Type("numeric", "1.0", "1", "1e3", ".5", "NaN"),
                            new Type("real", "0.1", "2", "NaN"),
                            new Type("bool", "true", "false"),
                            new Type("date", "2020-01-01", "infinity"),
                            new Type("timestamptz", "2020-01-01 01:00+01", "2020-01-01T00:00:00Z", "2021-01-01Z"),
                            new Type("interval", "1 day", "24 hours", "1 mon"),
                            new Type("uuid", "a".repeat(32), "A".repeat(32), "b".repeat(32)),
                            new Type("jsonb", "{\"a\": 1}", "{\"a\":1.0}", "[]"),
                            new Type("inet", "10.0.0.1", "9.0.0.0/8"),
                            new Type("citext[]", "{a}", "{A}", "{b}"),
                            new Type("ltree", "a.b", "a", "a_b"),
                            new Type("cube", "(1,2)", "(1.0,2)", "(10)"),
                            new Type("isbn", "0-393-04002-X", "978-0-393-04002-9", "2-205-00876-5")))
            .toList();

    private final Random random = new Random(Seed.VALUE);

    @Test
    void shouldSelectWhatPostgresSelects() throws Exception {
        try (TestPostgres postgres = TestPostgres.started().createReader()) {
            postgres.execute("""
                    create schema "My Types"; grant usage on schema "My Types" to public;
                    create extension citext; create extension ltree schema "My Types"; create extension cube; create extension isn;
                    create domain word as citext; create domain mail as word; create type mood as enum ('OPEN', 'PAID', 'DONE');
                    alter database postgres set search_path = public, "My Types";
                    create table whole (id int primary key); insert into whole values (1); create publication penstock for all tables""");
            SourceConfig source = source(postgres);
            for (int i = 0; i < TABLES; i++) {
                List<Column> columns = createTable(postgres);
                try (RelatedTables catalog = new RelatedTables(source)) {
                    for (Column column : columns) {
                        compare(test(column, columns), postgres, source, catalog);
                        compare(condition(columns, 2), postgres, source, catalog);
                    }
                }
            }
        }
    }

    private static SourceConfig source(TestPostgres postgres) {
        return new SourceConfig(
                "main",
                "jdbc:postgresql://localhost:" + postgres.port() + "/postgres",
                TestPostgres.READER,
                () -> TestPostgres.PASSWORD,
                "penstock",
                "penstock",
                List.of(),
                "c1u5ter",
                "n1",
                new SourceConfig.Limits(1 << 20, 512 << 10, 20_000, 10, 8 << 20, 15_000, true),
                false,
                SettingValues.NONE);
    }

    @ParameterizedTest
    @CsvSource({"UTC, false", "Europe/Berlin, true"})
    void shouldRefuseAFilterOrSelectWhatPostgresSelects(String zone, boolean hasLanguage) throws Exception {
        try (TestPostgres postgres = TestPostgres.started().createReader();
                Connection sql = postgres.connect()) {
            TypedRows rows = new TypedRows(postgres, source(postgres), zone, hasLanguage);
            Queries.script(sql, "set timezone = '" + zone + "'");
            List<String> wrong = new ArrayList<>();
            int compared = 0;
            for (TypedRows.Test test : TypedRows.tests()) {
                Optional<List<String>> expected =
                        rows.refusal(test.filter()).isEmpty() ? selected(sql, test.sql()) : Optional.empty();
                compared += expected.isPresent() ? 1 : 0;
                expected.filter(ids -> !ids.equals(rows.selected(test.filter())))
                        .ifPresent(_ -> wrong.add(test.filter()));
            }

            assertThat(wrong).isEmpty();
            assertThat(compared).isGreaterThan(1_000);
            assertThat(TypedRows.ORDINARY)
                    .allSatisfy(filter ->
                            assertThat(rows.refusal(filter)).as(filter).isEmpty());
            assertThat(rows.refusal("record.timestamptz >= '2020-07-01'").orElse(""))
                    .matches(zone.equals("UTC") ? "" : "time_zone .*\\. Write '2020-07-01T00:00\\+02:00'");
        }
    }

    /** Is empty if Postgres has no such comparison. */
    private static Optional<List<String>> selected(Connection sql, String where) {
        try {
            return Optional.of(Queries.script(sql, "select id from t where " + where + " order by id"));
        } catch (SQLException refused) {
            return Optional.empty();
        }
    }

    /** All conditions are within the documented grammar, so none may be refused. */
    private void compare(String where, TestPostgres postgres, SourceConfig source, RelatedTables catalog)
            throws Exception {
        DocumentRequest request = random.nextBoolean()
                ? DocumentRequest.ofTimer(SettingValues.of(
                        TimerSettings.ALL,
                        Map.of("table", "t", "columns", List.of("id"), "due", "due", "where", where)))
                : DocumentRequest.ofDocuments(SettingValues.of(
                        DocumentSettings.ALL,
                        Map.of("root", "whole", "with", List.of("t on id = whole_id (id) where " + where))));
        DocumentDefinition stored = request.stored("d", TreeResolver.resolve(request, catalog::find));
        List<String> selected = new ArrayList<>();
        try (DocumentPages pages = DocumentPages.open(source, stored)) {
            for (ChangeEvent event : pages.after(List.of(), 100).documents()) {
                JsonNode record = Json.trustedObject(event.record());
                selected.addAll((stored.isTimer() ? record : record.path("t")).findValuesAsText("id"));
            }
        }
        assertThat(selected)
                .as("%s with the seed %s", where, Seed.VALUE)
                .isEqualTo(postgres.query("select id from t where " + where + " order by id"));

        DocumentTree.Condition condition = stored.root()
                .all()
                .flatMap(table -> table.where().stream())
                .findFirst()
                .orElseThrow();
        DocumentTree.Condition renamed = condition.renamed(name -> name + " X");
        assertThat(SqlCondition.isTextOf(condition, where)).as(where).isTrue();
        assertThat(SqlCondition.of(
                                SqlCondition.renamed(condition, where, name -> name + " X"),
                                renamed.columns()::contains)
                        .sql())
                .isEqualTo(renamed.sql());
    }

    private List<Column> createTable(TestPostgres postgres) throws SQLException {
        List<String> names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        List<Column> columns = IntStream.range(0, TYPES.size())
                .mapToObj(i -> new Column(names.get(i), TYPES.get(i)))
                .toList();
        postgres.execute(
                "drop table if exists t",
                columns.stream()
                        .map(column -> TableName.quoted(column.name) + " " + column.type.sql)
                        .collect(Collectors.joining(
                                ", ", "create table t (id int primary key, whole_id int, due date, ", ")")),
                IntStream.range(0, 60)
                        .mapToObj(id -> columns.stream()
                                .map(column -> random.nextInt(6) == 0 ? "null" : text(column))
                                .collect(Collectors.joining(", ", "(" + id + ", 1, '2020-01-01', ", ")")))
                        .collect(Collectors.joining(", ", "insert into t values ", "")),
                "grant select on t, whole to public");
        return columns;
    }

    private String condition(List<Column> columns, int depth) {
        return depth == 0
                ? test(any(columns), columns)
                : any(List.of(
                                "%s and %s",
                                "%s OR %s", "not %s or %s", "NOT (%s and %s)", "(%s or %s)", "(%s) is not true and %s"))
                        .formatted(condition(columns, depth - 1), condition(columns, depth - 1));
    }

    private String test(Column column, List<Column> columns) {
        String name = name(column);
        String sign = any(List.of(" = ", " != ", " <> ", " < ", " <= ", " > ", " >= "));
        String not = any(List.of("", " not"));
        return switch (random.nextInt(column.type.hasLike ? 8 : 6)) {
            case 0 -> name + sign + constant(column);
            case 1 -> constant(column) + sign + name;
            case 2 ->
                name
                        + sign
                        + name(any(columns.stream()
                                .filter(other -> other.type.values.equals(column.type.values))
                                .toList()));
            case 3 -> name + not + " in (" + text(column) + ", " + text(column) + ")";
            case 4 -> name + not + " between " + constant(column) + " and " + constant(column);
            case 5 -> column.type.sql.equals("bool") ? name : name + " is" + not + " null";
            default -> name + not + " like " + text(column);
        };
    }

    private String name(Column column) {
        return column.name.matches("(?!user|null|in)[a-zÄ][a-zöß$1]*") && random.nextBoolean()
                ? any(List.of(column.name, column.name.replace('s', 'S')))
                : TableName.quoted(column.name);
    }

    private String constant(Column column) {
        String value = any(column.type.values);
        return value.matches("-?\\d*[.e]?\\d+|true|false") && random.nextBoolean() ? value : Queries.literal(value);
    }

    private String text(Column column) {
        return Queries.literal(any(column.type.values));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
