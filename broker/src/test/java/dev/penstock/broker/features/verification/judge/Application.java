package dev.penstock.broker.features.verification.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

/** Writes to the source all the time, and looks for statements that Penstock's locks hold up. */
final class Application {

    /** Each keeps the number of rows small. They have the form of a {@link Step}. */
    private static final List<String> WRITES = """
            insert into @ (id, shown, v, big) select 20 + #, true, 'job', repeat(md5('#'), 100) where not exists (select from @ where id = 20 + #)
            update @ set v = 'taken' where id = 20 + #; delete from @ where id = 20 + #
            update @ set v = md5(random()::text) where id % 20 = # - 1
            update @ set id = 61 - id where id in (#, 61 - #)""".lines().toList();

    private static final String HELD_UP = """
            select holder.query from pg_locks waiting, pg_stat_activity holder
            where not granted and waitstart < now() - interval '20s' and holder.pid = any (pg_blocking_pids(waiting.pid)) and usename = current_database()""";

    private final AtomicBoolean runs = new AtomicBoolean(true);
    private final FutureTask<Void> task;

    Application(TestPostgres server, String database, long seed) {
        task = new FutureTask<>(() -> {
            try (Connection connection = server.connect(database)) {
                Queries.script(connection, "set lock_timeout = '50ms'");
                for (Random random = new Random(seed); runs.get(); ) {
                    long begunNanos = System.nanoTime();
                    write(connection, Step.draw(WRITES, random));
                    // A fixed rate would leave a busy machine no time for the passes.
                    double pauseSeconds = Math.min(0.5, 0.05 + 20 * (System.nanoTime() - begunNanos) / 1e9);
                    assertThat(Queries.script(connection, "select from pg_sleep(" + pauseSeconds + "); " + HELD_UP))
                            .as("the longest lock")
                            .isEmpty();
                }
            }
            return null;
        });
        new Thread(task).start();
    }

    private static void write(Connection connection, Step step) {
        try {
            Queries.script(connection, step.sql());
        } catch (SQLException refused) {
            assertThat(refused.getSQLState()).as(refused.getMessage()).matches("(23|42|0A|40|55|57014).*");
        }
    }

    void stop() throws InterruptedException, ExecutionException {
        runs.set(false);
        task.get();
    }
}
