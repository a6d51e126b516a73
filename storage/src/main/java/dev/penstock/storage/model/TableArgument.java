package dev.penstock.storage.model;

import java.util.regex.Pattern;

/** Writes the name of a table into a command that a message suggests. Pure. */
public final class TableArgument {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@,=+-]+");

    private TableArgument() {}

    /**
     * Returns the name as one argument for a shell. A name with a backtick or a control character is left for the operator to
     * type, because it would end the command early.
     */
    public static String of(String table) {
        if (table.chars().anyMatch(c -> c == '`' || Character.isISOControl(c))) {
            return "TABLE";
        }
        return PLAIN.matcher(table).matches() ? table : "'" + table.replace("'", "'\\''") + "'";
    }
}
