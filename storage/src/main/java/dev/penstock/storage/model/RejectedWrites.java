package dev.penstock.storage.model;

import java.util.List;

/**
 * The finding that Postgres rejects the application's writes to a table because it is published, or will once it is.
 *
 * @param actions such as {@code UPDATEs and DELETEs}
 * @param cause a clause that follows "because"
 * @param lacksIdentity true if that cause is that the table has no usable replica identity
 * @param cure the statements after which Postgres accepts the writes; none if a person has to decide something first
 * @param advice a sentence, without its full stop, about what helps beside the statements or in their place; may be empty
 */
public record RejectedWrites(
        String table, String actions, String cause, boolean lacksIdentity, List<String> cure, String advice) {

    public RejectedWrites {
        cure = List.copyOf(cure);
    }

    /** Returns the finding as a sentence without its full stop. */
    public String finding() {
        return "Postgres refuses the application's " + actions + " of " + table + ", because " + cause;
    }

    /** Returns the same for a table that is yet to be published. */
    public String forecast() {
        return "Postgres would refuse the application's " + actions + " of " + table + ", because " + cause;
    }

    /** Returns the finding, and then the way back. */
    public String sentence() {
        return finding()
                + (advice.isEmpty() ? "" : ". " + advice)
                + (cure.isEmpty() ? "" : ". Run: " + String.join("; ", cure));
    }

    /** Returns what must be done before the table is published, without SQL. */
    public String obstacle() {
        return forecast() + ". "
                + (advice.isEmpty()
                        ? "`penstock sources check --table " + TableArgument.of(table) + "` prints the SQL that helps"
                        : advice);
    }
}
