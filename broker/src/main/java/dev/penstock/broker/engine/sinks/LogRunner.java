package dev.penstock.broker.engine.sinks;

import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.sinks.log.Checkpoint;
import dev.penstock.broker.engine.sinks.log.CheckpointCommands;
import dev.penstock.broker.engine.sinks.log.SinkReader;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.ForeignText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the effects of a sink's {@link LogSinkStateMachine}, and tells it what came of them. */
final class LogRunner implements SinkRunner {

    private static final Logger LOG = LoggerFactory.getLogger(LogRunner.class);

    private final SinkParts parts;
    private final SinkCatalog catalog;
    private final String group;
    private final Steps steps;
    private final LogSinkStateMachine stateMachine;
    private final SinkThread thread;

    private @Nullable SinkReader reader;
    private long term;
    private boolean sinkIsOutdated;
    private boolean ended;

    LogRunner(SinkParts parts, SinkCatalog catalog, SinkSpec spec, PushMemory memory) {
        this.parts = parts;
        this.catalog = catalog;
        this.group = spec.group();
        this.steps = new Steps(parts, catalog, group, this::step);
        PushMemory.Account account = memory.new Account(() -> steps.tell(() -> {}));
        this.stateMachine = new LogSinkStateMachine(spec, seen().orElseThrow(), account, parts.disableAfterMillis());
        this.thread = new SinkThread(parts.threads().apply(group));
    }

    @Override
    public void follow(SinkSpec spec, long leaderTerm) {
        if (!stateMachine.isCurrent(spec) || term != leaderTerm) {
            term = leaderTerm;
            sinkIsOutdated = true;
            stateMachine.open(spec, parts.now());
        }
        watchThread();
        if (thread.hangs()) {
            stateMachine.overdue(parts.now());
        }
        step();
    }

    @Override
    public void endPause() {
        stateMachine.endPause(parts.now());
    }

    @Override
    public boolean stop(boolean atOnce) {
        stateMachine.close();
        step();
        watchThread();
        ended = atOnce || stateMachine.isIdle();
        if (ended) {
            catalog.showHanging(group, false);
            thread.shutDown();
        }
        return ended;
    }

    private void watchThread() {
        catalog.showHanging(group, thread.hangs());
        thread.interruptIfOverdue(parts.now().millis());
    }

    void step() {
        if (!ended) {
            for (Effect effect : stateMachine.step(parts.now(), seen())) {
                SinkParts.run(group, () -> perform(effect));
            }
            showHold();
        }
    }

    private void showHold() {
        parts.delivery().holds().show(group, stateMachine.held(), this::skip);
    }

    private Optional<LogSinkStateMachine.Seen> seen() {
        try (MachineView view = parts.state().openView()) {
            return view.group(group)
                    .flatMap(found -> view.stream(found.streamId())
                            .map(stream -> new LogSinkStateMachine.Seen(found, stream.end())));
        }
    }

    private CompletableFuture<Boolean> skip(long offset, boolean wholeTransaction) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        parts.execute(group, () -> {
            boolean skipped = stateMachine.skip(offset, wholeTransaction, parts.now());
            if (skipped) {
                LOG.warn(
                        "Sink {} skips the {} at offset {}, as an operator has asked",
                        group,
                        wholeTransaction ? "transaction" : "event",
                        offset);
                catalog.forgetFailure(group);
                showHold();
            }
            result.complete(skipped);
            step();
        });
        return result;
    }

    private void perform(Effect effect) {
        if (effect instanceof Effect.Read read) {
            read(read);
        } else if (effect instanceof Effect.Write write) {
            write(write);
        } else if (effect instanceof Effect.Report report) {
            report(report.batch(), report.batchOutcome());
        } else if (effect instanceof Effect.Store store) {
            store(store.checkpoint());
        } else if (effect instanceof Effect.CloseSink) {
            thread.closeSink();
        } else if (effect instanceof Effect.ShowCaughtUp) {
            catalog.forgetFailure(group);
        } else {
            steps.perform(effect);
        }
    }

    private void read(Effect.Read read) {
        if (sinkIsOutdated) {
            // The earlier run has ended by now, so closing cannot cut off a batch.
            thread.closeSink();
            reader = null;
            sinkIsOutdated = false;
        }
        CompletableFuture<?> unused = parts.delivery()
                .log()
                .read(view -> readerOf(read.run()).read(view, read.run().readPlan, read.claim()))
                .whenComplete((readResult, failure) -> steps.tell(() -> {
                    if (failure == null) {
                        stateMachine.read(read, readResult, parts.now());
                    } else {
                        readFailed(read, failure);
                    }
                }));
    }

    /** A refusal only says that the readers are busy. */
    private void readFailed(Effect.Read read, Throwable failure) {
        if (!(failure instanceof Refused)) {
            LOG.error("Cannot read the events of sink {}; it is tried again", group, ForeignText.forLog(failure));
            catalog.showFailure(group, Failure.of("the leader cannot read its events, and has logged the cause"));
        }
        stateMachine.readFailed(read, parts.now());
    }

    /** A reader's thread calls it. There is only one read at a time. */
    private SinkReader readerOf(Run run) {
        if (reader == null || !reader.isFor(run.group)) {
            reader = new SinkReader(
                    parts.delivery().log(), parts.delivery().filterFailures(), run.group, run.spec.writing());
        }
        return reader;
    }

    private void write(Effect.Write write) {
        Run.Batch batch = write.batch();
        SinkBatch events = new SinkBatch(
                batch.readResult.events(),
                write.run().group.generation(),
                batch.deliveries,
                SinkBatch.Origin.NONE,
                0,
                batch.claim,
                SourceTables.NONE,
                batch.readResult.sequence());
        CompletableFuture<?> unused = thread.send(write.run().spec, term, events, batch.sentMillis)
                .thenAccept(outcomes -> steps.tell(() -> stateMachine.sent(write, outcomes, parts.now())));
    }

    private void report(Run.Batch batch, BatchOutcome batchOutcome) {
        List<SinkEvent> events = batch.readResult.events();
        Now now = parts.now();
        long millis = now.millis() - batch.sentMillis;
        int rejected = batchOutcome.outcome().counts() ? 1 : 0;
        catalog.sent(
                group,
                new Attempt(
                        now.wallMillis() - millis,
                        millis,
                        events.stream().map(SinkEvent::id).toList(),
                        events.stream().map(SinkEvent::offset).toList(),
                        batch.deliveries,
                        batchOutcome.written(),
                        rejected,
                        events.size() - batchOutcome.written(),
                        batchOutcome.outcome()));
        long[] commitMicros = events.subList(0, batchOutcome.written()).stream()
                .mapToLong(SinkEvent::commitMicros)
                .toArray();
        parts.delivery()
                .activities()
                .written(group, batchOutcome.written() + rejected, batch.deliveries > 1 ? 1 : 0, commitMicros);
    }

    private void store(Checkpoint checkpoint) {
        CompletableFuture<?> unused = CheckpointCommands.store(parts.delivery().log(), checkpoint, term)
                .whenComplete((stored, failure) -> {
                    if (failure != null) {
                        LOG.debug("Cannot store the position of sink {}", group, ForeignText.forLog(failure));
                    }
                    steps.tell(() -> stateMachine.stored(checkpoint, failure == null && stored));
                });
    }
}
