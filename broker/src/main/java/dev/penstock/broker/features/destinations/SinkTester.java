package dev.penstock.broker.features.destinations;

import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.text.DurationText;
import dev.penstock.broker.features.destinations.types.Destination;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.model.ForeignText;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests destinations, each on a thread that ends with the test. Thread-safe, never blocks. */
public final class SinkTester {

    private static final Logger LOG = LoggerFactory.getLogger(SinkTester.class);

    /** A test takes at most this long, whatever the timeout of the sink is. */
    public static final long MAX_MILLIS = 60_000;

    /** A test that ignores its interrupt keeps its thread, so their number is limited. */
    static final int MAX_TESTS = 16;

    /** The result of a test, with the address of the destination. */
    public record Tested(String address, Outcome outcome, long millis) {}

    private final Semaphore room = new Semaphore(MAX_TESTS);

    CompletableFuture<Tested> test(Destination destination, List<SinkEvent> samples) {
        if (!room.tryAcquire()) {
            return CompletableFuture.failedFuture(new Refused(
                    ErrorCode.OVERLOADED, MAX_TESTS + " tests of sinks are waiting for their destinations; try again"));
        }
        long began = System.nanoTime();
        long limitMillis = Math.min(MAX_MILLIS, destination.limits().timeoutMillis());
        Outcome late =
                Outcome.unavailable("the destination did not respond within " + DurationText.ofMillis(limitMillis));
        CompletableFuture<Outcome> checked = new CompletableFuture<>();
        Thread thread = new Thread(() -> check(destination, samples, checked), "penstock-sink-test");
        thread.setDaemon(true);
        thread.start();
        return checked.completeOnTimeout(late, limitMillis, TimeUnit.MILLISECONDS)
                .thenApply(outcome -> {
                    if (outcome.equals(late)) {
                        thread.interrupt();
                    }
                    return new Tested(destination.address(), outcome, (System.nanoTime() - began) / 1_000_000);
                });
    }

    private void check(Destination destination, List<SinkEvent> samples, CompletableFuture<Outcome> checked) {
        try {
            Sink sink = destination.sinks().get();
            try {
                checked.complete(sink.check(samples).get());
            } catch (ExecutionException e) {
                checked.complete(Outcome.unavailable(String.valueOf(e.getCause())));
            } finally {
                close(sink);
            }
        } catch (Exception e) {
            checked.complete(Outcome.unavailable(e.toString()));
        } finally {
            room.release();
        }
    }

    private static void close(Sink sink) {
        try {
            sink.close();
        } catch (Exception e) {
            LOG.warn("Cannot close a sink after its test: {}", ForeignText.knownWords(e.toString()));
        }
    }
}
