package dev.penstock.expressions;

import dev.penstock.expressions.lineage.ColumnNames;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.OldRow;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.TableVersion;
import java.util.function.Supplier;

/**
 * One event of a stored batch. Bodies are asked for only when a member of one is wanted: before, nothing is decompressed.
 *
 * @param index place of the event in its batch
 */
public record EventAt(
        BatchHeader header, EventBatch.Columns columns, int index, Supplier<byte[]> bodies, ColumnNames names) {

    /** Makes an event whose columns are read by their own names only. */
    public EventAt(BatchHeader header, EventBatch.Columns columns, int index, Supplier<byte[]> bodies) {
        this(header, columns, index, bodies, ColumnNames.AS_WRITTEN);
    }

    /** Returns the stored fragment with the rare members of the metadata. It is empty for most events. */
    public JsonSlice unparsed() {
        return new EventValues.Stored(this).stored(EventBatch.FRAGMENTS);
    }

    /** Returns false only if the event names no changed column, as most updates do without REPLICA IDENTITY FULL. */
    public boolean hasOldValues() {
        return new EventValues.Stored(this).fragment(Fragment.CHANGES).length() > 0
                || unparsed().length() > 0;
    }

    /** Returns whether Postgres has sent the whole old row of this update, so that the event names all columns that have changed. */
    public boolean hasWholeOldRow() {
        return OldRow.stored(unparsed())
                .map(sent -> sent == OldRow.FULL)
                .orElseGet(
                        () -> names.version().filter(EventAt::hasFullIdentity).isPresent());
    }

    private static boolean hasFullIdentity(TableVersion table) {
        return table.replicaIdentity() == TableVersion.ReplicaIdentity.FULL;
    }

    /**
     * Returns whether a fragment would lack a column because Postgres has not sent its old value. That cannot be told without a version, and
     * the old values of documents do not come from Postgres.
     */
    boolean mayLackOldValue(Fragment fragment, String name) {
        Action action = columns.action(index);
        TableVersion table = names.version().orElse(null);
        if (table == null || table.isDerived() || names.type(name) == null) {
            return false;
        }
        if (action == Action.DELETE) {
            return fragment == Fragment.RECORD
                    || (fragment == Fragment.KEY && table.key().contains(names.column(name)));
        }
        return action == Action.UPDATE
                && fragment == Fragment.CHANGES
                && !hasWholeOldRow()
                && !(hasFullIdentity(table) ? table.key() : table.identityColumns()).contains(names.column(name));
    }

    EventAt assuming(String name, String column) {
        return new EventAt(header, columns, index, bodies, names.assuming(name, column));
    }

    EventSubject subject() {
        return header.subjects().get(columns.subject(index));
    }
}
