package dev.penstock.broker.features.tables.api;

import dev.penstock.broker.features.tables.TableHistories;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One version of a table as the API shows it. It has no defaults of columns, because they are values of rows. */
record TableDescription(
        @Safe String name,

        @Safe @Doc("A rename keeps it. A table that is created again gets another one.")
        int id,

        @Safe @Doc("The versions of all tables of a stream are numbered together.")
        int version,

        @Safe boolean dropped,

        @Safe @Doc("The version applies from this offset on.") @As(Codecs.Offset.class)
        long offset,

        @Safe @Doc("The migration may have been earlier.") Instant storedAt,
        @Safe List<ColumnDescription> columns,
        @Safe List<String> key,
        @Safe TableVersion.ReplicaIdentity replicaIdentity,

        @Safe @Doc("The tables of which it is a partition or a child, the nearest first.")
        List<String> ancestors,

        @Safe @Doc("The differences from the stored version before it.")
        List<SchemaChange> changes) {

    record ColumnDescription(
            @Safe String name,
            @Safe String type,

            @Safe @Doc("False if the column is known to be NOT NULL.")
            boolean nullable,

            @Safe @Doc("The labels of an enum.") List<String> labels,

            @Safe @Doc("Earlier columns that this one may be, because Postgres left open whether they were renamed.")
            List<String> mayBe) {}

    record SchemaChange(
            @Safe TableChange.Kind kind,
            @Safe Optional<String> column,
            @Safe Optional<String> from,
            @Safe Optional<String> to,

            @Safe @Doc("The change as a sentence for people.")
            String text) {}

    static TableDescription of(TableVersion version, TableHistories histories, StreamState stream) {
        StreamTables.Stored stored = histories.stored(version);
        return new TableDescription(
                version.name().text(),
                version.tableId(),
                version.number(),
                version.isDropped(),
                stream.shown(stored.offset()),
                Instant.ofEpochMilli(stored.wallMillis()),
                version.columns().stream()
                        .map(column -> column(column, histories.doubts(version, column)))
                        .toList(),
                version.key(),
                version.replicaIdentity(),
                version.ancestors().stream()
                        .map(ancestor -> ancestor.name().text())
                        .toList(),
                histories.changes(version).stream()
                        .map(change -> change(change, histories.hasSuccessor(version)))
                        .toList());
    }

    private static ColumnDescription column(TableColumn column, List<String> doubts) {
        ColumnType type = column.type();
        return new ColumnDescription(column.name(), type.declared(), !column.notNull(), type.labels(), doubts);
    }

    private static SchemaChange change(TableChange change, boolean hasSuccessor) {
        return new SchemaChange(
                change.kind(),
                given(change.column()),
                given(change.from()),
                given(change.to()),
                sentence(change, hasSuccessor));
    }

    private static Optional<String> given(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static String sentence(TableChange change, boolean hasSuccessor) {
        String column = change.column();
        String fromTo = " from " + given(change.from()).orElse("none") + " to "
                + given(change.to()).orElse("none") + ".";
        return switch (change.kind()) {
            case TABLE_RENAMED -> "The table was renamed" + fromTo;
            case TABLE_REPLACED -> "The table has taken the place of another one with the name " + change.to() + ".";
            case TABLE_DROPPED ->
                hasSuccessor ? "An earlier table with this name was dropped." : "The table was dropped.";
            case TABLE_PUBLISHED -> "The table was published again, so rows may have come or gone without events.";
            case TABLE_UNPUBLISHED -> "The publication has stopped sending changes under this table's name.";
            case PARTITION_ATTACHED -> "A partition was attached, so rows may have come without events.";
            case PARTITION_REMOVED ->
                "A partition was detached, dropped, truncated or rewritten, so rows may have gone without events.";
            case TABLE_REWRITTEN -> "The table was rewritten, so values may have changed without events.";
            case ANCESTORS_CHANGED -> "Its parent tables changed" + fromTo;
            case COLUMN_DROPPED -> "The column " + column + " was dropped.";
            case COLUMN_ADDED -> "The column " + column + " was added with the type " + change.to() + ".";
            case COLUMN_IN_DOUBT ->
                "Postgres left open whether " + column + " is a new column or another name for " + change.from() + ".";
            case COLUMN_RENAMED -> "The column " + change.from() + " was renamed to " + change.to() + ".";
            case TYPE_CHANGED -> "The type of " + column + " changed" + fromTo;
            case LABELS_CHANGED -> "The labels of " + column + " changed" + fromTo;
            // The constraint can be older than the version, because the catalog does not tell when it was added.
            case NULLABILITY_CHANGED ->
                "From here on, the column " + column
                        + (change.to().equals("null") ? " may be null." : " is known to be NOT NULL.");
            case KEY_CHANGED -> "The key changed" + fromTo;
            case REPLICA_IDENTITY_CHANGED -> "The replica identity changed" + fromTo;
        };
    }
}
