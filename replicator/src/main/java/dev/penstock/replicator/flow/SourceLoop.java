package dev.penstock.replicator.flow;

import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.backfill.Backfills;
import dev.penstock.replicator.backfill.ChunkWriter;
import dev.penstock.replicator.documents.DocumentBuilders;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.feed.SourceServer;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.flow.SourceStatus.State;
import dev.penstock.replicator.gaps.AcceptedGap;
import dev.penstock.replicator.gaps.GapAcceptance;
import dev.penstock.replicator.gaps.GapProof;
import dev.penstock.replicator.gaps.GapRecording;
import dev.penstock.replicator.gaps.ReaderName;
import dev.penstock.replicator.gaps.TakeoverCheck;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.Outcomes;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.tasks.SourceTask;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.replicator.watch.CommitWatch;
import dev.penstock.replicator.watch.CoverageRequests;
import dev.penstock.replicator.watch.CoverageWatch;
import dev.penstock.replicator.watch.HealthWatch;
import dev.penstock.replicator.watch.MigrationWatch;
import dev.penstock.replicator.watch.SilenceLimit;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.ForeignText;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourceState;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decisions of one source's replicator, in steps: connect, set up, stream, and after a fault wait, stop, or record a
 * gap and stop. Has neither a thread nor a clock, so that tests control it. One thread at a time.
 */
final class SourceLoop {

    private static final Logger LOG = LoggerFactory.getLogger(SourceLoop.class);

    private static final ExponentialBackoff RETRY_BACKOFF = ExponentialBackoff.doubling(100, 5_000);

    /** The delays while a terminated predecessor leaves the slot. */
    private static final ExponentialBackoff TAKEOVER_BACKOFF = ExponentialBackoff.doubling(50, 500);

    /** Interval at which a stopped source checks for an operator's decision, and a waiting one for the log's reply. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long AWAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final SourceConfig config;
    private final ReplicatedLog log;
    private final SourceServer server;
    private final Executor reading;
    private final MigrationWatch.Probing catalog;
    private final StreamingRun.Watches watches;
    private final TakeoverCheck takeoverCheck;
    private final Clock clock;
    private final Runnable wake;
    private final StatusBoard board;
    private final JsonBytes out;
    private final RandomGenerator random;
    private final GapRequest gapRequest = new GapRequest();
    private int failures;
    private int takeoverAttempts;
    private @Nullable GapAcceptance acceptance;
    private volatile boolean closing;
    private Phase phase = Phase.CONNECT;
    private long notBeforeNanos;
    private boolean delayed;
    private @Nullable SourceSession session;
    private @Nullable SourceOpener opener;
    private @Nullable StreamingRun run;
    private @Nullable GapRecording stopping;
    private final GapProof proof = new GapProof();

    /** A gap that no later connection would show, until the log has it. */
    private SourceFault.@Nullable Gap unrecorded;

    private enum Phase {
        CONNECT,
        OPENING,
        STREAMING,
        /** The log is recording a gap. */
        STOPPING,
        /** An operator accepted the gap, and the log is recording the next epoch. */
        ACCEPTING,
        /** Stopped by a gap; an operator's decision appears in the log's state. */
        STOPPED,
        /** Stopped until this replicator is started again. */
        HALTED
    }

    /**
     * @param reading server and thread for the rows of backfills
     * @param asking thread for queries about the slot
     * @param wake called from any thread after a reply of the log
     */
    SourceLoop(
            SourceConfig config,
            ReplicatedLog log,
            SourceServer server,
            Executor reading,
            Executor asking,
            long term,
            Clock clock,
            RandomGenerator random,
            Runnable wake) {
        this.config = config;
        this.log = log;
        this.server = server;
        this.reading = reading;
        SourceProbe probe = server.probe();
        this.catalog = new MigrationWatch.Probing(probe, asking, new CoverageRequests());
        this.watches = new StreamingRun.Watches(
                new HealthWatch(probe, asking, wake),
                new CoverageWatch(probe, asking, config, log, wake),
                new SilenceLimit(),
                new CommitWatch(probe, asking, wake));
        this.takeoverCheck =
                new TakeoverCheck(config, log, ReaderName.of(config.clusterId(), config.nodeId(), term, log.history()));
        this.clock = clock;
        this.wake = wake;
        this.board = new StatusBoard(config.name());
        this.out = new JsonBytes(config.limits().maxEventBytes());
        this.random = random;
    }

