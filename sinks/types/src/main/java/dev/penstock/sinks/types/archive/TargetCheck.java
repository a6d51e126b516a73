package dev.penstock.sinks.types.archive;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.settings.Setting;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.storage.archive.ArchiveProgress;
import dev.penstock.storage.archive.Author;
import dev.penstock.storage.archive.Confirmations;
import dev.penstock.storage.archive.FileName;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Tests whether a sink could begin or continue its archive in a target, and whether a fill and a query could read it. */
record TargetCheck(Supplier<BackupTarget> targets, SinkPorts ports, SinkConfig config) implements Sink {

    /** What the cluster expects to find in the target. */
    private record Expected(Author author, Optional<FileName> previous, boolean isClaimed) {}

    @Override
    public CompletableFuture<Outcome> check() {
        Expected expected = expected();
        try (BackupTarget target = targets.get()) {
            target.probe();
            Confirmations confirmations = new Confirmations(target, expected.author);
            if (expected.previous.isPresent() || expected.isClaimed) {
                var unused = confirmations.after(expected.previous);
            } else {
                confirmations.requireVacant();
            }
            confirmations.rehearse(ports.wallClock().instant());
            return CompletableFuture.completedFuture(Outcome.ACCEPTED);
        } catch (IOException | RuntimeException e) {
            return ArchiveAccess.reasonOf(e)
                    .map(reason -> CompletableFuture.completedFuture(Outcome.unavailable(reason)))
                    .orElseGet(() -> CompletableFuture.failedFuture(new CompletionException(e)));
        }
    }

    private Expected expected() {
        try (MachineView view = ports.state().openView()) {
            Optional<GroupState> stored =
                    view.group(config.name()).filter(group -> ConsumerKind.of(view, group) == ConsumerKind.ARCHIVE);
            Author author = Author.of(view, stored.map(GroupState::id).orElse(0));
            if (stored.isEmpty()) {
                return new Expected(author, Optional.empty(), false);
            }
            GroupState sink = stored.get();
            ArchiveProgress progress = ArchiveProgress.of(view.record(sink, SinkRecord.Kind.ARCHIVE));
            TaggedFields settings = SinkFields.of(sink.config()).settings();
            boolean isSamePlace = ArchiveAccess.SETTINGS.stream()
                    .filter(setting -> setting.role() == Setting.Role.PLACE || setting.role() == Setting.Role.SERVER)
                    .allMatch(setting ->
                            setting.in(settings).equals(config.values().get(setting)));
            return new Expected(author, progress.archived(sink.readPosition()), isSamePlace && progress.isClaimed());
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
