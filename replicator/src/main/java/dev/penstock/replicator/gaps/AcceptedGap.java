package dev.penstock.replicator.gaps;

import dev.penstock.storage.model.Lsn;
import java.util.List;

/**
 * Result of an accepted gap.
 *
 * @param epoch new epoch
 * @param from start of the slot's further changes
 * @param slotCreated true if the old slot was gone or unusable
 * @param tables published tables, {@code schema.table} each
 */
public record AcceptedGap(int epoch, Lsn from, boolean slotCreated, List<String> tables) {
    public AcceptedGap {
        tables = List.copyOf(tables);
    }
}