    SourceStatus status() {
        return board.status();
    }

    CommitWatch commits() {
        return watches.commits();
    }

    CompletableFuture<Void> refreshCoverage() {
        return status().state() == SourceStatus.State.STREAMING
                ? watches.coverage().refresh()
                : CompletableFuture.completedFuture(null);
    }

    CompletableFuture<Void> refreshTables() {
        if (status().state() != SourceStatus.State.STREAMING) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> done = catalog.requests().add();
        wake.run();
        return done;
    }

    /** The thread has paused for consumers. */
    void yielded(long nanos) {
        board.yielded(nanos);
    }

    Map<Long, BackfillWait> backfillWaits() {
        return board.backfillWaits();
    }

    /** See {@link Replicator#acceptGap}. From any thread. */
    CompletableFuture<AcceptedGap> acceptGap() {
        CompletableFuture<AcceptedGap> response = gapRequest.ask();
        wake.run();
        return response;
    }

    /** Marks later failures of the connection as intended. From any thread. */
    void closing() {
        closing = true;
    }

    /** Takes the next steps without waiting; returns the time until the next one, in nanoseconds. */
    long step(long nowNanos) {
        watches.health().look(nowNanos).ifPresent(health -> board.seen(health, clock.millis()));
        if (delayed && nowNanos - notBeforeNanos < 0) {
            return notBeforeNanos - nowNanos;
        }
        delayed = false;
        try {
            return advance(nowNanos);
        } catch (RuntimeException | VirtualMachineError e) {
            return afterFailure(e, nowNanos);
        }
    }

    private long advance(long nowNanos) {
        try {
            return switch (phase) {
                case CONNECT -> connect(nowNanos);
                case OPENING -> open(nowNanos);
                case STREAMING -> stream(nowNanos);
                case STOPPING -> awaitStop();
                case ACCEPTING -> accept();
                case STOPPED -> checkResumption();
                case HALTED -> checkRetry();
            };
        } catch (SourceFault fault) {
            // The reaction to a fault can fail as well, above all the recording of a gap.
            return afterFault(fault, nowNanos);
        }
    }

    /**
     * Turns an unexpected failure into a retry: a dead thread would leave its last status, as if it were still running.
     * Errors of the JVM can pass too, such as a lack of direct memory for a read.
     */
    private long afterFailure(Throwable e, long nowNanos) {
        LOG.error("source {}: unexpected failure", config.name(), ForeignText.forLog(e));
        disconnect();
        if (closing) {
            phase = Phase.HALTED;
            return CHECK_NANOS;
        }
        return retry(
                new SourceFault.Retry(
                        "internal_error",
                        Failure.of("unexpected failure, see the log: ").then(Failure.thrown(e)),
                        e),
                delayNanos(RETRY_BACKOFF, ++failures),
                nowNanos);
    }

    private long connect(long nowNanos) throws SourceFault {
        Optional<SourceState> state = log.state();
        if (state.isPresent() && state.get().phase() == SourceState.Phase.STOPPED) {
            board.stoppedByGap(state.get().stopReason());
            unrecorded = null;
            phase = Phase.STOPPED;
            return CHECK_NANOS;
        }
        if (unrecorded != null) {
            return recordGap(unrecorded);
        }
        // A connection would report that all is well, until its first event is refused. A slot is created all the same.
        boolean hasSlot = state.isPresent() && state.get().phase() == SourceState.Phase.READY;
        Optional<SourceLog.RetryLater> refusal = hasSlot ? log.refusal() : Optional.empty();
        if (refusal.isPresent()) {
            String reason = "the log takes no events: " + refusal.get().getMessage();
            gapRequest.refuse(Failure.of("no gap can be accepted now: " + reason));
            return retry(new SourceFault.Retry(refusal.get().code(), reason), CHECK_NANOS, nowNanos);
        }
        if (board.status().state() == State.IDLE) {
            board.connecting();
        }
        // Until the slot is known to be this cluster's, a reader with a name like ours may belong to another cluster.
        boolean ownsSlot = hasSlot && log.slotClaim() == SlotClaim.NONE;
        SourceSession connected = ownsSlot ? server.connectAsReader(takeoverCheck::isPredecessor) : server.connect();
        session = connected;
        opener = new SourceOpener(config, log, connected, takeoverCheck, wake);
        phase = Phase.OPENING;
        return 0;
    }

