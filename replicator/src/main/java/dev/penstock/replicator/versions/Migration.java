package dev.penstock.replicator.versions;

import dev.penstock.storage.json.SchemaRecord;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.util.Optional;

/** The step from a table's last version, if it has one, to what it is at some later place. */
record Migration(Optional<TableVersion> before, TableVersion after) {

    /** Returns whether readers are told. A constraint changes no row, and a new table concerns them only if it replaces another. */
    boolean needsEvent() {
        return before.map(was -> TableChange.between(was, after).stream()
                        .anyMatch(change -> change.kind() != TableChange.Kind.NULLABILITY_CHANGED))
                .orElse(!after.replaces().isEmpty());
    }

    /** Returns whether the rows of its table, or of a table above it, may have changed without events. */
    boolean mayChangeRows() {
        boolean isFilledPartition =
                before.isEmpty() && !after.ancestors().isEmpty() && !after.has(TableTrait.BEGINS_EMPTY);
        return !after.isDerived() && (needsEvent() || isFilledPartition || after.has(TableTrait.NEW_FILE));
    }

    boolean needsVersion() {
        return before.filter(was -> was.origin().catalog() == after.origin().catalog()
                        && was.origin().attributes().equals(after.origin().attributes())
                        && hasSamePartitions(was.origin(), after.origin())
                        && was.origin().terms().lasting().equals(after.origin().terms())
                        && was.equals(NextVersion.copy(after, was.number(), after.state(), was.origin())))
                .isEmpty();
    }

    /** Their files count too, because the next leader tells a truncated partition by them. */
    private static boolean hasSamePartitions(TableOrigin was, TableOrigin now) {
        return was.partitions().equals(now.partitions())
                && (now.partitions().oids().isEmpty() || was.files() == now.files());
    }

    ChangeEvent event(SourcePosition at, long commitMicros, int xid) {
        EventSubject table = EventSubject.of(after);
        EventSubject subject = before.map(TableVersion::name)
                .filter(name -> !name.equals(after.name()))
                .map(table::renamedFrom)
                .orElse(table);
        return new ChangeEvent.Builder(at, Action.SCHEMA, subject)
                .commitMicros(commitMicros)
                .xid(xid)
                .barrier(true)
                .record(SchemaRecord.of(before, after))
                .build();
    }
}
