package dev.penstock.broker.engine.sinks;

import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.sinks.archive.Archiver;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.archive.ArchiveAccess;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.ForeignText;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets an {@link Archiver} take one step after the other on the thread of its sink, and begins a new one after a failure or a change. */
final class ArchiveRunner implements SinkRunner {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveRunner.class);

    private final SinkParts parts;
    private final SinkCatalog catalog;
    private final LargeEventTurn turn;
    private final String group;
    private final ExecutorService thread;
    private final Steps steps;
    private final List<Effect> effects = new ArrayList<>();
    private final Health health;
    private SinkSpec spec;
    private long term;
    private @Nullable Archiver archiver;
    private Future<?> step = CompletableFuture.completedFuture(null);
    private boolean isBusy;
    private boolean isOutdated;
    private boolean isStopped;
    private SendWindow sendWindow = SendWindow.full(1);

    ArchiveRunner(SinkParts parts, SinkCatalog catalog, SinkSpec spec, LargeEventTurn turn) {
        this.parts = parts;
        this.catalog = catalog;
        this.turn = turn;
        this.spec = spec;
        this.group = spec.group();
        this.thread = parts.threads().apply(group);
        this.steps = new Steps(parts, catalog, group, () -> {});
        this.health = new Health(parts.disableAfterMillis(), effects);
        health.reset(spec);
    }

    @Override
    public void follow(SinkSpec now, long leaderTerm) {
        if (leaderTerm != term || (now.revision() != spec.revision() && !now.onlyRecordsHealth(spec, false))) {
            isOutdated = true;
            health.reset(now);
            endPause();
        }
        spec = now;
        term = leaderTerm;
        step();
    }

    @Override
    public void endPause() {
        sendWindow = sendWindow.unpaused();
        catalog.showPause(group, 0);
    }

    /** Nothing has to be awaited, because the next runner continues at any point. */
    @Override
    public boolean stop(boolean atOnce) {
        Archiver last = archiver;
        isStopped = true;
        step.cancel(true);
        thread.execute(() -> close(last));
        thread.shutdown();
        return true;
    }

    private void step() {
        if (isBusy || sendWindow.isPaused(parts.now().millis())) {
            return;
        }
        Archiver outdated = isOutdated ? archiver : null;
        if (outdated != null) {
            thread.execute(() -> close(outdated));
        }
        Archiver current = archiver == null || isOutdated
                ? new Archiver(parts.delivery().log(), turn, spec.archiving(), group, term)
                : archiver;
        archiver = current;
        isOutdated = false;
        isBusy = true;
        Now began = parts.now();
        step = thread.submit(() -> {
            Runnable outcome = take(current, began);
            steps.tell(() -> ended(outcome));
        });
    }

    /** Runs on the sink's thread, and returns what the loop does about it. */
    private Runnable take(Archiver current, Now began) {
        try {
            Archiver.Step taken = current.step(Instant.ofEpochMilli(began.wallMillis()));
            return () -> succeeded(taken, began);
        } catch (Refused passing) {
            LOG.debug("The archive {} begins its file again", group, passing);
            return () -> isOutdated = true;
        } catch (IOException | RuntimeException | VirtualMachineError e) {
            return () -> failed(e, began);
        }
    }

    private void ended(Runnable outcome) {
        isBusy = false;
        if (!isStopped) {
            outcome.run();
            effects.forEach(steps::perform);
            effects.clear();
        }
    }

    /** A file that is only being built again says nothing about the target. */
    private void succeeded(Archiver.Step taken, Now began) {
        taken.written().ifPresent(file -> {
            int events = Math.toIntExact(file.to() - file.from());
            report(began, events, Outcome.ACCEPTED, Optional.of(file));
            parts.delivery().activities().archived(group, events, file.commits().latestMicros());
        });
        if (taken.written().isPresent() || !taken.hasMore()) {
            sendWindow = SendWindow.full(1);
            health.works(spec);
            catalog.forgetFailure(group);
        }
        if (taken.hasMore()) {
            step();
        }
    }

    private void failed(Throwable failure, Now began) {
        isOutdated = true;
        Outcome outcome = outcomeOf(failure);
        Now now = parts.now();
        report(began, 0, outcome, Optional.empty());
        health.failed(spec, outcome, now.wallMillis());
        sendWindow = sendWindow.failed(true, 0, now.millis());
        catalog.showPause(group, sendWindow.pausedUntilWallMillis(now));
    }

    private Outcome outcomeOf(Throwable failure) {
        Optional<String> reason = failure instanceof Exception known ? ArchiveAccess.reasonOf(known) : Optional.empty();
        if (reason.isEmpty()) {
            LOG.error("Cannot write the archive {}; it is tried again", group, ForeignText.forLog(failure));
        }
        return reason.map(Outcome::unavailable)
                .orElseGet(() ->
                        Outcome.unavailable(Failure.of("the leader cannot read its events, and has logged the cause")));
    }

    /** A file has too many events to list them. */
    private void report(Now began, int events, Outcome outcome, Optional<ArchiveFile> file) {
        long millis = parts.now().millis() - began.millis();
        catalog.sent(
                group, new Attempt(began.wallMillis(), millis, List.of(), List.of(), 1, events, 0, 0, outcome, file));
    }

    private void close(@Nullable Archiver done) {
        try {
            if (done != null) {
                done.close();
            }
        } catch (IOException e) {
            LOG.debug("Cannot close a scratch file of the archive {}", group, e);
        }
    }
}
