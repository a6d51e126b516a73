package dev.penstock.peers.measure;

import dev.penstock.peers.report.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The consumers of one queue, each on its own thread. Between rounds they stay connected, but ask for nothing. */
final class Consumers implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 90;

    private final List<Receiver> receivers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    Consumers(Broker broker, String queue, Work work) throws Exception {
        for (int i = 0; i < work.consumers; i++) {
            receivers.add(broker.consumer(queue, work.batch));
        }
    }

    /** The result completes when all messages have arrived and their acknowledgements are confirmed, or at the first error. */
    Future<Tally> consume(Tally tally, double expectedSeconds) {
        CompletableFuture<Tally> done =
                new CompletableFuture<Tally>().orTimeout(TIMEOUT_SECONDS + (long) expectedSeconds, TimeUnit.SECONDS);
        AtomicInteger running = new AtomicInteger(receivers.size());
        for (Receiver receiver : receivers) {
            threads.execute(() -> {
                try {
                    while (tally.awaitsMore() && !done.isDone()) {
                        receiver.step(tally);
                    }
                    receiver.settle(tally);
                    if (running.decrementAndGet() == 0) {
                        done.complete(tally);
                    }
                } catch (Throwable e) {
                    done.completeExceptionally(e);
                }
            });
        }
        return done.exceptionally(cause -> {
            throw new IllegalStateException("the consumers failed after " + tally + ": " + cause, cause);
        });
    }

    @Override
    public void close() {
        CompletableFuture.allOf(receivers.stream()
                        .map(receiver -> CompletableFuture.runAsync(() -> closeQuietly(receiver), threads))
                        .toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, 5, TimeUnit.SECONDS)
                .join();
        receivers.clear();
        threads.shutdownNow();
    }

    private static void closeQuietly(Receiver receiver) {
        try {
            receiver.close();
        } catch (Exception e) {
            System.err.println("cannot close a consumer: " + e);
        }
    }
}
