package dev.penstock.broker.features.verification;

import dev.penstock.base.net.Ignored;
import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.RepeatedTask;
import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.verification.compare.Assignment;
import dev.penstock.broker.features.verification.compare.Census;
import dev.penstock.broker.features.verification.compare.Comparison;
import dev.penstock.broker.features.verification.compare.Findings;
import dev.penstock.broker.features.verification.compare.Siblings;
import dev.penstock.sinks.types.settings.VerificationField;
import dev.penstock.sinks.types.settings.VerificationField.Request;
import dev.penstock.sinks.types.spi.StoredSink;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the verifications and reconciliations while this node leads, each on a thread of its own, and starts those that are due. Thread-safe. */
public final class Verifier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Verifier.class);

    /** Each may hold several copies of a row of 16 MiB. */
    private static final int MAX_RUNNING = 3;

    private static final int MAX_IN_BACKGROUND = 2;

    /** While others wait, the youngest comparison gives up its place after this time. The older ones keep theirs, and so come to an end. */
    private static final long TURN_MILLIS = 15_000;

    /** If there is room for another comparison, the other tables of a sink wait this long for one of them. */
    private static final long SHORT_TURN_MILLIS = 2_000;

    private static final long LOOK_MILLIS = 1_000;

    private record Run(
            int sinkId,
            Assignment assignment,
            long term,
            long begunMillis,
            Comparison comparison,
            CompletableFuture<VerificationField.Result> result) {
        boolean isInBackground() {
            return assignment.is(Assignment.Kind.BACKGROUND);
        }
    }

    private final Verifications verifications;
    private final LeaderView leader;
    private final RewindWatch rewinds;
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final ScheduledExecutorService looks =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("penstock-verifier"));
    private final DaemonThreads threads = new DaemonThreads("penstock-verify");

    /** The oldest first. */
    private final List<Run> running = new CopyOnWriteArrayList<>();

    /** By the id of the sink's group, as the next two. */
    private final Map<Integer, Siblings> siblings = new HashMap<>();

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
        verifications
                .ports()
                .sinks()
                .previewWith(sink -> CompletableFuture.supplyAsync(
                        () -> Census.preview(verifications.ports(), sink), this::onNewThread));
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
        return Stream.concat(
                        runsOf(sink), Stream.ofNullable(ended.get(sink.group().id())))
                .filter(run -> run.assignment.request().equals(request))
                .findFirst()
                .map(Run::comparison);
    }

    public Optional<Findings> reconciliation(StoredSink sink) {
        return Optional.of(runsOf(sink)
                        .filter(run -> run.assignment.is(Assignment.Kind.RECONCILIATION))
                        .map(Run::comparison)
                        .toList())
                .filter(all -> !all.isEmpty())
                .map(Comparison::findings);
    }

    /** Returns how far the running fills and repairs of a sink have got. It falls when one begins again. */
    public long steps(int sinkId) {
        return running.stream()
                .filter(run -> run.sinkId == sinkId && !run.isInBackground())
                .mapToLong(run -> run.comparison.steps())
                .sum();
    }

    private Stream<Run> runsOf(StoredSink sink) {
        return running.stream().filter(run -> run.sinkId == sink.group().id());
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
            siblings.keySet().retainAll(sinks.keySet());
            running.forEach(run ->
                    tend(run, Optional.ofNullable(sinks.get(run.sinkId)).filter(sink -> now.term() == run.term)));
            sinks.values().stream()
                    .filter(verifications::isDue)
                    .forEach(sink -> Ignored.outcome(verifications.startDue(sink)));
            rewinds.look(sinks.values());
            lastBegun.keySet().retainAll(sinks.keySet());
            sinks.values().stream()
                    .sorted(Comparator.comparing(
                            sink -> lastBegun.getOrDefault(sink.group().id(), 0L)))
                    .forEach(sink -> next(sink).ifPresent(assignment -> begin(sink, assignment, now.term())));
        } catch (Refused e) {
            LOG.debug("The verifications are looked at again, because of {}", e.code());
        }
    }

    /** Stale tables are reconciled before a verification, which would only find them different. A verification has its sink for itself. */
    private Optional<Assignment> next(StoredSink sink) {
        Optional<Reconciliations> due = due(sink, runsOf(sink));
        Optional<Assignment> asked = asked(sink);
        Optional<Assignment> wanted = asked.filter(one -> one.request().repair())
                .or(() -> due.flatMap(Reconciliations::fresh))
                .or(() -> asked)
                .or(() -> due.flatMap(Reconciliations::retry))
                .or(() -> due.flatMap(Reconciliations::background));
        return wanted.filter(one -> runsOf(sink)
                .allMatch(run -> !one.is(Assignment.Kind.VERIFICATION)
                        && (narrow(run) || (run.isInBackground() && !one.is(Assignment.Kind.BACKGROUND)))));
    }

    private boolean narrow(Run run) {
        return run.comparison.narrow(running.size() < MAX_RUNNING ? SHORT_TURN_MILLIS : TURN_MILLIS);
    }

    private Optional<Assignment> asked(StoredSink sink) {
        return verifications.of(sink).running().map(request -> new Assignment(Assignment.Kind.VERIFICATION, request));
    }

    /** The held tables are read first, because a comparison lets go of one only when its result is stored. */
    private Optional<Reconciliations> due(StoredSink sink, Stream<Run> holders) {
        Set<Integer> held =
                holders.flatMap(run -> run.comparison.held().stream()).collect(Collectors.toSet());
        CopyRecords copies = verifications.ports().sinks().copies();
        Optional<CopyStatus> copy = copies.status(sink.group());
        copy.filter(status -> !status.isStored())
                .ifPresent(status -> Ignored.outcome(copies.change(sink.group(), CopyStatus::record)));
        return copy.filter(status -> isWriting(sink, status))
                .map(status ->
                        new Reconciliations(status, held, siblingsOf(sink).triedMillis()));
    }

    private Siblings siblingsOf(StoredSink sink) {
        return siblings.computeIfAbsent(sink.group().id(), first -> new Siblings());
    }

    /** A comparison waits for the sink and its backfills, and would keep others from their turn meanwhile. */
    private boolean isWriting(StoredSink sink, CopyStatus copy) {
        return !sink.group().paused()
                && verifications.ports().stored().seen(sink).failure().isEmpty()
                && !copy.awaitsBackfill();
    }

    private boolean isWanted(Run run, StoredSink sink) {
        Optional<Assignment> asked = asked(sink);
        if (run.assignment.is(Assignment.Kind.VERIFICATION)) {
            return asked.equals(Optional.of(run.assignment))
                    && (run.assignment.request().repair()
                            || due(sink, Stream.of())
                                    .flatMap(Reconciliations::fresh)
                                    .isEmpty());
        }
        boolean unused = narrow(run);
        return run.result.isDone()
                || (!sink.group().paused()
                        && asked.filter(one -> one.request().repair() || run.isInBackground())
                                .isEmpty()
                        && verifications
                                .ports()
                                .sinks()
                                .copies()
                                .status(sink.group())
                                .filter(copy -> new Reconciliations(copy, run.comparison.held(), Map.of())
                                        .isStillNeeded(run.assignment))
                                .isPresent());
    }

    /** A result is proposed at each look until the state has it. */
    private void tend(Run run, Optional<StoredSink> sink) {
        boolean isDone = run.result.isDone();
        if (sink.filter(now -> isWanted(run, now)).isEmpty() || run.result.isCompletedExceptionally()) {
            run.comparison.stop();
            if (isDone) {
                running.remove(run);
            }
        } else if (isDone) {
            if (run.assignment.is(Assignment.Kind.VERIFICATION)) {
                ended.put(run.sinkId, run);
            }
            if (verifications
                    .end(sink.orElseThrow(), run.assignment, run.result.join())
                    .handle((stored, failure) -> failure == null)
                    .join()) {
                running.remove(run);
                wake();
            }
        }
    }

    private void begin(StoredSink sink, Assignment assignment, long term) {
        boolean isInBackground = assignment.is(Assignment.Kind.BACKGROUND);
        List<Run> rivals = running.stream()
                .filter(run -> run.isInBackground() == isInBackground)
                .toList();
        if (rivals.size() >= (isInBackground ? MAX_IN_BACKGROUND : MAX_RUNNING)) {
            Optional.of(rivals.get(rivals.size() - 1))
                    .filter(youngest -> verifications.now() - youngest.begunMillis > TURN_MILLIS)
                    .ifPresent(youngest -> youngest.comparison.stop());
            return;
        }
        lastBegun.put(sink.group().id(), verifications.now());
        Comparison comparison = new Comparison(verifications.ports(), sink, assignment, siblingsOf(sink), term);
        CompletableFuture<VerificationField.Result> result =
                CompletableFuture.supplyAsync(comparison::run, this::onNewThread);
        running.add(new Run(sink.group().id(), assignment, term, verifications.now(), comparison, result));
        Ignored.outcome(result.thenAccept(done -> {
            if (!isInBackground
                    || done.verdict() != VerificationField.Verdict.EQUAL
                    || done.counts().differences() > 0) {
                LOG.info(
                        "A comparison ({}) of sink {} has ended as {}, with {}",
                        assignment.kind(),
                        sink.name(),
                        done.verdict(),
                        done.counts());
            }
            wake();
        }));
    }

    private void onNewThread(Runnable work) {
        threads.newThread(work).start();
    }

    @Override
    public void close() {
        looks.shutdownNow();
        running.forEach(run -> run.comparison.stop());
    }
}
