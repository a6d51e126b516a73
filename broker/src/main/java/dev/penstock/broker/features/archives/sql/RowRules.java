package dev.penstock.broker.features.archives.sql;

import dev.penstock.broker.features.destinations.copies.HarmlessChanges;
import dev.penstock.sinks.Migration;
import dev.penstock.storage.model.TableArgument;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Lists when the events of a table are known to tell its rows. They do from the end of a backfill on, if the table has no {@link #obstacle},
 * and if no gap and no {@link #harm} has come since that backfill began. Pure.
 */
public final class RowRules {

    private static final List<Map.Entry<TableTrait, String>> ACTIONS = List.of(
            Map.entry(TableTrait.NO_INSERTS, "inserts"),
            Map.entry(TableTrait.NO_UPDATES, "updates"),
            Map.entry(TableTrait.NO_DELETES, "deletes"),
            Map.entry(TableTrait.NO_TRUNCATES, "truncates"));

    /**
     * Something that no backfill cures.
     *
     * @param cause can follow "because"
     * @param cure an imperative
     */
    public record Obstacle(String cause, String cure) {}

    private RowRules() {}

    /** Returns why the events of a version that is not dropped cannot be followed. */
    public static Optional<Obstacle> obstacle(TableVersion table) {
        return unsent(table).or(() -> lackingKey(table));
    }

    /** Returns why the stream lacks changes of a version that is not dropped. */
    static Optional<Obstacle> unsent(TableVersion table) {
        long membership = table.origin().terms().membership();
        if (membership == TableOrigin.Terms.UNDER_OTHER_NAME) {
            return obstacle(
                    "the publication sends its changes under the name of its root",
                    "ask for the root, or set publish_via_partition_root to false");
        }
        if (membership < 0) {
            return obstacle("it is not in the publication", "publish it");
        }
        String actions = ACTIONS.stream()
                .filter(action -> table.has(action.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining(" and "));
        if (!actions.isEmpty()) {
            return obstacle(
                    "the publication leaves out " + actions,
                    "set its option publish to 'insert, update, delete, truncate'");
        }
        if (table.has(TableTrait.ROW_FILTER)) {
            return obstacle("the publication has a row filter for it", "publish it without WHERE");
        }
        return table.has(TableTrait.UNSENT_PARTS)
                ? obstacle(
                        "it has an unlogged or foreign partition, or another table inherits from it",
                        "make such a table logged, or detach it")
                : Optional.empty();
    }

    /** Returns why the partitions that the stream has may not be all partitions of the tables above this one. */
    public static Optional<Obstacle> obstacleOfWhole(TableVersion partition) {
        return partition.has(TableTrait.WHOLE_ROOT)
                ? Optional.empty()
                : obstacle(
                        "the publication was not known to send all its partitions",
                        "publish the topmost partitioned table itself, with no unlogged or foreign partition, or ask for each partition");
    }

    private static Optional<Obstacle> lackingKey(TableVersion table) {
        if (table.key().isEmpty()) {
            return obstacle(
                    "it has no key, or the archive hides a column of its key",
                    "give it a primary key that the archive shows");
        }
        boolean tellsOldKeys = table.replicaIdentity() != TableVersion.ReplicaIdentity.INDEX
                || table.identityColumns().containsAll(table.key());
        return tellsOldKeys
                ? Optional.empty()
                : obstacle(
                        "its replica identity lacks a column of its key",
                        "run penstock sources replica-identity --table "
                                + TableArgument.of(table.name().exactText()));
    }

    private static Optional<Obstacle> obstacle(String cause, String cure) {
        return Optional.of(new Obstacle(cause, cure));
    }

    /**
     * Returns why a backfill that began before the later of two versions of a table does not tell the rows after it.
     *
     * @return words that can follow "because"
     */
    public static Optional<String> harm(TableVersion before, TableVersion after) {

        String kinds = TableChange.between(before, after).stream()
                .filter(change -> !isHarmless(change, new Migration(before, after)))
                .map(change -> change.kind().word())
                .distinct()
                .collect(Collectors.joining(", "));
        if (kinds.isEmpty() && after.has(TableTrait.NEW_FILE)) {
            kinds = "a new file, as after SET UNLOGGED or VACUUM FULL";
        }
        return kinds.isEmpty()
                ? obstacle(before).map(was -> "for some time " + was.cause())
                : Optional.of("its rows may have changed without events (" + kinds + ")");
    }

    /** A query follows a table and its columns by their ids, so names do not matter. */
    private static boolean isHarmless(TableChange change, Migration migration) {
        return switch (change.kind()) {
            case TABLE_RENAMED, COLUMN_DROPPED, COLUMN_RENAMED -> true;
            // If it has its own name back, it is not known whose events had that name meanwhile.
            case TABLE_REPLACED ->
                !migration.before().name().equals(migration.after().name());
            case COLUMN_ADDED ->
                migration
                        .after()
                        .column(change.column())
                        .flatMap(DuckValues::ofOldRows)
                        .isPresent();
            default -> HarmlessChanges.keepsRows(change, migration);
        };
    }

    /** Returns whether a version counts as a backfill that begins and ends at its offset. */
    public static boolean beginsEmpty(TableVersion table) {
        return table.has(TableTrait.BEGINS_EMPTY) && !table.isPreview() && !table.isDropped();
    }
}
