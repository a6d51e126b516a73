package dev.penstock.base.ports;

import dev.penstock.storage.model.TableArgument;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One case of a risk, with the ways out of it.
 *
 * @param sql the statements that cure it; empty if none are known to be safe
 * @param alternative a sentence about what works without them; may be empty
 * @param needsFullIdentity the tables whose REPLICA IDENTITY FULL cures it; none if the guard sees an obstacle to that
 */
public record Hazard(Risk risk, String cause, String sql, String alternative, List<String> needsFullIdentity) {

    private static final int MAX_NAMED_TABLES = 5;

    /** A table can have thousands of partitions, whose statements would bury the cause. */
    private static final int MAX_SQL_IN_TEXT = 2_000;

    public Hazard {
        needsFullIdentity = List.copyOf(needsFullIdentity);
    }

    public static Hazard of(Risk risk, String cause, String alternative) {
        return new Hazard(risk, cause, "", alternative, List.of());
    }

    /** Returns the ways out apart from the SQL, as sentences without the last full stop. It may be empty. */
    public String advice() {
        if (needsFullIdentity.isEmpty()) {
            return alternative;
        }
        String tables = needsFullIdentity.stream()
                .limit(MAX_NAMED_TABLES)
                .map(table -> " --table " + TableArgument.of(table))
                .collect(Collectors.joining());
        return (alternative.isEmpty() ? "" : alternative + ". ") + "`penstock sources replica-identity" + tables
                + "` helps"
                + (needsFullIdentity.size() > MAX_NAMED_TABLES ? ", if you add the other tables" : "")
                + ", at the cost of the whole old row in the WAL for each update and delete";
    }

    /** Returns the cause with its cures, for people. */
    public String text() {
        boolean showsSql = !sql.isEmpty() && (needsFullIdentity.isEmpty() || sql.length() <= MAX_SQL_IN_TEXT);
        return cause
                + (advice().isEmpty() ? "" : ". " + advice())
                + (showsSql ? (needsFullIdentity.isEmpty() ? ". Run: " : ". Or run: ") + sql : "");
    }
}
