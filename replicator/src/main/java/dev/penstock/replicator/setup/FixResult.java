package dev.penstock.replicator.setup;

import java.util.List;

/** Outcome of the statements that were to fix a database. */
public record FixResult(List<String> applied, List<Refused> refused) {

    public static final FixResult NONE = new FixResult(List.of(), List.of());

    /** @param detail the reason that Postgres gave, or why there was no connection */
    public record Refused(String sql, String detail) {}

    public FixResult {
        applied = List.copyOf(applied);
        refused = List.copyOf(refused);
    }
}
