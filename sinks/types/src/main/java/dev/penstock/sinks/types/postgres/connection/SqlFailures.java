package dev.penstock.sinks.types.postgres.connection;

import static java.util.Map.entry;

import dev.penstock.sinks.Outcome;
import dev.penstock.storage.model.Failure;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/**
 * Says whose fault an error of Postgres is. The reasons are made of the error's code and of the names in it, because its
 * message can have values of rows. Pure.
 */
public final class SqlFailures {

    public static final String NOT_NULL = "23502";
    public static final String CANCELED = "57014";
    public static final String NO_PRIVILEGE = "42501";

    private static final int MAX_MESSAGE_CHARACTERS = 300;

    /** By SQLSTATE, or by its class. */
    private static final Map<String, String> MEANINGS = Map.ofEntries(
            entry("22", "a value does not fit the type of its column"),
            entry("22001", "a value is too long for its column"),
            entry("22003", "a number is out of the range of its column"),
            entry("22P05", "a value has a character that the destination cannot store"),
            entry("23", "the row violates a constraint"),
            entry(NOT_NULL, "the row has null in a column that is NOT NULL"),
            entry("23001", "the change violates a foreign key"),
            entry("23P01", "the row violates an exclusion constraint"),
            entry("23503", "the change violates a foreign key"),
            entry("23505", "the row violates a unique index"),
            entry("23514", "the row violates a check constraint, or belongs to no partition"),
            entry("25006", "the database is read-only"),
            entry("40", "the transaction conflicted with another one"),
            entry("42501", "the role lacks a privilege, or row-level security refuses the row"),
            entry("53", "the server lacks memory, connections or disk space"),
            entry("53100", "the server's disk is full"),
            entry("54", "the row exceeds a limit of Postgres, such as 2,704 bytes for an entry of an index"),
            entry("55P03", "another transaction holds a lock for too long"),
            entry("57", "the server ended the connection"),
            entry(CANCELED, "a statement took too long"),
            entry("P0", "a trigger raised an error"));

    private static final Set<String> OF_VALUES = Set.of("22", "54", NOT_NULL, "23514");

    /** These depend on other rows, or come from a trigger, so the event may succeed later. */
    private static final Set<String> OF_OTHER_ROWS = Set.of("09", "21", "23", "27", "2F", "38", "39", "44", "P0");

    private static final Set<String> OF_SETTINGS = Set.of("0A", "28", "3D", "3F", "42");

    /** The functions of Postgres whose messages about privileges and settings have only names. */
    private static final Set<String> WITHOUT_VALUES =
            Set.of("aclcheck_error", "set_config_option", "set_config_option_ext", "set_config_with_handle");

    private SqlFailures() {}

    public static String state(SQLException e) {
        String state = e.getSQLState();
        return state == null || state.length() != 5 ? "08000" : state;
    }

    public static Optional<ServerErrorMessage> details(SQLException e) {
        return e instanceof PSQLException ofDriver
                ? Optional.ofNullable(ofDriver.getServerErrorMessage())
                : Optional.empty();
    }

    public static boolean isOfForeignKey(SQLException e) {
        return state(e).equals("23503") || state(e).equals("23001");
    }

    public static boolean isOfEvent(Outcome outcome) {
        return outcome.fault() == Outcome.Fault.EVENT || outcome.fault() == Outcome.Fault.INVALID_EVENT;
    }

    public static Outcome of(SQLException e) {
        boolean isTimeout = state(e).equals(CANCELED)
                || state(e).equals("55P03")
                || chain(e).anyMatch(SocketTimeoutException.class::isInstance);
        return isTimeout ? outcome(e).timedOut() : outcome(e);
    }

