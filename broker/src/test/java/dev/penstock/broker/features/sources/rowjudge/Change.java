package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * One committed change of a row, as the trigger has recorded it. The rows have the names that their columns had then.
 *
 * @param number rises in the order of the WAL, because a story has one writer
 * @param partition the table that stores the row, which is the table itself if that has no partitions
 * @param before a missing node for an insert
 * @param after a missing node for a delete
 * @param isFull whether the table that stores the row had REPLICA IDENTITY FULL
 */
record Change(
        long number,
        long xid,
        String table,
        String partition,
        String action,
        JsonNode before,
        JsonNode after,
        boolean isFull) {
    boolean isUpdate() {
        return action.equals("update");
    }

    boolean isDelete() {
        return action.equals("delete");
    }

    @Override
    public String toString() {
        String changed = isUpdate()
                ? after.properties().stream()
                        .filter(member -> !member.getValue().equals(before.path(member.getKey())))
                        .map(member -> "%s from %s to %s"
                                .formatted(
                                        member.getKey(),
                                        Violation.brief(before.path(member.getKey())),
                                        Violation.brief(member.getValue())))
                        .toList()
                        .toString()
                : "";
        return "%d, %s in %s%s of %s %s"
                .formatted(
                        number,
                        action,
                        partition,
                        isFull ? " (FULL)" : "",
                        Violation.brief(before.isMissingNode() ? after : before),
                        changed)
                .strip();
    }
}
