package dev.penstock.replicator.toast;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * Limits the bytes that are re-selected for each row, so that one hot row neither fills the log nor delays other tables. A row runs up a
 * debt with its values, and repays it with its updates and with time. That is the time of the commits, so a backlog gets what a running source
 * gets. Does no IO. One thread.
 */
final class RowBudgets {
    /** Each update repays this much, so values up to this size are free. */
    private static final long BYTES_PER_UPDATE = 16 << 10;

    private static final long BYTES_PER_SECOND = 128 << 10;

    /** A row without debt gets values of any size, and any other row gets them while its debt stays within this. */
    private static final long MAX_DEBT_BYTES = 2 << 20;

    /** The rows whose accounts were not used for the longest time are forgotten. */
    private static final int MOST_ROWS = 10_000;

    /** @param valueBytes the size of the values when they were last read */
    private record Account(long debtBytes, long micros, long valueBytes) {
        static final Account NEW = new Account(0, 0, 0);

        /** Returns the account after the repayments up to one more update. */
        Account at(long nextMicros) {
            long millis = TimeUnit.MICROSECONDS.toMillis(Math.max(0, nextMicros - micros));
            long repaid = BYTES_PER_UPDATE + millis * BYTES_PER_SECOND / 1_000;
            return new Account(Math.max(0, debtBytes - repaid), Math.max(micros, nextMicros), valueBytes);
        }

        boolean allows(long bytes) {
            return bytes <= BYTES_PER_UPDATE || debtBytes == 0 || debtBytes + bytes <= MAX_DEBT_BYTES;
        }

        Account charged(long bytes) {
            return new Account(debtBytes + bytes, micros, valueBytes);
        }
    }

    /** By row, and then by the lacking columns, because an update that sends the large value and lacks only a small one needs another account. */
    private final SequencedMap<Long, Map<BitSet, Account>> accounts = new LinkedHashMap<>();

    boolean isEmpty() {
        return accounts.isEmpty();
    }

    /** Forgets the sizes of the columns that a change of the row has sent. The debts stay. */
    void forgetSizes(long row, IntPredicate isSent) {
        Map<BitSet, Account> ofRow = accounts.get(row);
        if (ofRow != null) {
            ofRow.replaceAll((columns, account) ->
                    columns.stream().anyMatch(isSent) ? new Account(account.debtBytes, account.micros, 0) : account);
        }
    }

    /** Returns the size that the values of the change had when they were last read, or 0 if they were free or it is unknown. */
    long knownBytes(LackingChange change) {
        return accountAt(change).valueBytes;
    }

    boolean allows(LackingChange change, long bytes) {
        return accountAt(change).allows(bytes);
    }

    /** Returns whether both the change and the next update of its row, which commits at this time, can get values of this size. */
    boolean allowsTwice(LackingChange change, long bytes, long nextMicros) {
        Account account = accountAt(change);
        return account.allows(bytes) && account.charged(bytes).at(nextMicros).allows(bytes);
    }

    /** Takes note of a change, once. */
    void record(LackingChange change, long valueBytes, boolean wasGiven) {
        Account account = accountAt(change).charged(wasGiven ? valueBytes : 0);
        Map<BitSet, Account> ofRow = Objects.requireNonNullElseGet(accounts.remove(change.row()), HashMap::new);
        if (valueBytes <= BYTES_PER_UPDATE && account.debtBytes <= BYTES_PER_UPDATE) {
            ofRow.remove(change.columns());
        } else {
            ofRow.put(change.columns(), new Account(account.debtBytes, account.micros, valueBytes));
        }
        if (!ofRow.isEmpty()) {
            accounts.putLast(change.row(), ofRow);
        }
        if (accounts.size() > MOST_ROWS) {
            accounts.pollFirstEntry();
        }
    }

    private Account accountAt(LackingChange change) {
        return accounts.getOrDefault(change.row(), Map.of())
                .getOrDefault(change.columns(), Account.NEW)
                .at(change.transaction().commitMicros());
    }
}
