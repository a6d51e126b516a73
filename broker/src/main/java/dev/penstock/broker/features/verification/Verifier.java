package dev.penstock.broker.features.verification;

import dev.penstock.broker.base.net.Ignored;
import dev.penstock.broker.base.ports.DaemonThreads;
import dev.penstock.broker.base.ports.LeaderView;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.ports.RepeatedTask;
import dev.penstock.broker.engine.settings.VerificationField.Request;
import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.broker.features.verification.compare.Comparison;
import dev.penstock.broker.features.verification.compare.Conclusion;
import dev.penstock.broker.features.verification.compare.Findings;
import java.util.Comparator;
import java.util.HashMap;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the verifications and reconciliations while this node leads, each on a thread of its own, and starts those that are due. Thread-safe. */
public final class Verifier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Verifier.class);

    /** Each may hold several copies of a row of 16 MiB. */
    private static final int MAX_RUNNING = 2;

    private static final long LOOK_MILLIS = 1_000;

    private record Run(Request request, long term, Comparison comparison, CompletableFuture<Conclusion> result) {}

    private final Verifications verifications;
    private final LeaderView leader;
    private final RewindWatch rewinds;
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final ScheduledExecutorService looks =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("penstock-verifier"));
    private final DaemonThreads threads = new DaemonThreads("penstock-verify");

    /** By the id of the sink's group. */
    private final Map<Integer, Run> running = new ConcurrentHashMap<>();

    private final Map<Integer, Run> ended = new ConcurrentHashMap<>();

    /** The sinks take turns. */
    private final Map<Integer, Long> lastBegun = new HashMap<>();

    public Verifier(Verifications verifications, LeaderView leader) {
        this.verifications = verifications;
        this.leader = leader;
        this.rewinds = new RewindWatch(verifications.ports().sinks(), this::onNewThread);
    }

    public Verifications verifications() {
        return verifications;
    }

    public void start() {
        verifications.ports().waits().confirmCopiesWith(rewinds::confirm);
        verifications.ports().sinks().onChange(this::wake);
        Future<?> unused = looks.scheduleWithFixedDelay(
                () -> RepeatedTask.run(this::look), LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Looks at the stored verifications at once. */
    public void wake() {
        try {
            if (!isWoken.getAndSet(true)) {
                looks.execute(() -> RepeatedTask.run(this::look));
            }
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

    public Optional<Findings> reconciliation(StoredSink sink) {
        return Optional.ofNullable(running.get(sink.group().id()))
                .filter(run -> Reconciliations.isOne(run.request))
                .map(run -> run.comparison.findings());
    }

    private void look() {
        isWoken.set(false);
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
            rewinds.look(sinks.values());
            lastBegun.keySet().retainAll(sinks.keySet());
            sinks.values().stream()
                    .sorted(Comparator.comparing(
                            sink -> lastBegun.getOrDefault(sink.group().id(), 0L)))
                    .forEach(sink -> next(sink)
                            .filter(request -> running.size() < MAX_RUNNING
                                    && !running.containsKey(sink.group().id()))
                            .ifPresent(request -> begin(sink, request, now.term())));
        } catch (Refused e) {
            LOG.debug("The verifications are looked at again, because of {}", e.code());
        }
    }

    /** Stale tables are reconciled before a verification, which would only find them different. */
    private Optional<Request> next(StoredSink sink) {
        CopyRecords copies = verifications.ports().sinks().copies();
        Optional<CopyStatus> copy = copies.status(sink.group()).filter(status -> copies.areStored());
        copy.filter(status -> !status.isStored())
                .ifPresent(status -> Ignored.outcome(copies.change(sink.group(), CopyStatus::record)));
        Optional<CopyStatus> ready = copy.filter(status -> isWriting(sink, status));
        Optional<Request> asked = verifications.of(sink).running();
        return asked.filter(Request::repair)
                .or(() -> ready.flatMap(status -> Reconciliations.fresh(status, Verifications.rateOf(sink))))
                .or(() -> asked)
                .or(() -> ready.flatMap(status -> Reconciliations.retry(status, Verifications.rateOf(sink))));
    }

    /** A comparison waits for the sink and its backfills, and would keep others from their turn meanwhile. */
    private boolean isWriting(StoredSink sink, CopyStatus copy) {
        return !sink.group().paused()
                && verifications.ports().stored().seen(sink).failure().isEmpty()
                && copy.backfills().values().stream()
                        .allMatch(one -> one.phase().isOver() || !one.isExclusive());
    }

    private boolean isWanted(Run run, StoredSink sink) {
        Optional<Request> asked = verifications.of(sink).running();
        return Reconciliations.isOne(run.request)
                ? !sink.group().paused()
                        && asked.filter(Request::repair).isEmpty()
                        && verifications
                                .ports()
                                .sinks()
                                .copies()
                                .status(sink.group())
                                .filter(copy -> Reconciliations.isStillNeeded(run.request, copy))
                                .isPresent()
                : next(sink).equals(Optional.of(run.request));
    }

    /** A result is proposed at each look until the state has it. */
    private void tend(int id, Run run, Optional<StoredSink> sink) {
        if (sink.filter(now -> isWanted(run, now)).isEmpty() || run.result.isCompletedExceptionally()) {
            run.comparison.stop();
            if (run.result.isDone()) {
                running.remove(id);
            }
        } else if (run.result.isDone()) {
            if (!Reconciliations.isOne(run.request)) {
                ended.put(id, run);
            }
            if (verifications
                    .end(sink.orElseThrow(), run.result.join())
                    .handle((stored, failure) -> failure == null)
                    .join()) {
                running.remove(id);
                wake();
            }
        }
    }

    private void begin(StoredSink sink, Request request, long term) {
        lastBegun.put(sink.group().id(), verifications.now());
        Comparison comparison = new Comparison(verifications.ports(), sink, request, term);
        CompletableFuture<Conclusion> result = CompletableFuture.supplyAsync(comparison::run, this::onNewThread);
        running.put(sink.group().id(), new Run(request, term, comparison, result));
        Ignored.outcome(result.thenAccept(done -> {
            LOG.info(
                    "{} of sink {} has ended as {}, with {}",
                    Reconciliations.isOne(request) ? "A reconciliation" : "Verification " + request.number(),
                    sink.name(),
                    done.result().verdict(),
                    done.result().counts());
            wake();
        }));
    }

    private void onNewThread(Runnable work) {
        threads.newThread(work).start();
    }

    @Override
    public void close() {
        looks.shutdownNow();
        running.values().forEach(run -> run.comparison.stop());
    }
}
