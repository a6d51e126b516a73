package dev.penstock.storage.kv;

import dev.penstock.storage.kv.Changes.Change;
import dev.penstock.storage.kv.SortedRows.Overlaid;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes of one Raft entry, laid over the store until one atomic write. Each method states the expected prior state
 * and fails if that is wrong, so a wrong row is found where it is made. The {@code …Known} methods trust the caller for
 * the prior value of a hot row that it has just read, or whose absence an invariant proves; {@link Checks#FULL} checks
 * that too.
 *
 * <p>Maintains the net change of the state digest: the sum modulo 2^64 of {@link RowHash} over all STATE rows, which
 * does not depend on the order of changes. One thread.
 */
public final class Transaction implements KeyReader {

    /** Checks of the prior state. */
    public enum Checks {
        /** Production: a known row is not read again. */
        TRUSTING,
        /** Tests: every method reads the prior state. */
        FULL
    }

    /** Marks a value that exists but was not read. */
    private static final byte[] UNREAD = new byte[0];

    private final KeyReader base;
    private final Checks checks;
    private final SortedRows state = new SortedRows();
    private final SortedRows log = new SortedRows();
    private final KeyReader rows;

    public Transaction(KeyReader base, Checks checks) {
        this.rows = new OverlayReader(new Touched(), base);
        this.base = base;
        this.checks = checks;
    }

    /** Inserts a row that must not exist. */
    public void insert(ColumnFamily family, byte[] key, byte[] value) {
        Overlaid row = row(family, key);
        if (row.now != null) {
            throw broken("expected no row", family, key);
        }
        row.now = value;
    }

    /** Updates a row that must exist. */
    public void update(ColumnFamily family, byte[] key, byte[] value) {
        Overlaid row = row(family, key);
        if (row.now == null) {
            throw broken("expected a row to update", family, key);
        }
        row.now = value;
    }

    public void upsert(ColumnFamily family, byte[] key, byte[] value) {
        row(family, key).now = value;
    }

    /** Deletes a row that must exist. */
    public void deleteExisting(ColumnFamily family, byte[] key) {
        Overlaid row = row(family, key);
        if (row.now == null) {
            throw broken("expected a row to delete", family, key);
        }
        row.now = null;
    }

    /** Inserts a row whose absence an invariant proves. */
    public void insertKnownAbsent(ColumnFamily family, byte[] key, byte[] value) {
        Overlaid row = known(family, key, null);
        row.now = value;
    }

    /** Updates a row that was just read as {@code prior}. */
    public void updateKnown(ColumnFamily family, byte[] key, byte[] prior, byte[] value) {
        known(family, key, prior).now = value;
    }

    /** Deletes a row that was just read as {@code prior}. */
    public void deleteKnown(ColumnFamily family, byte[] key, byte[] prior) {
        known(family, key, prior).now = null;
    }

    /** Deletes a large unread value of the LOG column family, which the digest does not cover. */
    public void deleteUnread(ColumnFamily family, byte[] key) {
        if (family == ColumnFamily.STATE) {
            throw new IllegalArgumentException("expected the LOG column family: rows of STATE are part of the digest");
        }
        if (checks == Checks.FULL) {
            deleteExisting(family, key);
            return;
        }
        overlay(family).addIfAbsent(key, UNREAD).now = null;
    }

    @Override
    public byte @Nullable [] get(ColumnFamily family, byte[] key) {
        return rows.get(family, key);
    }

    /** Cursor over the changes as of its opening: collect first, then change. */
    @Override
    public Cursor cursor(ColumnFamily family, KeyRange range) {
        return rows.cursor(family, range);
    }

    @Override
    public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
        return rows.floor(family, key, lowest);
    }

    /** Contribution of the STATE changes to the state digest. */
    public long digestChange() {
        long sum = 0;
        for (Overlaid row = state.first(); row != null; row = row.next) {
            if (row.isChanged()) {
                sum += hash(row.key, row.now) - hash(row.key, row.before);
            }
        }
        return sum;
    }

    private static long hash(byte[] key, byte @Nullable [] value) {
        return value == null ? 0 : RowHash.of(key, value);
    }

    /** Net changes for one atomic write. */
    public Changes changes() {
        Changes changes = new Changes();
        collect(ColumnFamily.LOG, log, changes);
        collect(ColumnFamily.STATE, state, changes);
        return changes;
    }

    private static void collect(ColumnFamily family, SortedRows overlay, Changes into) {
        for (Overlaid row = overlay.first(); row != null; row = row.next) {
            if (row.isChanged()) {
                into.add(row.change(family));
            }
        }
    }

    private Overlaid row(ColumnFamily family, byte[] key) {
        Overlaid present = overlay(family).get(key);
        return present != null ? present : overlay(family).addIfAbsent(key, base.get(family, key));
    }

    private Overlaid known(ColumnFamily family, byte[] key, byte @Nullable [] prior) {
        Overlaid row = overlay(family).addIfAbsent(key, checks == Checks.FULL ? base.get(family, key) : prior);
        if (!Arrays.equals(row.now, prior)) {
            throw broken(prior == null ? "expected no row" : "expected the row just read", family, key);
        }
        return row;
    }

    private SortedRows overlay(ColumnFamily family) {
        return family == ColumnFamily.STATE ? state : log;
    }

    private static BrokenStateException broken(String expected, ColumnFamily family, byte[] key) {
        return new BrokenStateException(expected + " at key " + HexFormat.of().formatHex(key) + " of " + family);
    }

    /** The rows that this transaction has touched, changed or not. */
    private final class Touched implements Overlay {
        @Override
        public @Nullable Change at(ColumnFamily family, byte[] key) {
            Overlaid row = overlay(family).get(key);
            return row == null ? null : row.change(family);
        }

        @Override
        public @Nullable Change before(ColumnFamily family, byte[] key) {
            Overlaid row = overlay(family).lower(key);
            return row == null ? null : row.change(family);
        }

        @Override
        public Iterator<Change> within(ColumnFamily family, KeyRange range) {
            return new Iterator<>() {
                private final int size = overlay(family).size();
                private @Nullable Overlaid next = overlay(family).ceiling(range.from());

                @Override
                public boolean hasNext() {
                    return next != null && range.isBelowEnd(next.key);
                }

                @Override
                public Change next() {
                    if (overlay(family).size() != size) {
                        throw new ConcurrentModificationException("expected no new row while a cursor is open");
                    }
                    Overlaid row = Objects.requireNonNull(next);
                    next = row.next;
                    return row.change(family);
                }
            };
        }
    }
}
