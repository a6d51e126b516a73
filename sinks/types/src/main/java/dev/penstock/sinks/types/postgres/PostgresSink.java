package dev.penstock.sinks.types.postgres;

import dev.penstock.base.ports.Hazard;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.postgres.connection.MigrationLock;
import dev.penstock.sinks.types.postgres.connection.NotWritten;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings;
import dev.penstock.sinks.types.postgres.connection.Session;
import dev.penstock.sinks.types.postgres.connection.SqlFailures;
import dev.penstock.sinks.types.postgres.rows.Deadline;
import dev.penstock.sinks.types.postgres.rows.RefusedRow;
import dev.penstock.sinks.types.postgres.source.Source;
import dev.penstock.sinks.types.postgres.tables.Warnings;
import dev.penstock.sinks.types.spi.Inspector;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps copies of tables in a Postgres, or appends events to an audit table there, exactly once. Its calls block, and it
 * takes one batch at a time.
 */
public final class PostgresSink implements Inspector {

    /** With thousands of tables a test looks at the first ones, and does not time out. */
    private static final long MAX_TRIAL_MILLIS = 30_000;

    private record Open(Session session, Transaction transaction) {}

    private final PostgresSettings settings;
    private final Source source;
    private final LongSupplier clockMillis;
    private long term;
    private List<String> warnings = List.of();
    private List<Hazard> hazards = List.of();
    private @Nullable Open open;

    /** @param clockMillis a monotonic clock */
    public PostgresSink(PostgresSettings settings, Source source, LongSupplier clockMillis) {
        this.settings = settings;
        this.source = source;
        this.clockMillis = clockMillis;
    }

    @Override
    public Outcome open(long leaderTerm) {
        term = leaderTerm;
        return connect(true);
    }

    /** Does all that {@link #open} does, and rolls it back. */
    @Override
    public CompletableFuture<Outcome> check() {
        return check(List.of());
    }

    @Override
    public CompletableFuture<Outcome> check(List<SinkEvent> samples) {
        long endMillis = clockMillis.getAsLong() + Math.min(MAX_TRIAL_MILLIS, settings.timeoutMillis() / 2);
        return tryTables(samples, () -> clockMillis.getAsLong() < endMillis);
    }

    @Override
    public CompletableFuture<Outcome> inspect(List<SinkEvent> samples) {
        return tryTables(samples, () -> !Thread.currentThread().isInterrupted());
    }

    private CompletableFuture<Outcome> tryTables(List<SinkEvent> samples, BooleanSupplier hasTime) {
        Outcome outcome = connect(false);
        if (open != null) {
            TableTrial trial = new TableTrial(open.session, settings, source);
            outcome = trial.run(samples, hasTime);
            warnings = trial.warnings();
            hazards = trial.hazards();
        }
        close();
        return CompletableFuture.completedFuture(outcome);
    }

    @Override
    public List<String> warnings() {
        return warnings;
    }

    @Override
    public List<Hazard> hazards() {
        return hazards;
    }

    private Outcome connect(boolean commits) {
        try {
            Session session = new Session(settings);
            Transaction transaction = new Transaction(session, settings, source, term);
            open = new Open(session, transaction);
            transaction.prepare();
            if (commits) {
                session.commit();
            }
            return Outcome.ACCEPTED;
        } catch (NotWritten e) {
            close();
            return e.outcome();
        } catch (SQLException e) {
            close();
            Outcome outcome = SqlFailures.of(e);
            // No event has been sent, so none is to blame.
            String fix = String.valueOf(e.getMessage()).contains("session_replication_role")
                    ? ", as with " + Warnings.grant(settings)
                    : "";
            return SqlFailures.isOfEvent(outcome) || outcome.fault() == Fault.NEEDS_REPAIR
                    ? Outcome.misconfigured(outcome.failure().quoting(fix))
                    : outcome;
        }
    }

    @Override
    public CompletableFuture<List<Outcome>> send(SinkBatch batch) {
        Outcome connected = open == null ? connect(true) : Outcome.ACCEPTED;
        Open current = open;
        if (current == null) {
            return CompletableFuture.completedFuture(List.of(connected));
        }
        List<Outcome> outcomes = write(current, batch);
        source.disconnect();
        if (BatchWriter.losesConnection(outcomes.get(outcomes.size() - 1))) {
            close();
        }
        return CompletableFuture.completedFuture(outcomes);
    }

    private List<Outcome> write(Open current, SinkBatch batch) {
        MigrationLock migration = current.session.migration();
        long begunMillis = clockMillis.getAsLong();
        // A smaller batch would have to repeat the migration, so one that has begun gets the whole timeout.
        Deadline deadline = new Deadline(
                clockMillis,
                () -> begunMillis + settings.timeoutMillis() / (migration.isTaken() ? 1 : 2),
                batch.events().size());
        List<Outcome> outcomes;
        try {
            outcomes = new BatchWriter(current.transaction, new RefusedRow(current.session, settings), batch, deadline)
                    .write();
        } catch (IllegalStateException e) {
            // The runner interrupts a request to the cluster when the timeout is over.
            if (!migration.isTaken() || !Thread.currentThread().isInterrupted()) {
                throw e;
            }
            outcomes = List.of(deadline.missed());
        }
        return outcomes.stream()
                .map(outcome -> outcome.isAccepted() ? outcome : migration.undoneBy(outcome))
                .toList();
    }

    @Override
    public void close() {
        source.disconnect();
        if (open != null) {
            open.session.close();
            open = null;
        }
    }
}
