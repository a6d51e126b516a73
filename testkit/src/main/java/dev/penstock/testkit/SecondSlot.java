package dev.penstock.testkit;

import java.sql.SQLException;
import java.util.List;

/** Tells what the {@link Neighbours} have committed, by Postgres' own plug-in {@code test_decoding}. */
public final class SecondSlot {

    private static final String CHANGES = """
            select coalesce(lower(change[2]) || ' ' || change[1] || ' ' || coalesce(change[3], ''), 'message %2$s ' || message[1])
            from pg_logical_slot_peek_changes('second', null, null) with ordinality,
              regexp_match(data, '^table %1$s\\.(\\w+): (\\w+): (?:id\\[\\w+\\]:(-?\\d+))?') change,
              regexp_match(data, '^message: .* prefix: %2$s, .*content:(\\d+)') message
            where change is not null or message is not null
            order by ordinality
            """.formatted(Neighbours.SCHEMA, Neighbours.PREFIX);

    private final TestPostgres postgres;

    public SecondSlot(TestPostgres postgres) throws SQLException {
        this.postgres = postgres;
        postgres.execute("select pg_create_logical_replication_slot('second', 'test_decoding')");
    }

    /** Returns lines such as {@code insert own0 17} and {@code message heartbeat 18}, in commit order. */
    public List<String> changes() throws SQLException {
        return postgres.query(CHANGES);
    }

    /**
     * Returns such a line for an event.
     *
     * @param subject the name of the table, or the prefix of the message
     * @param record its JSON, in which the first number is the id or the content
     */
    public static String line(String action, String subject, String record) {
        return action + " " + subject + " " + record.replaceFirst("[^-\\d]*([-\\d]*).*", "$1");
    }
}
