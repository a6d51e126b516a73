package dev.penstock.peers.measure;

import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.report.Results;
import dev.penstock.peers.report.Work;
import java.sql.Connection;
import java.sql.PreparedStatement;

/** Measures the way of a backlog from a Postgres table to a webhook. Stateless. */
public final class Webhooks {

    private static final int ROWS_PER_TRANSACTION = 100;

    private Webhooks() {}

    public static void measure(Work work, Broker.Pushing broker, Timing timing, Results results) throws Exception {
        Turns.await(Turns.step(work, 0));
        Postgres postgres = broker.source();
        // A vacuum would fall into the turn of any system.
        postgres.execute("create table " + work.id
                + " (id bigint primary key, body text not null) with (autovacuum_enabled = off)");
        try (Connection connection = postgres.connect();
                Backlogs rounds = new Backlogs(
                        work, broker, broker.push(work), backlog(work.id, postgres, connection), results)) {
            rounds.measure(timing);
        }
    }

    /**
     * The backlog stays in Postgres because its walsender is suspended. That is the same for all systems, and unlike their own
     * pause it neither lets them read ahead nor costs them a new connection.
     */
    private static Supply backlog(String table, Postgres postgres, Connection connection) throws Exception {
        PreparedStatement insert = connection.prepareStatement(
                "insert into " + table + " select left(b, 12)::bigint, b from unnest(?::text[]) b");
        return new Supply() {
            @Override
            public void hold() throws Exception {
                postgres.suspendWalsender();
            }

            @Override
            public void fill(long firstId, int count) throws Exception {
                for (int done = 0; done < count; done += ROWS_PER_TRANSACTION) {
                    if (done == 0 || done + ROWS_PER_TRANSACTION >= count) {
                        // Only the last commit waits for the disk.
                        Postgres.execute(connection, "set synchronous_commit = " + (done == 0 ? "off" : "on"));
                    }
                    insert.setObject(1, Bodies.texts(firstId + done, ROWS_PER_TRANSACTION));
                    insert.executeUpdate();
                }
            }

            @Override
            public void release() throws Exception {
                postgres.resumeWalsender();
            }
        };
    }
}
