package dev.penstock.storage.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the guard says about the tables of a publication. It is not stored. Tables are given by their {@linkplain TableName#text() names}.
 *
 * @param toFull for each table that lacks old values, what gives it and its partitions REPLICA IDENTITY FULL
 * @param ancestors for each partition that is published under its own name, the tables above it that are published as a whole, from the top
 * @param due the same for each single table and partition that is to have FULL by the source's definition, and has not
 * @param toTakeBack those of the definition whose FULL makes Postgres reject writes, and which the source's role can safely change back
 * @param rejected the tables whose writes Postgres rejects now
 * @param rejectedWithAllActions the first table whose writes it would reject if the publication had all actions
 * @param renamed the present names of the definition's tables that were renamed, by the names in the definition
 */
public record ReplicaIdentities(
        Map<String, IdentityAdvice> toFull,
        Map<String, List<TableName>> ancestors,
        Map<String, IdentityAdvice> due,
        List<String> toTakeBack,
        List<RejectedWrites> rejected,
        Optional<RejectedWrites> rejectedWithAllActions,
        Map<String, String> renamed) {

    public static final ReplicaIdentities UNKNOWN =
            new ReplicaIdentities(Map.of(), Map.of(), Map.of(), List.of(), List.of(), Optional.empty(), Map.of());

    public ReplicaIdentities {
        toFull = Map.copyOf(toFull);
        ancestors = Map.copyOf(ancestors);
        due = Map.copyOf(due);
        toTakeBack = List.copyOf(toTakeBack);
        rejected = List.copyOf(rejected);
        renamed = Map.copyOf(renamed);
    }

    /**
     * Returns the table that is to get old values for a reader of this published one. That is the topmost one above it which the reader
     * selects, because the reader gets its later partitions too.
     */
    public TableName wholeOf(TableName table, TableFilter reader) {
        return ancestors.getOrDefault(table.text(), List.of()).stream()
                .filter(reader::wants)
                .findFirst()
                .orElse(table);
    }

    /** Returns the tables that Penstock alters by itself, first those whose writes are rejected. */
    public List<String> toAlter() {
        return Stream.concat(
                        toTakeBack.stream(),
                        due.entrySet().stream()
                                .filter(table -> table.getValue().isRunnable())
                                .map(Map.Entry::getKey)
                                .sorted())
                .toList();
    }
}
