package dev.penstock.replicator.postgres.connection;

import dev.penstock.replicator.doctor.PoolerHost;
import dev.penstock.replicator.doctor.Refusal;
import dev.penstock.replicator.doctor.SqlText;
import dev.penstock.replicator.doctor.Vendor;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.PlainTexts;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

/** Maps SQL errors to faults of the source, with the remedy in one sentence. Pure. */
public final class SqlFaults {

    /** SQLSTATE of a statement that waited for a lock longer than lock_timeout. */
    public static final String LOCK_NOT_AVAILABLE = "55P03";

    /** SQLSTATEs of bytes that an encoding does not define. */
    private static final Set<String> NOT_CONVERTIBLE = Set.of("22P05", "22021");

    public static final String PRIVILEGE = "42501";

    /** Code of a publication that was dropped or renamed. */
    private static final String PUBLICATION = "publication_missing";

    /** Code if all reachable servers are in recovery. */
    static final String STANDBY = "standby";

    private static final Pattern LSN = Pattern.compile("[0-9A-F]{1,8}/[0-9A-F]{1,8}");

    private SqlFaults() {}

    /** Fault of the stream. A change that cannot be sent fails each time: it stops the source instead of a retry. */
    public static SourceFault ofReading(SQLException error, PgSettings settings) {
        String doing = "reading slot '" + settings.slot() + "'";
        Failure reported = reported(error);
        if (isTooLargeToSend(error)) {
            return new SourceFault.Stop(
                    SourceFault.TOO_LARGE,
                    Failure.of(
                                    "a change is larger than Postgres itself can send (1 GB as text, of which bytea takes two characters a"
                                            + " byte), while " + doing)
                            .citing(reported));
        }
        if (NOT_CONVERTIBLE.contains(String.valueOf(error.getSQLState()))) {
            return new SourceFault.Stop(
                    SourceFault.NOT_CONVERTIBLE,
                    Failure.of(
                                    "a change has text that Postgres cannot convert from the database's encoding to UTF-8, while "
                                            + doing)
                            .citing(reported));
        }
        if ("42704".equals(error.getSQLState()) && isOfPublication(error, settings)) {
            return new SourceFault.Gap(
                    PUBLICATION,
                    Failure.of("publication '" + settings.publication() + "' did not exist when changes were made")
                            .citing(reported),
                    Lsn.ZERO,
                    Lsn.ZERO);
        }
        return of(error, settings, doing);
    }

    public static boolean isLocked(@Nullable Throwable failure) {
        return failure instanceof SQLException error && LOCK_NOT_AVAILABLE.equals(error.getSQLState());
    }

    public static boolean isTooLargeToSend(SQLException error) {
        Failure reported = reported(error);
        return reported.whole().contains("invalid memory alloc request size")
                || reported.whole().contains("string buffer");
    }

    /** True if the message, without its context, names the publication. Its other words depend on the server's language. */
    public static boolean isOfPublication(SQLException error, PgSettings settings) {
        ServerErrorMessage server = error instanceof PSQLException own ? own.getServerErrorMessage() : null;
        String message = server == null ? error.getMessage() : server.getMessage();
        return message != null && message.contains(settings.publication());
    }

    /** LSN of the change that the server was decoding, from the context of its warning; 0/0 if it has none. */
    public static Lsn decodedAt(SQLWarning warning) {
        ServerErrorMessage server = warning instanceof PSQLWarning own ? own.getServerErrorMessage() : null;
        String context = server == null ? null : server.getWhere();
        Matcher lsn = LSN.matcher(context == null ? "" : context);
        return lsn.find() ? Lsn.parse(lsn.group()) : Lsn.ZERO;
    }