    private long open(long nowNanos) throws SourceFault {
        SourceOpener.Opened opened = required(opener).step(nowNanos);
        if (opened == null) {
            return AWAIT_NANOS;
        }
        SourceSession connected = required(session);
        ConnectionOutput output = ConnectionOutput.open(config, log, opened.state(), connected, wake);
        run = new StreamingRun(
                config, log, opened, connected, output, tasks(output, nowNanos), watches, out, board, wake, nowNanos);
        phase = Phase.STREAMING;
        takeoverAttempts = 0;
        LOG.info(
                "source {}: streaming slot {} from {}, after {}",
                config.name(),
                config.slot(),
                opened.state().bound(),
                opened.state().last());
        return 0;
    }

    private List<SourceTask> tasks(ConnectionOutput output, long nowNanos) {
        BatchAssembler batches = output.batches();
        TableVersions versions = output.versions();
        ChunkWriter chunks = new ChunkWriter(log, batches, output.pendingAppends(), versions);
        DocumentBuilders documents = new DocumentBuilders(
                log,
                () -> server.documents(config.numbers(), config.limits().maxEventBytes()),
                batches,
                output.pendingAppends(),
                versions,
                catalog.requests()::add,
                wake,
                nowNanos);
        return List.of(
                new Backfills(
                        log,
                        server,
                        reading,
                        chunks,
                        config.numbers(),
                        output.limit(),
                        board::backfillWaits,
                        wake,
                        nowNanos),
                documents,
                new MigrationWatch(catalog, log, versions, batches, documents::hurry, wake));
    }

    private long stream(long nowNanos) throws SourceFault {
        StreamingRun running = required(run);
        if (running.works(nowNanos)) {
            gapRequest.refuse(Failure.of("the source is not stopped: there is no gap to accept"));
        }
        try {
            return running.step(nowNanos);
        } finally {
            if (running.progressed(nowNanos)) {
                failures = 0;
                proof.clear();
            }
        }
    }

    private long awaitStop() throws SourceFault {
        GapRecording gap = required(stopping);
        if (!gap.isStored()) {
            return AWAIT_NANOS;
        }
        stopping = null;
        phase = Phase.CONNECT;
        LOG.error("source {}: GAP, {}", config.name(), gap.cause());
        return 0;
    }

    private long checkResumption() throws SourceFault {
        if (gapRequest.open().isPresent()) {
            phase = Phase.ACCEPTING;
            return 0;
        }
        Optional<SourceState> state = log.state();
        if (state.isEmpty() || state.get().phase() != SourceState.Phase.STOPPED) {
            phase = Phase.CONNECT;
            board.connecting();
            return 0;
        }
        return CHECK_NANOS;
    }

    /**
     * Retries a halted source for an operator's request: the cause may be gone, or skipped, which is a gap. The result
     * decides the response.
     */
    private long checkRetry() {
        if (closing || gapRequest.open().isEmpty()) {
            return CHECK_NANOS;
        }
        phase = Phase.CONNECT;
        return 0;
    }

    private long accept() throws SourceFault {
        CompletableFuture<AcceptedGap> asked = gapRequest.open().orElse(null);
        if (asked == null) {
            phase = Phase.STOPPED;
            return 0;
        }
        AcceptedGap done;
        try {
            if (acceptance == null) {
                SourceSession connected = server.connect();
                session = connected;
                acceptance = new GapAcceptance(config, log, connected, wake);
            }
            done = acceptance.step();
        } catch (SourceFault | RuntimeException | VirtualMachineError fault) {
            gapRequest.close(asked);
            disconnect();
            phase = Phase.STOPPED;
            asked.completeExceptionally(
                    Outcomes.isUnknown(fault)
                            ? fault
                            : new NotAccepted(Failure.foreign(String.valueOf(fault.getMessage()))));
            return CHECK_NANOS;
        }
        if (done == null) {
            return AWAIT_NANOS;
        }
        gapRequest.close(asked);
        disconnect();
        phase = Phase.CONNECT;
        board.connecting();
        LOG.warn(
                "source {}: the gap is accepted, epoch {} begins at {}{}",
                config.name(),
                done.epoch(),
                done.from(),
                done.slotCreated() ? " with a new slot" : "");
        asked.complete(done);
        return 0;
    }

