package dev.penstock.replicator.toast;

import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Tuple;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys of rows as the stream has them, and their hashes. Stateless. */
final class RowKeys {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private RowKeys() {}

    /** Returns the key of the row after the change, or the key that a delete frees. It is empty if one of its values is unknown. */
    static List<ByteBuffer> after(RowChange change, List<Integer> columns) {
        return of(change.newRow(), change instanceof PgOutputMessage.Update update ? update.old() : null, columns);
    }

    /** Returns the key of the row before an update. Postgres sends an old row whenever the key changes. */
    static List<ByteBuffer> before(PgOutputMessage.Update update, List<Integer> columns) {
        Tuple old = update.old();
        return old == null ? after(update, columns) : of(old, null, columns);
    }

    /** An unchanged TOAST value of the key comes in the old row. */
    private static List<ByteBuffer> of(Tuple row, @Nullable Tuple old, List<Integer> columns) {
        List<ByteBuffer> key = new ArrayList<>(columns.size());
        for (int i : columns) {
            Tuple holder = i < row.size() && row.isUnchanged(i) ? old : row;
            if (holder == null || i >= holder.size() || !holder.hasText(i)) {
                return List.of();
            }
            key.add(ByteBuffer.wrap(holder.bytes(), holder.start(i), holder.textBytes(i)));
        }
        return key;
    }

    /** Returns the hash of a row, or without a key that of its table. It is FNV-1a, with a zero after each text. */
    static long hash(int oid, List<ByteBuffer> key) {
        long hash = hash(FNV_OFFSET, oid);
        for (ByteBuffer text : key) {
            for (int i = text.position(); i <= text.limit(); i++) {
                hash = (hash ^ (i < text.limit() ? text.get(i) & 0xff : 0)) * FNV_PRIME;
            }
        }
        return hash(hash, 0L);
    }

    /** Returns the hash of a part of something, such as a column of a row. It is a step of SplitMix64. */
    static long hash(long whole, long part) {
        long hash = whole + (part + 1) * 0x9e3779b97f4a7c15L;
        hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
        return hash ^ (hash >>> 31);
    }
}
