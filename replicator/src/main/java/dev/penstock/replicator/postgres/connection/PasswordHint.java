package dev.penstock.replicator.postgres.connection;

import java.util.regex.Pattern;

/** Names what looks like a slip in a password that Postgres has refused, without quoting any of it. Pure. */
final class PasswordHint {

    /** Spaces of any kind, control characters, and characters without width, such as a byte-order mark. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cc}\\p{Cf}]");

    private static final Pattern QUOTED = Pattern.compile("\".*\"|'.*'");
    private static final Pattern PGPASS_LINE = Pattern.compile("[^:]+:([0-9]+|\\*):[^:]+:[^:]+:.+");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?i)(export )?\\w*password ?=.+");

    private PasswordHint() {}

    /** Returns a clause that ends with a semicolon and a space, or nothing if the password looks usual. */
    static String of(String password) {
        if (password.isEmpty()) {
            return "";
        }
        if (password.strip().lines().count() > 1) {
            return "the password has several lines, but its file or variable must hold nothing else; ";
        }
        if (isInvisible(password.charAt(0)) || isInvisible(password.charAt(password.length() - 1))) {
            return "the password begins or ends with a space, a line end or another invisible character, which counts"
                    + " as a part of it; ";
        }
        if (QUOTED.matcher(password).matches()) {
            return "the password stands in quotes, which count as a part of it; ";
        }
        if (PGPASS_LINE.matcher(password).matches()
                || ASSIGNMENT.matcher(password).matches()) {
            return "the password looks like a line of a .pgpass or .env file, but its file must hold the password"
                    + " alone; ";
        }
        return "";
    }

    private static boolean isInvisible(char c) {
        return INVISIBLE.matcher(String.valueOf(c)).matches();
    }
}