    private long afterFault(SourceFault fault, long nowNanos) {
        if (closing) {
            disconnect();
            phase = Phase.HALTED;
            return CHECK_NANOS;
        }
        if (fault instanceof SourceFault.Stop && run != null) {
            run.closeAll(nowNanos);
        }
        Optional<SourceFault> doubt = fault instanceof SourceFault.Gap gap ? doubt(gap) : Optional.empty();
        disconnect();
        if (fault instanceof SourceFault.Stop) {
            LOG.error("source {} stopped, {}: {}", config.name(), fault.code(), fault.failure());
            board.state(State.STOPPED, fault.code(), fault.failure());
            gapRequest.refuse(Failure.of("there is no gap yet: the source was retried, and stopped: ")
                    .then(fault.failure()));
            phase = Phase.HALTED;
            return CHECK_NANOS;
        }
        if (fault instanceof SourceFault.Gap gap) {
            unrecorded = gap.code().equals(CommitOrder.BROKEN) ? gap : null;
            if (doubt.isEmpty() || unrecorded != null) {
                return recordGap(gap);
            }
            gapRequest.refuse(
                    Failure.of("no gap can be accepted now: ").then(doubt.get().failure()));
            return retry(doubt.get(), CHECK_NANOS, nowNanos);
        }
        if (fault instanceof SourceFault.SlotBusy) {
            return retry(fault, delayNanos(TAKEOVER_BACKOFF, ++takeoverAttempts), nowNanos);
        }
        gapRequest.refuse(Failure.of("no gap can be accepted now: ").then(fault.failure()));
        return fault.code().equals(SourceStatus.SLOT_WATCHED)
                ? retry(fault, CHECK_NANOS, nowNanos)
                : retry(fault, delayNanos(RETRY_BACKOFF, ++failures), nowNanos);
    }

    private Optional<SourceFault> doubt(SourceFault.Gap gap) {
        return proof.doubt(
                gap,
                opener == null ? null : opener.server(),
                log.state().map(SourceState::timeline).orElse(0),
                run != null,
                gapRequest.open().isPresent());
    }

    private long delayNanos(ExponentialBackoff backoff, int attempts) {
        return TimeUnit.MILLISECONDS.toNanos(backoff.jitteredDelayMillis(attempts, random.nextDouble()));
    }

    private long retry(SourceFault fault, long wait, long nowNanos) {
        if (!fault.code().equals(board.status().code())) {
            LOG.warn("source {} is retried, {}: {}", config.name(), fault.code(), fault.failure());
        }
        board.state(State.RETRYING, fault.code(), fault.failure());
        phase = Phase.CONNECT;
        delayed = true;
        notBeforeNanos = nowNanos + wait;
        return wait;
    }

    private long recordGap(SourceFault.Gap gap) {
        LOG.warn("source {}: apparent gap, being recorded in the log, {}", config.name(), GapRecording.causeOf(gap));
        board.state(State.RETRYING, gap.code(), gap.failure());
        phase = Phase.CONNECT;
        Optional<SourceState> state = log.state();
        if (state.isEmpty()) {
            return 0;
        }
        stopping = GapRecording.propose(gap, state.get(), log, clock.millis(), out);
        Outcomes.wake(stopping.outcome(), wake);
        phase = Phase.STOPPING;
        return AWAIT_NANOS;
    }

    /** Also ends the tasks of the connection. */
    void disconnect() {
        opener = null;
        acceptance = null;
        if (run != null) {
            run.close();
            run = null;
        }
        stopping = null;
        if (session != null) {
            session.close();
            session = null;
        }
    }

    private static <T> T required(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("expected this part to exist in this phase");
        }
        return part;
    }
}
