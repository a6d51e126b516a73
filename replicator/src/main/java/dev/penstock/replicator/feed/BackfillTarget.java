package dev.penstock.replicator.feed;

import dev.penstock.storage.model.TableName;
import java.util.Optional;

/**
 * A table that a backfill would read, as the catalog has it now.
 *
 * @param obstacle why that would fail, with the remedy
 * @param lacksOnlyKey true if the obstacle does not hold for a copy in Postgres, which needs no key
 */
public record BackfillTarget(TableName table, Optional<String> obstacle, boolean lacksOnlyKey) {

    public static BackfillTarget of(TableName table) {
        return new BackfillTarget(table, Optional.empty(), false);
    }

    public static BackfillTarget refused(TableName table, String obstacle) {
        return new BackfillTarget(table, Optional.of(obstacle), false);
    }
}
