package dev.penstock.broker.features.sources.rowjudge;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The database of one story, with the trigger that records each change. Postgres evaluates the conditions over that record. The application
 * and the source have the same role, which owns the tables and is no superuser. One thread.
 */
final class Database implements AutoCloseable {
    /** The digits of a hash do not compress, and Postgres stores a value of more than about 2 kB out of line. */
    private static final String SCHEMA = """
            create extension citext;
            create schema judge;
            create sequence judge.numbers;
            create function judge.large(prefix text) returns text language sql as $$
                select prefix || string_agg(md5(n || '-' || i), '') from nextval('judge.numbers') n, generate_series(1, 72) i $$;
            create table judge.changes (
                number bigint generated always as identity, xid bigint, root text, partition text, action text,
                before jsonb, after jsonb, is_full boolean);
            create function judge.record() returns trigger language plpgsql as $$
            begin
                insert into judge.changes (xid, root, partition, action, before, after, is_full)
                select txid_current() % 4294967296, tg_argv[0], tg_table_name, lower(tg_op), to_jsonb(old), to_jsonb(new), relreplident = 'f'
                from pg_class where oid = tg_relid;
                return null;
            end $$""";

    /** The user that the context of each transaction names. */
    static final String STAFF = "the-clerk";

    private final TestPostgres postgres;
    private final String name;
    private final Connection connection;

    Database(TestPostgres postgres, String name, Publication publication) throws SQLException {
        this.postgres = postgres;
        this.name = name;
        postgres.execute(
                "create database " + name + " template template0 strategy file_copy owner " + TestCluster.ROLE);
        this.connection = postgres.connect(name);
        execute("set role " + TestCluster.ROLE);
        execute(SCHEMA);
        execute(publication.definition());
    }

    /** TLS would only cost time. */
    String url() {
        return postgres.url(TestCluster.ROLE + ":" + TestCluster.PASSWORD, name) + "?sslmode=disable";
    }

    void create(Table table) throws SQLException {
        commit(table.definition());
        execute(
                "create trigger record after insert or update or delete on %1$s for each row execute function judge.record('%1$s')"
                        .formatted(table.name()));
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** A statement may end with a comment. */
    void commit(List<String> statements) throws SQLException {
        try {
            execute("begin; select pg_logical_emit_message(true, 'penstock:context', '{\"user\":\"" + STAFF + "\"}'); "
                    + String.join("\n; ", statements) + "\n; commit");
        } catch (SQLException e) {
            execute("rollback");
            throw e;
        }
    }

    long lastChange() throws SQLException {
        return Long.parseLong(
                query("select coalesce(max(number), 0) from judge.changes").getFirst());
    }

    List<Change> changes() throws SQLException, IOException {
        return json("select to_jsonb(c) from judge.changes c order by number").stream()
                .map(row -> new Change(
                        row.path("number").asLong(),
                        row.path("xid").asLong(),
                        row.path("root").asText(),
                        row.path("partition").asText(),
                        row.path("action").asText(),
                        orMissing(row.path("before")),
                        orMissing(row.path("after")),
                        row.path("is_full").asBoolean()))
                .toList();
    }

    private static JsonNode orMissing(JsonNode row) {
        return row.isNull() ? Api.JSON.missingNode() : row;
    }

    /** Returns the numbers of the changes for which the condition is true: for the new row, or for the old one of a delete. */
    Set<Long> selected(Table table, Condition condition) throws SQLException {
        return numbers(table, "coalesce(c.after, c.before)", condition);
    }

    /** Returns the numbers of the changes for whose old row the condition is true. */
    Set<Long> selectedBefore(Table table, Condition condition) throws SQLException {
        return numbers(table, "c.before", condition);
    }

    private Set<Long> numbers(Table table, String row, Condition condition) throws SQLException {
        String sql = "select number from judge.changes c, %s r, %s o where root = '%s' and %s is not null and (%s)"
                .formatted(typed(row), typed("c.before"), table.name(), row, condition.sql());
        return query(sql).stream().map(Long::valueOf).collect(Collectors.toSet());
    }

    /** Returns the rows that the table has now, and for which the condition is true. */
    List<JsonNode> rows(Table table, Condition condition) throws SQLException, IOException {
        return json("select j from %s t, to_jsonb(t) j, %s r where %s"
                .formatted(table.name(), typed("j"), condition.sql()));
    }

    List<JsonNode> rows(String table) throws SQLException, IOException {
        return json("select to_jsonb(t) from " + table + " t");
    }

    /** Returns a subquery that gives the members of a JSON row their types and their first names. */
    private static String typed(String row) {
        return Arrays.stream(Column.values())
                .map(column -> "coalesce(%1$s ->> '%2$s', %1$s ->> '%3$s')::%4$s as %2$s"
                        .formatted(row, column.firstName(), column.secondName, column.type))
                .collect(joining(", ", "lateral (select ", ")"));
    }

    private List<JsonNode> json(String sql) throws SQLException, IOException {
        List<JsonNode> rows = new ArrayList<>();
        for (String text : query(sql)) {
            rows.add(Api.JSON.readTree(text));
        }
        return rows;
    }

    private List<String> query(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                values.add(row.getString(1));
            }
        }
        return values;
    }

    /** Drops the slot too, which Postgres refuses for as long as the source reads it. */
    @Override
    public void close() throws SQLException {
        connection.close();
        Api.awaiting("the end of the database " + name)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> postgres.execute("drop database " + name + " with (force)"));
    }
}
