package dev.penstock.base.ports;

import java.util.List;

/**
 * One case of a risk, with the ways out of it.
 *
 * @param sql the statements that cure it; empty if there are none
 * @param alternative a sentence about what works without them; may be empty
 * @param needsFullIdentity the tables whose REPLICA IDENTITY FULL cures it
 */
public record Hazard(Risk risk, String cause, String sql, String alternative, List<String> needsFullIdentity) {

    public Hazard {
        needsFullIdentity = List.copyOf(needsFullIdentity);
    }

    public static Hazard of(Risk risk, String cause, String alternative) {
        return new Hazard(risk, cause, "", alternative, List.of());
    }

    /** Returns the cause with its cures, for people. */
    public String text() {
        return cause
                + (alternative.isEmpty() ? "" : ". " + alternative)
                + (needsFullIdentity.isEmpty()
                        ? ""
                        : ". `penstock sources replica-identity` or this SQL helps, at the cost of the whole old row in the WAL for each update and delete")
                + (sql.isEmpty() ? "" : ". Run: " + sql);
    }
}
