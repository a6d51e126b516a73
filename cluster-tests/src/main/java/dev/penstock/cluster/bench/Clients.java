package dev.penstock.cluster.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs the same work on several threads, each of which keeps a connection. */
final class Clients {
    private Clients() {}

    /** Returns how many messages it has handled. */
    interface Work {
        long run() throws IOException;
    }

    record Done(long messages, long nanos) {
        double perSecond() {
            return messages * 1e9 / nanos;
        }
    }

    static Done run(int clients, Work work) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(clients);
        try {
            long begin = System.nanoTime();
            List<Future<Long>> running = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                running.add(threads.submit(work::run));
            }
            long messages = 0;
            for (Future<Long> each : running) {
                messages += each.get();
            }
            return new Done(messages, System.nanoTime() - begin);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a client failed: " + e.getCause(), e);
        } finally {
            threads.shutdownNow();
        }
    }
}
