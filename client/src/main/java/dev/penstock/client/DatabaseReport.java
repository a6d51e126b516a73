package dev.penstock.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the doctor found in a database.
 *
 * @param server product and version; empty without a connection
 * @param see page of the manual for this provider; null without a connection
 * @param failed number of findings with the status {@code fail}
 * @param applied statements that this request has run
 */
public record DatabaseReport(
        String database,
        String server,
        @Nullable String see,
        @Nullable List<String> notes,
        boolean reachable,
        int failed,
        List<Finding> findings,
        List<String> applied,
        List<Refused> refused) {

    /**
     * @param check stable id, such as {@code wal_level}
     * @param status {@code ok}, {@code warn}, {@code fail} or {@code skipped}
     */
    public record Finding(int number, String check, String title, String status, String found, String why, Fix fix) {}

    /**
     * @param safe true if the statements only add something
     * @param runnable true if Penstock runs the statements when it is asked for them
     */
    public record Fix(String text, List<String> sql, boolean safe, boolean runnable) {}

    /** A statement that was not applied, with the reason. */
    public record Refused(String sql, String detail) {}

    /** JSON of the HTTP API, in one line. */
    public String toJson() {
        return Json.text(this);
    }
}