    private static Outcome outcome(SQLException e) {
        if (chain(e).anyMatch(LimitedSocket.ResponseTooLarge.class::isInstance)) {
            return Outcome.tooLarge(
                    "the response of Postgres is larger than the limit of " + (LimitedSocket.MAX_RESPONSE_BYTES >> 20)
                            + " MiB, as it is if a large value does not fit the type of its column; see the destination's log");
        }
        Optional<ServerErrorMessage> details = details(e);
        String state = state(e);
        String kind = state.substring(0, 2);
        if (details.isEmpty()) {
            // The driver refuses a zero byte in a text.
            return kind.equals("22")
                    ? Outcome.invalid(Failure.of("a value has a character that Postgres cannot store"))
                    : Outcome.unavailable(
                            Failure.of("the connection to Postgres failed").quoting(": " + causes(e)));
        }
        Failure reason = reason(state, details.get());
        if (OF_VALUES.contains(state) || OF_VALUES.contains(kind)) {
            return Outcome.invalid(reason);
        }
        if (OF_SETTINGS.contains(kind)) {
            return Outcome.needsRepair(reason.then("; correct the tables or the role's privileges at the destination"));
        }
        boolean raised = "exec_stmt_raise".equals(details.get().getRoutine());
        return raised || OF_OTHER_ROWS.contains(kind) ? Outcome.rejected(reason) : Outcome.unavailable(reason);
    }

    private static Failure reason(String state, ServerErrorMessage details) {
        Failure meaning = WITHOUT_VALUES.contains(String.valueOf(details.getRoutine()))
                ? Failure.foreign(shortened(details.getMessage()))
                : Failure.of(MEANINGS.getOrDefault(
                        state, MEANINGS.getOrDefault(state.substring(0, 2), "Postgres refused a statement")));
        return meaning.citing(Failure.of("SQLSTATE " + state)
                .quoting(named("table", details.getTable())
                        + named("column", details.getColumn())
                        + named("constraint", details.getConstraint())));
    }

    private static String named(String kind, @Nullable String name) {
        return name == null ? "" : ", " + kind + " " + shortened(name);
    }

    /** No row has been sent at this point, so the message can be shown. */
    static Outcome ofLogin(SQLException e, Server server) {
        String state = state(e);
        Failure reason = Failure.of("cannot connect").quoting(" to " + server + ": " + causes(e));
        boolean refusedByDriver = details(e).isEmpty() && state.equals("08004");
        if (state.startsWith("28") && causes(e).contains("PAM authentication")) {
            return Outcome.misconfigured(
                    reason.then(
                            "; on RDS the role logs in with IAM, so the sink needs an entry in aws.rds_logins and the permission rds-db:connect"));
        }
        if (state.startsWith("28") || state.equals("3D000") || state.equals("42501") || refusedByDriver) {
            return Outcome.misconfigured(reason.then("; correct the settings database and password"));
        }
        boolean otherName = String.valueOf(e.getMessage()).contains("PgjdbcHostnameVerifier");
        if (otherName || chain(e).anyMatch(CertificateException.class::isInstance)) {
            return Outcome.misconfigured("the certificate of " + server.places()
                    + (otherName
                            ? " is for another host; correct the host in the setting database"
                            : " is not trusted or has expired; give its authority in the setting tls_ca"));
        }
        return Outcome.unavailable(reason);
    }

    private static Stream<Throwable> chain(Throwable first) {
        return Stream.iterate(first, Objects::nonNull, Throwable::getCause).limit(10);
    }

    private static String causes(SQLException e) {
        Throwable cause = e.getCause();
        boolean ofNetwork = cause instanceof IOException && cause.getMessage() != null;
        return shortened(ofNetwork ? Objects.requireNonNull(cause).getMessage() : e.getMessage());
    }

    private static String shortened(@Nullable String message) {
        String line = String.valueOf(message).lines().findFirst().orElse("").replaceFirst("\\.$", "");
        return line.length() > MAX_MESSAGE_CHARACTERS ? line.substring(0, MAX_MESSAGE_CHARACTERS) : line;
    }
}
