package dev.penstock.replicator.toast;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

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

    /** The accounts that were not used for the longest time are forgotten. */
    private static final int MOST_ACCOUNTS = 10_000;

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

    private final SequencedMap<Long, Account> accounts = new LinkedHashMap<>();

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
        if (valueBytes <= BYTES_PER_UPDATE && account.debtBytes <= BYTES_PER_UPDATE) {
            accounts.remove(id(change));
            return;
        }
        accounts.putLast(id(change), new Account(account.debtBytes, account.micros, valueBytes));
        if (accounts.size() > MOST_ACCOUNTS) {
            accounts.pollFirstEntry();
        }
    }

    private Account accountAt(LackingChange change) {
        return accounts.getOrDefault(id(change), Account.NEW)
                .at(change.transaction().commitMicros());
    }

    /** An update that sends the large value itself, and lacks only a small one, has another account. */
    private static long id(LackingChange change) {
        return RowKeys.hash(change.row(), change.columns().hashCode());
    }
}