    public static SourceFault of(SQLException error, PgSettings settings, String doing) {
        String state = error.getSQLState() == null ? "" : error.getSQLState();
        Failure reported = reported(error);
        if (state.startsWith("08")
                && (reported.whole().contains("SSL") || reported.whole().contains("hostnameverifier"))) {
            return tls(error, settings, reported);
        }
        if (reported.whole().contains("unsupported startup parameter")
                || reported.whole().contains("RDS Proxy")) {
            return pooler(settings, reported);
        }
        return switch (state) {
            case "28P01", "28000" ->
                retry(
                        "authentication_failed",
                        refusedLogin(state, settings, reported).citing(reported),
                        error);
            case "08004" -> rejected(error, settings, reported);
            case "3D000" ->
                retry(
                        "database_missing",
                        Failure.of("the database of " + settings.jdbcUrl()
                                        + " does not exist: correct the URL, or create the database")
                                .citing(reported),
                        error);
            case PRIVILEGE -> privilege(error, settings, doing, reported);
            case "08001" -> unreachable(error, settings, reported);
            case "08003", "08006", "57P01", "57P02" ->
                retry(
                        "connection_lost",
                        Failure.of("lost the connection to Postgres while " + doing)
                                .citing(reported),
                        error);
            case "57P03" ->
                retry(
                        "starting_up",
                        Failure.of("Postgres does not accept connections yet").citing(reported),
                        error);
            case "53300" ->
                retry(
                        "too_many_connections",
                        Failure.of(
                                        "Postgres has no free connection or walsender: raise max_connections, max_wal_senders, or the"
                                                + " role's CONNECTION LIMIT")
                                .citing(reported),
                        error);
            case "53400" ->
                retry(
                        "too_many_slots",
                        Failure.of(
                                        "Postgres has no free replication slot: raise max_replication_slots, or drop a slot that nobody"
                                                + " uses")
                                .citing(reported),
                        error);
            case "55006" ->
                new SourceFault.SlotBusy(
                        Failure.of("replication slot '" + settings.slot() + "' is being read by another process")
                                .citing(reported),
                        error);
            case "55000" -> notInState(error, settings, doing, reported);
            case "42704" ->
                retry(
                        "object_missing",
                        Failure.of("something that the stream needs is missing in Postgres while " + doing)
                                .citing(reported),
                        error);
            case "57014", LOCK_NOT_AVAILABLE ->
                retry(
                        state.equals(LOCK_NOT_AVAILABLE) ? RowReader.TABLE_LOCKED : "server_error",
                        Failure.of(
                                        "Postgres gave no answer in time while " + doing
                                                + ", perhaps because a table is locked: SELECT pid,"
                                                + " relation::regclass FROM pg_locks WHERE mode = 'AccessExclusiveLock' shows by whom")
                                .citing(reported),
                        error);
            default ->
                retry(
                        "server_error",
                        Failure.of("Postgres answered an error while " + doing).citing(reported),
                        error);
        };
    }

    private static Failure refusedLogin(String state, PgSettings settings, Failure reported) {
        String role = quoted(settings.user());
        String password = password(settings);
        Optional<Failure> iam = IamHint.of(role, password, reported.whole());
        if (iam.isEmpty() && state.equals("28P01")) {
            return Failure.of(
                    "Postgres refused the password of role '" + settings.user() + "': " + PasswordHint.of(password)
                            + "correct the password in the configuration, or ALTER ROLE " + role
                            + " PASSWORD '…'; if it has expired, also VALID UNTIL 'infinity'."
                            + " The role must exist WITH LOGIN, and Postgres gives the same answer if it does not exist");
        }
        return Failure.of("Postgres refused role '" + settings.user() + "': ")
                .then(
                        iam.orElse(
                                Failure.of(
                                        "the role must exist WITH LOGIN and pg_hba.conf must admit it from this host to this database")));
    }

    private static String password(PgSettings settings) {
        try {
            return settings.password().get();
        } catch (RuntimeException unreadable) {
            // The file has gone since the connection was opened; the next attempt reports that.
            return "";
        }
    }

    /** @param sign evidence for the pooler */
    static SourceFault pooler(PgSettings settings, Failure sign) {
        return new SourceFault.Retry(
                Refusal.POOLER,
                Failure.of(settings.jdbcUrl() + " is a connection pooler")
                        .citing(sign)
                        .then(", through which a source cannot be read: "
                                + PoolerHost.remedy(settings.host(), settings.user())));
    }

