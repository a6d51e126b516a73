package dev.penstock.peers.measure;

import dev.penstock.peers.process.Postgres;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Commits the {@link Workload}, in whole periods. It stands for the application, and has no distance. Confined to one thread. */
final class Writers {
    static final String TABLE = "orders";
    static final String THREAD = "writer";

    // A vacuum would fall into the turn of any system, and a plan from the empty table would scan it.
    private static final String SCHEMA = """
            create table orders (id bigint primary key, body text not null) with (autovacuum_enabled = off);
            alter role postgres set enable_seqscan = off;
            create procedure write(keys int[], bodies text[], commits boolean[]) language plpgsql as $$
            declare
                i int := 0;
                content text;
            begin
                foreach content in array bodies loop
                    i := i + 1;
                    if keys[i] = left(content, 12)::int then
                        insert into orders values (keys[i], content);
                    else
                        update orders set body = content where id = keys[i];
                    end if;
                    if commits[i] then
                        commit;
                    end if;
                end loop;
            end $$
            """;

    private final List<PreparedStatement> calls = new ArrayList<>();
    private final ExecutorService threads =
            Executors.newFixedThreadPool(Workload.WRITERS, task -> new Thread(task, THREAD));
    private int nextTransaction;

    Writers(Postgres postgres) throws SQLException {
        postgres.execute(SCHEMA);
        for (int i = 0; i < Workload.WRITERS; i++) {
            calls.add(postgres.connect().prepareStatement("call write(?, ?, ?)"));
        }
    }

    int written() {
        return Workload.firstChange(nextTransaction);
    }

    /** Writes at full speed until it has the count or the time is over. Only the last period waits for the disk. */
    void fill(int count, int maxSeconds) throws SQLException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(maxSeconds);
        Connection connection = calls.get(0).getConnection();
        Postgres.execute(connection, "set synchronous_commit = off");
        for (int left = count; left > Workload.PERIOD && System.nanoTime() < endNanos; left -= Workload.PERIOD) {
            writePeriod();
        }
        Postgres.execute(connection, "set synchronous_commit = on");
        writePeriod();
    }

    /**
     * Writes a period at a time at a steady rate, and returns the time at which each change was due. Only the last transaction of each waits
     * for the disk, so this takes far less of the machine than {@link #pace}.
     */
    long[] stream(int count, int rowsPerSecond) throws SQLException {
        Connection connection = calls.get(0).getConnection();
        Postgres.execute(connection, "set synchronous_commit = off");
        long startNanos = System.nanoTime();
        long[] dueNanos = new long[count];
        for (int first = 0; first < count; first += Workload.PERIOD) {
            long due = startNanos + first * 1_000_000_000L / rowsPerSecond;
            Arrays.fill(dueNanos, first, first + Workload.PERIOD, due);
            LockSupport.parkNanos(due - System.nanoTime());
            int from = nextTransaction;
            nextTransaction += Workload.PERIOD / Workload.MEAN_ROWS;
            write(calls.get(0), from, nextTransaction - 1);
            write(calls.get(1), nextTransaction - 1, nextTransaction);
        }
        Postgres.execute(connection, "set synchronous_commit = on");
        return dueNanos;
    }

    private void writePeriod() throws SQLException {
        int from = nextTransaction;
        nextTransaction += Workload.PERIOD / Workload.MEAN_ROWS;
        write(calls.get(0), from, nextTransaction);
    }

    /** Commits at random times, as independent users do, and returns the time at which each change was sent. */
    long[] pace(int count, int rowsPerSecond) throws InterruptedException, ExecutionException {
        int from = nextTransaction;
        int first = written();
        long startNanos = System.nanoTime();
        long[] dueNanos = new SplittableRandom(count)
                .longs(count / Workload.MEAN_ROWS, 0, count * 1_000_000_000L / rowsPerSecond)
                .sorted()
                .toArray();
        long[] sentNanos = new long[count];
        List<Callable<Integer>> writers = IntStream.range(0, Workload.WRITERS)
                .<Callable<Integer>>mapToObj(writer -> () -> {
                    for (int i = writer; i < dueNanos.length; i += Workload.WRITERS) {
                        LockSupport.parkNanos(startNanos + dueNanos[i] - System.nanoTime());
                        int end = Workload.firstChange(from + i + 1) - first;
                        Arrays.fill(sentNanos, Workload.firstChange(from + i) - first, end, System.nanoTime());
                        write(calls.get(writer), from + i, from + i + 1);
                    }
                    return writer;
                })
                .toList();
        for (Future<Integer> writer : threads.invokeAll(writers)) {
            writer.get();
        }
        nextTransaction += dueNanos.length;
        return sentNanos;
    }

    private static void write(PreparedStatement call, int fromTransaction, int toTransaction) throws SQLException {
        int first = Workload.firstChange(fromTransaction);
        int end = Workload.firstChange(toTransaction);
        // The end of the call commits the last transaction.
        boolean[] commits = new boolean[end - first];
        for (int next = fromTransaction + 1; next < toTransaction; next++) {
            commits[Workload.firstChange(next) - first - 1] = true;
        }
        call.setObject(1, IntStream.range(first, end).map(Workload::key).toArray());
        call.setObject(2, Bodies.texts(first, end - first));
        call.setObject(3, commits);
        call.execute();
    }
}
