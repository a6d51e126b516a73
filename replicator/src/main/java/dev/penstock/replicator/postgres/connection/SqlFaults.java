package dev.penstock.replicator.postgres.connection;

import dev.penstock.replicator.doctor.PoolerHost;
import dev.penstock.replicator.doctor.Refusal;
import dev.penstock.replicator.doctor.SqlText;
import dev.penstock.replicator.doctor.Vendor;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.Lsn;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
        String reported = reported(error);
        if (isTooLargeToSend(error)) {
            return new SourceFault.Stop(
                    SourceFault.TOO_LARGE,
                    "a change is larger than Postgres itself can send (1 GB as text, of which bytea takes two characters a"
                            + " byte), while " + doing + " (" + reported + ")");
        }
        if (NOT_CONVERTIBLE.contains(String.valueOf(error.getSQLState()))) {
            return new SourceFault.Stop(
                    SourceFault.NOT_CONVERTIBLE,
                    "a change has text that Postgres cannot convert from the database's encoding to UTF-8, while "
                            + doing + " (" + reported + ")");
        }
        if ("42704".equals(error.getSQLState()) && isOfPublication(error, settings)) {
            return new SourceFault.Gap(
                    PUBLICATION,
                    "publication '" + settings.publication() + "' did not exist when changes were made (" + reported
                            + ")",
                    Lsn.ZERO,
                    Lsn.ZERO);
        }
        return of(error, settings, doing);
    }

    public static boolean isTooLargeToSend(SQLException error) {
        String reported = reported(error);
        return reported.contains("invalid memory alloc request size") || reported.contains("string buffer");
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
        String reported = reported(error);
        if (state.startsWith("08") && (reported.contains("SSL") || reported.contains("hostnameverifier"))) {
            return tls(error, settings, reported);
        }
        if (reported.contains("unsupported startup parameter") || reported.contains("RDS Proxy")) {
            return pooler(settings, reported);
        }
        return switch (state) {
            case "28P01", "28000" ->
                retry("authentication_failed", refusedLogin(state, settings, reported) + " (" + reported + ")", error);
            case "08004" -> rejected(error, settings, reported);
            case "3D000" ->
                retry(
                        "database_missing",
                        "the database of " + settings.jdbcUrl()
                                + " does not exist: correct the URL, or create the database (" + reported + ")",
                        error);
            case PRIVILEGE -> privilege(error, settings, doing, reported);
            case "08001" -> unreachable(error, settings, reported);
            case "08003", "08006", "57P01", "57P02" ->
                retry(
                        "connection_lost",
                        "lost the connection to Postgres while " + doing + " (" + reported + ")",
                        error);
            case "57P03" -> retry("starting_up", "Postgres does not accept connections yet (" + reported + ")", error);
            case "53300" ->
                retry(
                        "too_many_connections",
                        "Postgres has no free connection or walsender: raise max_connections, max_wal_senders, or the"
                                + " role's CONNECTION LIMIT (" + reported + ")",
                        error);
            case "53400" ->
                retry(
                        "too_many_slots",
                        "Postgres has no free replication slot: raise max_replication_slots, or drop a slot that nobody"
                                + " uses (" + reported + ")",
                        error);
            case "55006" ->
                new SourceFault.SlotBusy(
                        "replication slot '" + settings.slot() + "' is being read by another process (" + reported
                                + ")",
                        error);
            case "55000" -> notInState(error, settings, doing, reported);
            case "42704" ->
                retry(
                        "object_missing",
                        "something that the stream needs is missing in Postgres while " + doing + " (" + reported + ")",
                        error);
            case "57014", LOCK_NOT_AVAILABLE ->
                retry(
                        state.equals(LOCK_NOT_AVAILABLE) ? RowReader.TABLE_LOCKED : "server_error",
                        "Postgres gave no answer in time while " + doing
                                + ", perhaps because a table is locked: SELECT pid,"
                                + " relation::regclass FROM pg_locks WHERE mode = 'AccessExclusiveLock' shows by whom ("
                                + reported + ")",
                        error);
            default ->
                retry("server_error", "Postgres answered an error while " + doing + " (" + reported + ")", error);
        };
    }

    private static String refusedLogin(String state, PgSettings settings, String reported) {
        String role = quoted(settings.user());
        String password = password(settings);
        Optional<String> iam = IamHint.of(role, password, reported);
        if (iam.isEmpty() && state.equals("28P01")) {
            return "Postgres refused the password of role '" + settings.user() + "': " + PasswordHint.of(password)
                    + "correct the password in the configuration, or ALTER ROLE " + role
                    + " PASSWORD '…'; if it has expired, also VALID UNTIL 'infinity'."
                    + " The role must exist WITH LOGIN, and Postgres gives the same answer if it does not exist";
        }
        return "Postgres refused role '" + settings.user() + "': "
                + iam.orElse(
                        "the role must exist WITH LOGIN and pg_hba.conf must admit it from this host to this database");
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
    static SourceFault pooler(PgSettings settings, String sign) {
        return new SourceFault.Retry(
                Refusal.POOLER,
                settings.jdbcUrl() + " is a connection pooler (" + sign + "), through which a source cannot be read: "
                        + PoolerHost.remedy(settings.host(), settings.user()));
    }

    private static SourceFault unreachable(SQLException error, PgSettings settings, String reported) {
        if (reported.contains("targetServerType")) {
            return retry(
                    STANDBY,
                    "no primary among the hosts of " + settings.jdbcUrl()
                            + ": during a fail-over this passes; else name the primary, or all servers of which one is it"
                            + " (host1,host2) (" + reported + ")",
                    error);
        }
        return retry(
                "unreachable",
                "cannot connect to " + settings.jdbcUrl()
                        + ": check host, port, TLS settings and that Postgres is running (" + reported + ")",
                error);
    }

    private static SourceFault tls(SQLException error, PgSettings settings, String reported) {
        return retry(
                "tls_failed",
                "no TLS connection to " + settings.jdbcUrl()
                        + ": the server has to have ssl = on and a certificate for the host name of this URL, and sslrootcert"
                        + " has to name a file with the root that issued it (" + reported + ")",
                error);
    }

    /** Fault of a rejected login; the driver has the same state for a missing password. */
    private static SourceFault rejected(SQLException error, PgSettings settings, String reported) {
        return reported.contains("no password was provided") || reported.contains("password is an empty string")
                ? retry(
                        "authentication_failed",
                        "Postgres asks for the password of role '" + settings.user()
                                + "', but none is configured: give it (" + reported + ")",
                        error)
                : unreachable(error, settings, reported);
    }

    private static SourceFault privilege(SQLException error, PgSettings settings, String doing, String reported) {
        String role = quoted(settings.user());
        boolean onObject = reported.contains("permission denied for "); // such as the view pg_replication_slots
        if (!onObject && (reported.contains("WAL sender") || reported.contains("replication"))) {
            return retry(
                    "replication_privilege_missing",
                    "role '" + settings.user() + "' may not replicate: "
                            + Vendor.ofHost(settings.host()).replicationSql(settings.user()) + " (" + reported + ")",
                    error);
        }
        return retry(
                "privilege_missing",
                "role '" + settings.user() + "' lacks a privilege for " + doing
                        + (reported.contains("CONNECT") ? ": GRANT CONNECT ON DATABASE … TO " + role : "") + " ("
                        + reported
                        + ")",
                error);
    }

    private static SourceFault notInState(SQLException error, PgSettings settings, String doing, String reported) {
        if (reported.contains("wal_level")) {
            return retry(
                    "wal_level",
                    "logical decoding needs wal_level = logical: "
                            + Vendor.ofHost(settings.host()).walLevelSteps() + " (" + reported + ")",
                    error);
        }
        return retry(
                "server_error",
                "Postgres refused while " + doing + " with slot '" + settings.slot() + "' (" + reported + ")",
                error);
    }

    public static String quoted(String identifier) {
        return SqlText.identifier(identifier);
    }

    private static SourceFault retry(String code, String message, SQLException error) {
        return new SourceFault.Retry(code, message, error);
    }

    /** The server's message on one line, after its SQLSTATE, by which {@code ForeignText} finds the quote. */
    public static String reported(SQLException error) {
        String state = error.getSQLState() == null ? "" : error.getSQLState();
        String text = error.getMessage() == null ? "no message" : error.getMessage();
        return "SQLSTATE " + (state.isEmpty() ? "none" : state) + ": "
                + text.strip().replaceAll("\\s+", " ");
    }
}
