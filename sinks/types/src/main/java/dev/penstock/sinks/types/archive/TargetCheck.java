package dev.penstock.sinks.types.archive;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.FileName;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Tests whether a sink could write its archive to a target, and writes no file. */
record TargetCheck(Supplier<BackupTarget> targets, AppliedState state, String sink) implements Sink {

    @Override
    public CompletableFuture<Outcome> check() {
        Set<String> own;
        try (MachineView view = state.openView()) {
            own = view.group(sink)
                    .flatMap(group -> view.history().map(history -> FileName.histories(history, group.id())))
                    .orElse(Set.of());
        }
        try (BackupTarget target = targets.get()) {
            target.probe();
            Archive.requireOwn(target, own);
            return CompletableFuture.completedFuture(Outcome.ACCEPTED);
        } catch (IOException | RuntimeException e) {
            return ArchiveAccess.reasonOf(e)
                    .map(reason -> CompletableFuture.completedFuture(Outcome.unavailable(reason)))
                    .orElseGet(() -> CompletableFuture.failedFuture(new CompletionException(e)));
        }
    }

    @Override
    public Outcome open(long term) {
        return Outcome.misconfigured(Failure.of("an archive takes no batches"));
    }

    @Override
    public CompletableFuture<List<Outcome>> send(SinkBatch batch) {
        return CompletableFuture.completedFuture(List.of(open(0)));
    }

    @Override
    public void close() {}
}
