package dev.penstock.broker.features.verification;

import dev.penstock.broker.base.net.Ignored;
import dev.penstock.broker.base.ports.DaemonThreads;
import dev.penstock.broker.base.ports.LeaderView;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.ports.RepeatedTask;
import dev.penstock.broker.engine.settings.VerificationField;
import dev.penstock.broker.engine.settings.VerificationField.Request;
import dev.penstock.broker.engine.settings.VerificationField.Result;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.broker.features.verification.compare.Comparison;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the stored verifications while this node leads, each on a thread of its own, and starts those that are due. Thread-safe. */
public final class Verifier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Verifier.class);

    /** Each may hold several copies of a row of 16 MiB. */
    private static final int MAX_RUNNING = 2;

    private static final long LOOK_MILLIS = 1_000;

    private record Run(Request request, long term, Comparison comparison, CompletableFuture<Result> result) {}

    private final Verifications verifications;
    private final LeaderView leader;
    private final ScheduledExecutorService looks =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("penstock-verifier"));
    private final DaemonThreads threads = new DaemonThreads("penstock-verify");

    /** By the id of the sink's group. */
    private final Map<Integer, Run> running = new ConcurrentHashMap<>();

    private final Map<Integer, Run> ended = new ConcurrentHashMap<>();

    public Verifier(Verifications verifications, LeaderView leader) {
        this.verifications = verifications;
        this.leader = leader;
    }

    public Verifications verifications() {
        return verifications;
    }

    public void start() {
        Future<?> unused = looks.scheduleWithFixedDelay(
                () -> RepeatedTask.run(this::look), LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Looks at the stored verifications at once. */
    public void wake() {
        try {
            looks.execute(() -> RepeatedTask.run(this::look));
        } catch (RejectedExecutionException closed) {
            LOG.debug("The node stops, so no verification begins");
        }
    }

    /** Returns what this node knows of a verification that runs, or that has ended last. */
    public Optional<Comparison> comparison(StoredSink sink, Request request) {
        return Stream.of(running, ended)
                .map(runs -> runs.get(sink.group().id()))
                .filter(Objects::nonNull)
                .filter(run -> run.request.equals(request))
                .findFirst()
                .map(Run::comparison);
    }

    private void look() {
        LeaderView.Leadership now = leader.leadership();
        Map<Integer, StoredSink> sinks = new TreeMap<>();
        try {
            if (now.leads()) {
                verifications
                        .ports()
                        .stored()
                        .all()
                        .forEach(sink -> sinks.put(sink.group().id(), sink));
            }
            ended.keySet().retainAll(sinks.keySet());
            running.forEach((id, run) ->
                    tend(id, run, Optional.ofNullable(sinks.get(id)).filter(sink -> now.term() == run.term)));
            sinks.values().stream()
                    .filter(verifications::isDue)
                    .forEach(sink -> Ignored.outcome(verifications.startDue(sink)));
            sinks.values().stream()
                    .filter(sink -> requestOf(sink).isPresent()
                            && !running.containsKey(sink.group().id()))
                    .sorted(Comparator.comparingLong(
                            sink -> requestOf(sink).orElseThrow().wallMillis()))
                    .limit(MAX_RUNNING - running.size())
                    .forEach(sink -> begin(sink, now.term()));
        } catch (Refused e) {
            LOG.debug("The verifications are looked at again, because of {}", e.code());
        }
    }

    /** A result is proposed at each look until the state has it. */
    private void tend(int id, Run run, Optional<StoredSink> sink) {
        if (!sink.flatMap(Verifier::requestOf).equals(Optional.of(run.request))
                || run.result.isCompletedExceptionally()) {
            run.comparison.stop();
            if (run.result.isDone()) {
                running.remove(id);
            }
        } else if (run.result.isDone()) {
            ended.put(id, run);
            Ignored.outcome(verifications.end(run.comparison.compared(), run.result.join()));
        }
    }

    private void begin(StoredSink sink, long term) {
        Request request = requestOf(sink).orElseThrow();
        Comparison comparison = new Comparison(verifications.ports(), sink, request, term);
        CompletableFuture<Result> result = CompletableFuture.supplyAsync(
                comparison::run, work -> threads.newThread(work).start());
        running.put(sink.group().id(), new Run(request, term, comparison, result));
        Ignored.outcome(result.thenAccept(done -> {
            LOG.info(
                    "Verification {} of sink {} has ended as {}, with {}",
                    request.number(),
                    sink.name(),
                    done.verdict(),
                    done.counts());
            wake();
        }));
    }

    private static Optional<Request> requestOf(StoredSink sink) {
        return VerificationField.of(sink.group().config()).running();
    }

    @Override
    public void close() {
        looks.shutdownNow();
        running.values().forEach(run -> run.comparison.stop());
    }
}
