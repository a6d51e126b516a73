package dev.penstock.peers.systems;

import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.process.Postgres;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.List;

/** One round trip and one commit delete the last batch and lease the next, as one request does in Penstock and Kafka. */
final class PostgresReceiver implements Receiver {
    private final Connection connection;
    private final PreparedStatement next;
    private final int batch;
    private final List<Long> done = new ArrayList<>();

    PostgresReceiver(Connection connection, String table, int batch) throws Exception {
        this.connection = connection;
        this.batch = batch;
        // The statistics of a queue are always stale.
        Postgres.execute(
                connection,
                "set enable_seqscan = off; set enable_bitmapscan = off; set enable_sort = off; set jit = off");
        next = connection.prepareStatement("""
                delete from %1$s where id = any(?::bigint[]);
                update %1$s set vt = clock_timestamp() + interval '30 s', read_ct = read_ct + 1
                where id = any(array(select id from %1$s where vt <= now() order by id limit ? for update skip locked))
                returning id, body""".formatted(table));
    }

    @Override
    public void step(Listener listener) throws Exception {
        exchange(listener, batch);
        if (done.isEmpty()) {
            Thread.sleep(WAIT_MILLIS);
        }
    }

    @Override
    public void settle(Listener listener) throws Exception {
        exchange(listener, 0);
    }

    private void exchange(Listener listener, int limit) throws Exception {
        next.setObject(1, done.stream().mapToLong(Long::longValue).toArray());
        next.setInt(2, limit);
        next.execute();
        next.getMoreResults();
        try (ResultSet rows = next.getResultSet()) {
            if (!done.isEmpty()) {
                listener.confirmed();
                done.clear();
            }
            while (rows.next()) {
                done.add(rows.getLong(1));
                listener.received(Bodies.id(rows.getString(2)));
            }
        }
    }

    @Override
    public void close() throws Exception {
        connection.close();
    }
}
