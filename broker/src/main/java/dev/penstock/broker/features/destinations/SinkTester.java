package dev.penstock.broker.features.destinations;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.DurationText;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.Inspector;
import dev.penstock.storage.model.Failure;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests destinations. A sink that blocks gets a thread, which ends with the test. Thread-safe, never blocks. */
public final class SinkTester {

    private static final Logger LOG = LoggerFactory.getLogger(SinkTester.class);

    /** The test of a sink that blocks or is not saved takes at most this long, whatever its timeout is. */
    public static final long MAX_MILLIS = 60_000;

    /** An inspection outlasts its request, but must not keep a thread for ever. */
    private static final long MAX_INSPECTION_MILLIS = 15 * 60_000;

    /** A test that ignores its interrupt keeps its thread, so their number is limited. */
    static final int MAX_TESTS = 16;

    /** The result of a test, with the address of the destination. */
    public record Tested(String address, Outcome outcome, long millis, List<String> warnings, List<Hazard> hazards) {}

    /** What a sink reports beside its outcome. A test that is late may still add to it. */
    private record Findings(List<String> warnings, List<Hazard> hazards) {
        void addFrom(Sink sink) {
            warnings.addAll(sink.warnings());
            hazards.addAll(Inspector.hazardsOf(sink));
        }
    }

    private final Semaphore room = new Semaphore(MAX_TESTS);

    private interface Trial {
        CompletableFuture<Outcome> run(Sink sink) throws Exception;
    }

    /** @param maxMillis the limit for a sink that does not block, which keeps its own timeout by itself */
    CompletableFuture<Tested> test(Destination destination, List<SinkEvent> samples, long maxMillis) {
        long limitMillis = destination.limits().blocks()
                ? Math.min(MAX_MILLIS, destination.limits().timeoutMillis())
                : maxMillis;
        return run(destination, sink -> sink.check(samples), limitMillis);
    }

    /** Tests all that the samples name, also if that takes minutes, while each call to the destination has the sink's timeout. */
    CompletableFuture<Tested> inspect(Destination destination, List<SinkEvent> samples) {
        return run(destination, sink -> Inspector.inspect(sink, samples), MAX_INSPECTION_MILLIS);
    }

    private CompletableFuture<Tested> run(Destination destination, Trial trial, long limitMillis) {
        long began = System.nanoTime();
        Findings found = new Findings(new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
        CompletableFuture<Outcome> checked = destination.limits().blocks()
                ? onThread(destination, trial, found, limitMillis)
                : check(destination, trial, found)
                        .completeOnTimeout(late(limitMillis), limitMillis, TimeUnit.MILLISECONDS);
        return checked.thenApply(outcome -> new Tested(
                destination.address(),
                outcome,
                (System.nanoTime() - began) / 1_000_000,
                List.copyOf(found.warnings),
                List.copyOf(found.hazards)));
    }

    private static Outcome late(long limitMillis) {
        return Outcome.unavailable("the destination did not respond within " + DurationText.ofMillis(limitMillis))
                .timedOut();
    }

    private static CompletableFuture<Outcome> check(Destination destination, Trial trial, Findings found) {
        Sink sink = destination.sinks().get();
        try {
            return trial.run(sink)
                    .exceptionally(failure -> Outcome.unavailable(String.valueOf(failure.getCause())))
                    .whenComplete((outcome, failure) -> {
                        found.addFrom(sink);
                        close(sink);
                    });
        } catch (Exception e) {
            close(sink);
            return e instanceof Refused
                    ? CompletableFuture.failedFuture(e)
                    : CompletableFuture.completedFuture(Outcome.unavailable(e.toString()));
        }
    }

    private CompletableFuture<Outcome> onThread(
            Destination destination, Trial trial, Findings found, long limitMillis) {
        if (!room.tryAcquire()) {
            return CompletableFuture.failedFuture(new Refused(
                    ErrorCode.OVERLOADED, MAX_TESTS + " tests of sinks are waiting for their destinations; try again"));
        }
        Outcome late = late(limitMillis);
        CompletableFuture<Outcome> checked = new CompletableFuture<>();
        Thread thread = new Thread(() -> checkAndWait(destination, trial, found, checked), "penstock-sink-test");
        thread.setDaemon(true);
        thread.start();
        return checked.completeOnTimeout(late, limitMillis, TimeUnit.MILLISECONDS)
                .whenComplete((outcome, failure) -> {
                    if (late.equals(outcome)) {
                        thread.interrupt();
                    }
                });
    }

    private void checkAndWait(
            Destination destination, Trial trial, Findings found, CompletableFuture<Outcome> checked) {
        try {
            Sink sink = destination.sinks().get();
            try {
                Outcome outcome = trial.run(sink).get();
                found.addFrom(sink);
                checked.complete(outcome);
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
            LOG.warn("Cannot close a sink after its test: {}", Failure.thrown(e));
        }
    }
}
