package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.ChangeFeed.Arrival;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.toast.HeldMessages.Held;
import dev.penstock.storage.model.Lsn;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * What the following messages tell about the keys of one table: where a key loses its row or gets another one, and up to which transactions
 * that is known. It outlasts a query, so that a message far ahead is looked at only once. Does no IO. One thread.
 */
final class KeyHistory {

    private static final int PAGE_BITS = 12;

    /** The committed transactions among neighbouring ids. */
    private static final class Page {
        final BitSet xids = new BitSet();
        long lastPlace;
    }

    private final Relation relation;
    private final List<Integer> keyColumns;

    /** The last end of each key, by its hash and in the order of the places. Two keys with one hash can only cost a value. */
    private final SequencedMap<Long, Long> ends = new LinkedHashMap<>();

    private final Map<Integer, Page> committed = new HashMap<>();
    private long endOfAll = -1;
    private Relation table;
    private List<Integer> columns;
    private long nextPlace;
    private int xid;
    private Lsn reached = Lsn.ZERO;

    /** Begins after the present message, which has this place and transaction. */
    KeyHistory(Relation relation, List<Integer> keyColumns, long place, int xid) {
        this.relation = relation;
        this.keyColumns = keyColumns;
        this.table = relation;
        this.columns = keyColumns;
        this.nextPlace = place + 1;
        this.xid = xid;
    }

    boolean isOf(Relation announced, List<Integer> key) {
        return relation.equals(announced) && keyColumns.equals(key);
    }

    long nextPlace() {
        return nextPlace;
    }

    int keys() {
        return ends.size();
    }

    /** Returns the LSN up to which it knows all commits. */
    Lsn reached() {
        return reached;
    }

    /** Returns whether it knows all changes of a transaction. It never knows the id of a subtransaction. */
    boolean hasCommitOf(int writer) {
        Page page = committed.get(writer >>> PAGE_BITS);
        return page != null && page.xids.get(inPage(writer));
    }

    private static int inPage(int xid) {
        return xid & ((1 << PAGE_BITS) - 1);
    }

    boolean endsAfter(List<ByteBuffer> key, long place) {
        return Math.max(endOfAll, ends.getOrDefault(hash(key), -1L)) > place;
    }

    void forgetBefore(long place) {
        while (!ends.isEmpty() && ends.firstEntry().getValue() < place) {
            ends.pollFirstEntry();
        }
        committed.values().removeIf(page -> page.lastPlace < place);
    }

    /** Takes the message at {@link #nextPlace}. */
    void pass(Held one) {
        nextPlace = one.place() + 1;
        switch (one.message()) {
            case null -> {
                if (one.arrival() == Arrival.KEEPALIVE) {
                    reached = reached.max(one.lsn());
                } else {
                    // Postgres has left changes out.
                    endOfAll = one.place();
                }
            }
            case PgOutputMessage.Begin begin -> xid = begin.xid();
            case PgOutputMessage.Commit commit -> {
                Page page = committed.computeIfAbsent(xid >>> PAGE_BITS, _ -> new Page());
                page.xids.set(inPage(xid));
                page.lastPlace = one.place();
                reached = reached.max(commit.endLsn());
            }
            case Relation announced
            when announced.oid() == relation.oid() -> {
                columns = moved(announced);
                table = announced;
            }
            case PgOutputMessage.Truncate truncate -> {
                for (int oid : truncate.relations()) {
                    endOfAll = oid == relation.oid() ? one.place() : endOfAll;
                }
            }
            case RowChange change when ReselectBatch.isOfTable(change, table) -> pass(change, one.place());
            default -> {}
        }
    }

    private void pass(RowChange change, long place) {
        if (change instanceof PgOutputMessage.Update update && update.old() == null) {
            return;
        }
        List<ByteBuffer> after = ReselectBatch.keyAfter(change, columns);
        List<ByteBuffer> before = change instanceof PgOutputMessage.Update update
                ? ReselectBatch.key(update.old(), null, columns)
                : List.of();
        if (!before.equals(after)) {
            ends.putLast(hash(before), place);
            ends.putLast(hash(after), place);
        }
    }

    /** Finds the columns of the key in a new announcement by their names, or else by their places, which a rename keeps. */
    private List<Integer> moved(Relation announced) {
        List<String> names =
                announced.columns().stream().map(Relation.Column::name).toList();
        return columns.stream()
                .map(i -> {
                    int named = names.indexOf(table.columns().get(i).name());
                    return named >= 0 ? named : i;
                })
                .filter(i -> i < names.size())
                .toList();
    }

    /** FNV-1a, with a zero after each text. */
    private static long hash(List<ByteBuffer> key) {
        long hash = 0xcbf29ce484222325L;
        for (ByteBuffer text : key) {
            for (int i = text.position(); i <= text.limit(); i++) {
                hash = (hash ^ (i < text.limit() ? text.get(i) & 0xff : 0)) * 0x100000001b3L;
            }
        }
        return hash;
    }
}
