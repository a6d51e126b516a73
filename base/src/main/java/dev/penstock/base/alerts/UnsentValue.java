package dev.penstock.base.alerts;

/**
 * A column whose value an expression has needed, and Postgres has not sent.
 *
 * @param isOld true for the value before an update or a delete, and false for a large value that an update did not change
 */
public record UnsentValue(String table, String column, boolean isOld) {

    /** Returns the command, in backticks, after which the events of the table have such values. */
    public String cure(String source) {
        return "`penstock sources replica-identity --table " + Words.tableArgument(table) + " " + source + "`";
    }
}
