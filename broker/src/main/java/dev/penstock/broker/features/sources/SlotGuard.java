package dev.penstock.broker.features.sources;

import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.SourceState;
import java.util.Optional;
import java.util.function.Function;

/**
 * What backups demand of the slots.
 *
 * @param hold answers {@link ReplicatedLog#backupHold}
 * @param refusal answers {@link ReplicatedLog#slotRefusal}
 */
public record SlotGuard(
        Function<SourceState, Optional<SourceLog.BackupHold>> hold,
        Function<Boolean, Optional<SourceLog.RetryLater>> refusal) {

    public static final SlotGuard NONE = new SlotGuard(source -> Optional.empty(), exists -> Optional.empty());
}
