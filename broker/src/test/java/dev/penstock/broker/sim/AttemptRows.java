package dev.penstock.broker.sim;

import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.table.AttemptTable;
import dev.penstock.storage.table.AttemptTable.OpenAttempt;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The stored attempts, which must not grow with the number of receives. */
final class AttemptRows {

    private AttemptRows() {}

    static List<OpenAttempt> of(InMemoryStore store) {
        List<OpenAttempt> rows = new ArrayList<>();
        AttemptTable.forEach(store, rows::add);
        return rows;
    }

    /** Each row has a lease of its own in flight. After a seek or a deletion it is swept with its messages, before the run ends. */
    static void check(InMemoryStore store, Machine machine) {
        try (MachineView view = machine.openView()) {
            for (OpenAttempt row : of(store)) {
                view.group(row.groupId())
                        .filter(group -> group.generation() == row.generation() && !hasLease(view, group, row))
                        .ifPresent(group -> {
                            throw new AssertionError("an attempt of group " + group.name()
                                    + " is stored, but has no lease in flight: " + row.lease(0));
                        });
            }
        }
    }

    private static boolean hasLease(MachineView view, GroupState group, OpenAttempt row) {
        return IntStream.range(0, row.offsets().length)
                .anyMatch(i -> view.unsettled(group, row.offsets()[i])
                        .filter(message -> message.state() == UnsettledMessage.State.LEASED
                                && message.lease().equals(row.lease(i)))
                        .isPresent());
    }

    /** Sabotage: stores again those of the rows that were deleted. */
    static void keep(InMemoryStore store, List<OpenAttempt> rows) {
        Transaction transaction = new Transaction(store, Transaction.Checks.FULL);
        rows.stream()
                .filter(row -> AttemptTable.get(store, row.id()) == null)
                .forEach(row -> AttemptTable.insert(transaction, row));
        store.write(transaction.changes());
    }
}
