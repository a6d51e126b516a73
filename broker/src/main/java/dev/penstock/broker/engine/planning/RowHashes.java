package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.ColumnValues;
import dev.penstock.expressions.EventAt;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.RowIdentity;
import dev.penstock.storage.model.TableVersion;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/**
 * The hashes by which an event stays in order with the others of its row. They are the stored ones, unless the table's {@link RowIdentity} needs
 * the values of the event.
 *
 * @param key 0 without a key
 * @param oldKey a second hash, such as that before a change of the key; else 0
 */
record RowHashes(long key, long oldKey) {

    /** Returns null if the event lacks a value that is needed. */
    static @Nullable RowHashes of(LogBatch batch, int i, long subject) {
        if (!needValues(batch, i)) {
            return new RowHashes(batch.columns().keyHash(i), batch.columns().oldKeyHash(i));
        }

        RowIdentity identity = RowIdentity.of(batch.version(i).orElseThrow());
        if (identity.columns().isEmpty()) {
            return new RowHashes(hash(subject, ""), 0);
        }
        if (identity.basis() == RowIdentity.Basis.WHOLE_ROW && lacksOldValues(batch, i, identity)) {
            return null;
        }

        return new ColumnValues(identity.columns())
                .of(EventOrders.valuesAt(batch, i))
                .map(texts -> new RowHashes(
                        hash(subject, texts.after()),
                        texts.before().map(old -> hash(subject, old)).orElse(0L)))
                .orElse(null);
    }

    static boolean needValues(LogBatch batch, int i) {
        TableVersion version = batch.version(i).orElse(null);
        return version != null && RowIdentity.needsValues(version);
    }

    /** A partition can have had another replica identity than the catalog showed later, and old values can be too large for their event. */
    private static boolean lacksOldValues(LogBatch batch, int i, RowIdentity identity) {
        if (batch.columns().action(i) != Action.UPDATE) {
            return false;
        }
        EventAt update = batch.valuesAt(i);
        return !update.hasWholeOldRow()
                || (update.unparsed().length() > 0
                        && !Collections.disjoint(
                                Omissions.oldValuesOf(batch.decoded().event(i)), identity.columns()));
    }

    /** The quote that marks a text is dropped, because a source can change its form of a bigint. Must not change. */
    private static long hash(long subject, String values) {
        return EventOrders.hash(subject, "row " + values.replace("'", ""));
    }
}
