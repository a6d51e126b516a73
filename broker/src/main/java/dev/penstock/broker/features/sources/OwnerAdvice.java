package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import java.util.List;
import java.util.regex.Pattern;

/** The error for statements that Postgres has refused. Pure. */
final class OwnerAdvice {

    private static final Pattern OF_PRIVILEGE = Pattern.compile("must be (owner|superuser)|permission denied");

    private OwnerAdvice() {}

    static boolean isNeededFor(String detail) {
        return OF_PRIVILEGE.matcher(detail).find();
    }

    /** @param owner the role that may run the statements, such as "the owner of the tables" */
    static Refused refusal(String owner, List<String> statements, String detail) {
        String sql = String.join("; ", statements);
        return new Refused(
                ErrorCode.SOURCE_CONFLICT,
                "Run this as " + owner + ", and then repeat the request: `"
                        + (statements.size() == 1 ? sql : "BEGIN; " + sql + "; COMMIT") + "`\nReason: " + detail
                        + "\nOr: Repeat the command with --as and that role, whose password is in PGPASSWORD (in the API, 'as').");
    }
}
