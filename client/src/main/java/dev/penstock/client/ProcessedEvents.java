package dev.penstock.client;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The rows of one group in the table of {@link ExactlyOnce}, whose key is (group, event id). The client for TypeScript uses the
 * same table. Each method runs in the caller's transaction. Immutable.
 */
record ProcessedEvents(String group) {

    static final String TABLE = "penstock_processed";

    /** A deletion takes this many rows at most, so that its transaction stays short. */
    static final int DELETED_AT_ONCE = 10_000;

    /** Looks first, because {@code if not exists} needs the right to create. Consumers that start together take turns. */
    private static final String CREATE = """
            do $$ begin
              if to_regclass('penstock_processed') is null then
                perform pg_advisory_xact_lock(hashtext('penstock_processed'));
                create table if not exists penstock_processed (
                  group_name text, event_id text, seen_at timestamptz not null default now(), primary key (group_name, event_id));
                create index if not exists penstock_processed_age on penstock_processed (group_name, seen_at);
              end if;
            end $$""";

    static int createTable(Connection connection) throws SQLException {
        return update(connection, CREATE);
    }

    /** Returns false if the id is there. Waits for the outcome of another transaction that has added it. */
    boolean add(Connection connection, String id) throws SQLException {
        String sql = "insert into penstock_processed (group_name, event_id) values (?, ?) on conflict do nothing";
        return update(connection, sql, group, id) == 1;
    }

    boolean contains(Connection connection, String id) throws SQLException {
        String sql = "select 1 from penstock_processed where group_name = ? and event_id = ?";
        return first(connection, sql, group, id).isPresent();
    }

    int renew(Connection connection, List<String> ids) throws SQLException {
        String sql = "update penstock_processed set seen_at = now() where group_name = ? and event_id = any(?)";
        return update(connection, sql, group, connection.createArrayOf("text", ids.toArray()));
    }

    /** Returns the time of the database's clock, as text. */
    static String now(Connection connection) throws SQLException {
        return first(connection, "select now()::text").orElseThrow();
    }

    int deleteOlder(Connection connection, String now, double ageSeconds) throws SQLException {
        String sql = """
                delete from penstock_processed where ctid = any(array(
                  select ctid from penstock_processed where group_name = ? and seen_at < ?::timestamptz - make_interval(secs => ?)
                  limit ? for update skip locked))""";
        return update(connection, sql, group, now, ageSeconds, DELETED_AT_ONCE);
    }

    private static int update(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            return bound(statement, values).executeUpdate();
        }
    }

    private static Optional<String> first(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet rows = bound(statement, values).executeQuery()) {
            return rows.next() ? Optional.of(rows.getString(1)) : Optional.empty();
        }
    }

    private static PreparedStatement bound(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
