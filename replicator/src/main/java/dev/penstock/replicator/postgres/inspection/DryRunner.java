package dev.penstock.replicator.postgres.inspection;

import dev.penstock.replicator.doctor.DatabaseState.DryRun;
import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.postgres.slot.SlotReader;
import dev.penstock.storage.model.Lsn;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Does once what a source does: creates a slot, here a temporary one, reads it, and waits for a test message. The slot
 * disappears with its connection. One thread, which blocks for some seconds at most.
 */
public final class DryRunner {

    private static final int SECONDS = 5;
    private static final long DROP_MILLIS = 5_000;
    private static final String PREFIX = "penstock.doctor";

    /** Interval of status updates, which wake the walsender: see {@link ChangeFeed#sendStatus}. */
    private static final long STATUS_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final PgSettings settings;
    private final String nonce;

    private DryRunner(PgSettings settings, String nonce) {
        this.settings = settings;
        this.nonce = nonce;
    }

    public static DryRun run(PgSettings source) {
        String nonce = UUID.randomUUID().toString().replace("-", "");
        PgSettings settings = new PgSettings(
                source.jdbcUrl(),
                source.user(),
                source.password(),
                source.applicationName(),
                "penstock_doctor_" + nonce,
                source.publication(),
                source.walSenderTimeoutMillis());
        try {
            return new DryRun(Optional.empty(), new DryRunner(settings, nonce).roundTrip());
        } catch (SourceFault fault) {
            return new DryRun(Optional.of(FactFinder.refusal(fault)), 0);
        }
    }

    private long roundTrip() throws SourceFault {
        Connection admin = PgConnections.admin(settings);
        try {
            Connection replication = PgConnections.replication(settings);
            try {
                create(replication);
                ChangeFeed feed = SlotReader.start(settings, replication, Lsn.ZERO);
                long begun = System.nanoTime();
                emit(admin);
                await(feed);
                return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
            } finally {
                PgConnections.abort(replication);
                awaitDropped(admin);
            }
        } finally {
            PgConnections.abort(admin);
        }
    }

    private void create(Connection replication) throws SourceFault {
        try (Statement statement = replication.createStatement()) {
            statement.setQueryTimeout(SECONDS);
            statement.execute("CREATE_REPLICATION_SLOT " + SqlFaults.quoted(settings.slot())
                    + " TEMPORARY LOGICAL pgoutput NOEXPORT_SNAPSHOT");
        } catch (SQLException e) {
            if ("57014".equals(e.getSQLState())) {
                throw new SourceFault.Retry(
                        "slot_creation_blocked",
                        "creating a temporary slot took longer than " + SECONDS
                                + " s: it waits for transactions that are open",
                        e);
            }
            throw SqlFaults.of(e, settings, "creating a temporary slot");
        }
    }

    private void emit(Connection admin) throws SourceFault {
        try (PreparedStatement statement =
                admin.prepareStatement("select pg_catalog.pg_logical_emit_message(true, ?, ?)")) {
            statement.setString(1, PREFIX);
            statement.setString(2, nonce);
            statement.execute();
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "writing a test message");
        }
    }

    private void await(ChangeFeed feed) throws SourceFault {
        long begun = System.nanoTime();
        long reported = begun;
        for (long now = begun; now - begun < TimeUnit.SECONDS.toNanos(SECONDS); now = System.nanoTime()) {
            if (now - reported >= STATUS_NANOS) {
                feed.sendStatus(feed.walEnd(), Lsn.ZERO, false);
                reported = now;
            }
            switch (feed.poll()) {
                case DATA -> {
                    if (isOurs(feed)) {
                        return;
                    }
                }
                case KEEPALIVE -> {
                    // The next status is the reply.
                }
                case NOTHING, UNPUBLISHED -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                case OVERSIZED ->
                    throw new SourceFault.Retry(
                            "too_large", "a very large change came in between: run this again when less is written");
            }
        }
        throw new SourceFault.Retry(
                "no_round_trip", "a test message was written, but did not come back within " + SECONDS + " s");
    }

    /** True for the test message; its text has one byte per character. */
    private boolean isOurs(ChangeFeed feed) {
        String message = new String(feed.bytes(), feed.start(), feed.end() - feed.start(), StandardCharsets.ISO_8859_1);
        return message.startsWith("M") && message.contains(PREFIX) && message.endsWith(nonce);
    }

    /** Waits until the server has noticed the closed connection, and dropped the slot. */
    private void awaitDropped(Connection admin) throws SourceFault {
        long begun = System.nanoTime();
        try {
            while (!isGone(admin) && System.nanoTime() - begun < TimeUnit.MILLISECONDS.toNanos(DROP_MILLIS)) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "waiting for the temporary slot to go");
        }
    }

    private boolean isGone(Connection admin) throws SQLException {
        return FactFinder.one(
                        admin,
                        "select count(*) from pg_catalog.pg_replication_slots where slot_name = '" + settings.slot()
                                + "'")
                .equals("0");
    }
}
