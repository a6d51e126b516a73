package dev.penstock.peers.systems;

import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.measure.Supply;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Testbed;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/** A table as a queue, in the manner of pgmq. Its one server syncs each commit, but has no replica. */
final class PostgresQueue implements Broker {
    private final Postgres postgres;

    PostgresQueue(Testbed testbed) throws IOException, SQLException {
        postgres = new Postgres(testbed, "replica", false);
    }

    @Override
    public String description() throws SQLException {
        return postgres.version() + " with SKIP LOCKED; fsync, but no replica";
    }

    @Override
    public List<ProcessHandle> servers() throws SQLException {
        return List.of(postgres.postmaster());
    }

    @Override
    public Supply createQueue(String name, int batch) throws SQLException {
        // Without pgmq's index on vt, and with room in each page, a lease is a heap-only update.
        postgres.execute("create table " + name + " (id bigint primary key, read_ct int not null default 0,"
                + " vt timestamptz not null default now(), body text not null) with (fillfactor = 50)");
        PreparedStatement insert = postgres.connect()
                .prepareStatement(
                        "insert into " + name + " (id, body) select left(b, 12)::bigint, b from unnest(?::text[]) b");
        return (firstId, count) -> {
            if (postgres.value("select 1 from " + name + " limit 1").isEmpty()) {
                postgres.execute("vacuum " + name); // between rounds, as autovacuum would in time
            }
            insert.setObject(1, Bodies.texts(firstId, count));
            insert.executeUpdate();
        };
    }

    @Override
    public Receiver receiver(String name, int batch) throws Exception {
        return new PostgresReceiver(postgres.connect(), name, batch);
    }

    @Override
    public long unacknowledged(String name) throws SQLException {
        return Long.parseLong(postgres.value("select count(*) from " + name).orElseThrow());
    }
}