    private static SourceFault unreachable(SQLException error, PgSettings settings, Failure reported) {
        if (reported.whole().contains("targetServerType")) {
            return retry(
                    STANDBY,
                    Failure.of("no primary among the hosts of " + settings.jdbcUrl()
                                    + ": during a fail-over this passes; else name the primary, or all servers of which one is it"
                                    + " (host1,host2)")
                            .citing(reported),
                    error);
        }
        return retry(
                "unreachable",
                Failure.of("cannot connect to " + settings.jdbcUrl()
                                + ": check host, port, TLS settings and that Postgres is running")
                        .citing(reported),
                error);
    }

    private static SourceFault tls(SQLException error, PgSettings settings, Failure reported) {
        return retry(
                "tls_failed",
                Failure.of("no TLS connection to " + settings.jdbcUrl()
                                + ": the server has to have ssl = on and a certificate for the host name of this URL, and sslrootcert"
                                + " has to name a file with the root that issued it")
                        .citing(reported),
                error);
    }

    /** Fault of a rejected login; the driver has the same state for a missing password. */
    private static SourceFault rejected(SQLException error, PgSettings settings, Failure reported) {
        return reported.whole().contains("no password was provided")
                        || reported.whole().contains("password is an empty string")
                ? retry(
                        "authentication_failed",
                        Failure.of("Postgres asks for the password of role '" + settings.user()
                                        + "', but none is configured: give it")
                                .citing(reported),
                        error)
                : unreachable(error, settings, reported);
    }

    private static SourceFault privilege(SQLException error, PgSettings settings, String doing, Failure reported) {
        String role = quoted(settings.user());
        boolean onObject = reported.whole().contains("permission denied for "); // such as the view pg_replication_slots
        if (!onObject
                && (reported.whole().contains("WAL sender") || reported.whole().contains("replication"))) {
            return retry(
                    "replication_privilege_missing",
                    Failure.of("role '" + settings.user() + "' may not replicate: "
                                    + Vendor.ofHost(settings.host()).replicationSql(settings.user()))
                            .citing(reported),
                    error);
        }
        return retry(
                "privilege_missing",
                Failure.of("role '" + settings.user() + "' lacks a privilege for " + doing
                                + (reported.whole().contains("CONNECT")
                                        ? ": GRANT CONNECT ON DATABASE … TO " + role
                                        : ""))
                        .citing(reported),
                error);
    }

    private static SourceFault notInState(SQLException error, PgSettings settings, String doing, Failure reported) {
        if (reported.whole().contains("wal_level")) {
            return retry(
                    "wal_level",
                    Failure.of("logical decoding needs wal_level = logical: "
                                    + Vendor.ofHost(settings.host()).walLevelSteps())
                            .citing(reported),
                    error);
        }
        return retry(
                "server_error",
                Failure.of("Postgres refused while " + doing + " with slot '" + settings.slot() + "'")
                        .citing(reported),
                error);
    }

    public static String quoted(String identifier) {
        return SqlText.identifier(identifier);
    }

    private static SourceFault retry(String code, Failure failure, SQLException error) {
        return new SourceFault.Retry(code, isTimeout(error) ? failure.coded(Failure.Code.TIMED_OUT) : failure, error);
    }

    /** Returns whether a statement has run out of time. A server that takes no connection is down instead. */
    private static boolean isTimeout(SQLException error) {
        return switch (String.valueOf(error.getSQLState())) {
            case LOCK_NOT_AVAILABLE, "57014" -> true;
            case "08006" -> error.getCause() instanceof SocketTimeoutException;
            default -> false;
        };
    }

    /** The server's message on one line, after its SQLSTATE. */
    public static Failure reported(SQLException error) {
        String state = error.getSQLState() == null ? "" : error.getSQLState();
        String text = error.getMessage() == null ? "no message" : error.getMessage();
        return PlainTexts.ofPostgres(
                state.isEmpty() ? "none" : state, text.strip().replaceAll("\\s+", " "));
    }
}
