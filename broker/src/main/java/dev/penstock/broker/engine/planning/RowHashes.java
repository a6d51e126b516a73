package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.ColumnValues;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The hashes by which an event stays in order with the others of its row. They are the stored ones, unless the version of the table leaves
 * columns of its key out of the order. Then all rows that agree in the other columns have one hash.
 *
 * @param key 0 without a key
 * @param oldKey a second hash, such as that before a change of the key; else 0
 */
record RowHashes(long key, long oldKey) {

    /** Returns null if the event lacks a column that is needed. */
    static @Nullable RowHashes of(LogBatch batch, int i, long subject) {
        if (!areCoarse(batch, i)) {
            return new RowHashes(batch.columns().keyHash(i), batch.columns().oldKeyHash(i));
        }
        TableVersion version = batch.version(i).orElseThrow();
        List<String> others = version.orderColumns().stream()
                .map(TableColumn::name)
                .filter(name -> !version.leftOutOfOrder().contains(name))
                .toList();
        if (others.isEmpty()) {
            return new RowHashes(hash(subject, ""), 0);
        }
        return new ColumnValues(others)
                .of(EventOrders.valuesAt(batch, i))
                .map(texts -> new RowHashes(
                        hash(subject, texts.after()),
                        texts.before().map(old -> hash(subject, old)).orElse(0L)))
                .orElse(null);
    }

    static boolean areCoarse(LogBatch batch, int i) {
        TableVersion version = batch.version(i).orElse(null);
        return version != null && !version.leftOutOfOrder().isEmpty();
    }

    /** The quote that marks a text is dropped, because a source can change its form of a bigint. Must not change. */
    private static long hash(long subject, String values) {
        return EventOrders.hash(subject, "row " + values.replace("'", ""));
    }
}
