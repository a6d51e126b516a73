package dev.penstock.storage.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One difference between two versions of a table. It has no values of rows, and so no defaults.
 *
 * @param column the column's name after the change, or its last name; empty for a change of the whole table
 * @param from what was there before, as its {@link Kind} says; empty if nothing
 * @param to what is there afterwards
 */
public record TableChange(Kind kind, String column, String from, String to) {

    public enum Kind {
        /** From one name to another. */
        TABLE_RENAMED,
        /** The table has taken the name of another one, which is in {@code to}. */
        TABLE_REPLACED,
        TABLE_DROPPED,
        /** It is back in the publication, or has another row filter there. */
        TABLE_PUBLISHED,
        TABLE_UNPUBLISHED,
        /** Values may have changed without events. */
        TABLE_REWRITTEN,
        /** Rows may have come without events. */
        PARTITION_ATTACHED,
        /** A partition was detached, dropped, truncated or rewritten, so rows may have gone without events. */
        PARTITION_REMOVED,
        ANCESTORS_CHANGED,
        /** Its type is in {@code from}. */
        COLUMN_DROPPED,
        /** Its type is in {@code to}. */
        COLUMN_ADDED,
        /** The column may be one of the earlier ones in {@code from}, under a new name. */
        COLUMN_IN_DOUBT,
        COLUMN_RENAMED,
        TYPE_CHANGED,
        LABELS_CHANGED,
        NULLABILITY_CHANGED,
        KEY_CHANGED,
        REPLICA_IDENTITY_CHANGED;

        /** Its name in the API, such as {@code column_added}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the differences, with dropped columns before all other columns. Of two different tables only the names are compared. */
    public static List<TableChange> between(TableVersion before, TableVersion after) {
        List<TableChange> changes = new ArrayList<>();
        compare(
                changes,
                Kind.TABLE_RENAMED,
                "",
                before.name().text(),
                after.name().text());
        if (before.tableId() != after.tableId() || !before.replaces().equals(after.replaces())) {
            changes.add(
                    new TableChange(Kind.TABLE_REPLACED, "", "", after.name().text()));
        }
        if (before.tableId() != after.tableId()) {
            return changes;
        }
        if (after.isDropped() && !before.isDropped()) {
            changes.add(new TableChange(Kind.TABLE_DROPPED, "", "", ""));
        }
        compareMembership(changes, before.origin(), after.origin());
        compare(changes, Kind.ANCESTORS_CHANGED, "", ancestors(before), ancestors(after));
        for (TableColumn column : before.columns()) {
            if (after.column(column.id()).isEmpty()) {
                changes.add(new TableChange(
                        Kind.COLUMN_DROPPED, column.name(), column.type().declared(), ""));
            }
        }
        after.columns().forEach(column -> compareColumn(changes, before, column));
        compareKeys(changes, before, after);
        if (before.rewrites() != after.rewrites()) {
            changes.add(new TableChange(Kind.TABLE_REWRITTEN, "", "", ""));
        }
        comparePartitions(changes, before.origin().partitions(), after.origin().partitions());
        return changes;
    }

    /** A dump and restore gives the same entries of a publication other oids. */
    private static void compareMembership(List<TableChange> changes, TableOrigin before, TableOrigin after) {
        long was = before.terms().membership();
        long now = after.terms().membership();
        if (was != 0 && now != was && before.catalog() == after.catalog()) {
            changes.add(new TableChange(now < 0 ? Kind.TABLE_UNPUBLISHED : Kind.TABLE_PUBLISHED, "", "", ""));
        }
    }

    private static void comparePartitions(
            List<TableChange> changes, TableOrigin.Partitions before, TableOrigin.Partitions after) {
        if (before.attachments() != after.attachments()) {
            changes.add(new TableChange(Kind.PARTITION_ATTACHED, "", "", ""));
        }
        if (before.removals() != after.removals()) {
            changes.add(new TableChange(Kind.PARTITION_REMOVED, "", "", ""));
        }
    }

    private static void compareColumn(List<TableChange> changes, TableVersion before, TableColumn now) {
        String name = now.name();
        TableColumn was = before.column(now.id()).orElse(null);
        if (was == null) {
            changes.add(new TableChange(Kind.COLUMN_ADDED, name, "", now.type().declared()));
        } else {
            compare(changes, Kind.COLUMN_RENAMED, name, was.name(), name);
            compare(
                    changes,
                    Kind.TYPE_CHANGED,
                    name,
                    was.type().declared(),
                    now.type().declared());
            if (was.type().declared().equals(now.type().declared())) {
                compare(
                        changes,
                        Kind.TYPE_CHANGED,
                        name,
                        was.type().sql(),
                        now.type().sql());
                compare(
                        changes,
                        Kind.LABELS_CHANGED,
                        name,
                        list(was.type().labels()),
                        list(now.type().labels()));
            }
            compare(changes, Kind.NULLABILITY_CHANGED, name, nullability(was), nullability(now));
        }
        List<String> doubts = before.columns().stream()
                .filter(other -> now.mayBe().contains(other.id())
                        && (was == null || !was.mayBe().contains(other.id())))
                .map(TableColumn::name)
                .toList();
        compare(changes, Kind.COLUMN_IN_DOUBT, name, list(doubts), "");
    }

    private static void compareKeys(List<TableChange> changes, TableVersion before, TableVersion after) {
        if (!ids(before, before.key()).equals(ids(after, after.key()))) {
            changes.add(new TableChange(Kind.KEY_CHANGED, "", list(before.key()), list(after.key())));
        }
        boolean hasOtherIndex = after.replicaIdentity() == TableVersion.ReplicaIdentity.INDEX
                && !ids(before, before.identityColumns()).equals(ids(after, after.identityColumns()));
        if (before.replicaIdentity() != after.replicaIdentity() || hasOtherIndex) {
            changes.add(new TableChange(
                    Kind.REPLICA_IDENTITY_CHANGED,
                    "",
                    before.replicaIdentity().word(),
                    after.replicaIdentity().word()));
        }
    }

    private static void compare(List<TableChange> changes, Kind kind, String column, String from, String to) {
        if (!from.equals(to)) {
            changes.add(new TableChange(kind, column, from, to));
        }
    }

    private static List<Long> ids(TableVersion version, List<String> names) {
        return names.stream()
                .flatMap(name -> version.column(name).stream())
                .map(TableColumn::id)
                .toList();
    }

    private static String ancestors(TableVersion version) {
        return list(version.ancestors().stream()
                .map(ancestor -> ancestor.name().text())
                .toList());
    }

    private static String nullability(TableColumn column) {
        return column.notNull() ? "not null" : "null";
    }

    private static String list(List<String> names) {
        return String.join(", ", names);
    }
}
