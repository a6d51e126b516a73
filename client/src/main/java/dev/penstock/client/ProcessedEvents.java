package dev.penstock.client;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The rows of one group in the table of {@link ExactlyOnce}, whose key is (group, event id). The client for TypeScript uses the
 * same table. A replay to the present also keeps its {@link RowMarks} there, in place of ids. Each method runs in the caller's transaction. Immutable.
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

    /** Returns whether one of these marks has a later time than the work of the event. */
    boolean isUndone(Connection connection, String id, String prefix, List<String> marks) throws SQLException {
        String sql = """
                select 1 from penstock_processed done join penstock_processed mark using (group_name)
                where group_name = ? and done.event_id = ? and mark.seen_at > done.seen_at
                  and mark.event_id = any(array(select ? || md5(name) from unnest(?::text[]) name))""";
        return first(connection, sql, group, id, prefix, texts(connection, marks))
                .isPresent();
    }

    /** Stores the time at which the work has ended, because work that began meanwhile may have been overwritten. */
    void finish(Connection connection, String id) throws SQLException {
        String sql = "update penstock_processed set seen_at = clock_timestamp() where group_name = ? and event_id = ?";
        update(connection, sql, group, id);
    }

    /** Raises these marks to the time of the event's work. It locks them in one order, so that handlers cannot deadlock. */
    void mark(Connection connection, String id, String prefix, List<String> marks) throws SQLException {
        String sql = """
                insert into penstock_processed as mark (group_name, event_id, seen_at)
                select distinct group_name, ? || md5(name), seen_at from penstock_processed, unnest(?::text[]) name
                where group_name = ? and event_id = ? order by 2
                on conflict (group_name, event_id) do update set seen_at = greatest(mark.seen_at, excluded.seen_at)""";
        update(connection, sql, prefix, texts(connection, marks), group, id);
    }

    /** Renews only the ids that are about to be deleted, because the times of the others tell in which order the work was done. */
    int renew(Connection connection, List<String> ids, double keepSeconds) throws SQLException {
        String sql = """
                update penstock_processed set seen_at = now()
                where group_name = ? and event_id = any(?) and seen_at < now() - make_interval(secs => ?)""";
        return update(connection, sql, group, texts(connection, ids), keepSeconds);
    }

    private static Array texts(Connection connection, List<String> values) throws SQLException {
        return connection.createArrayOf("text", values.toArray());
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
