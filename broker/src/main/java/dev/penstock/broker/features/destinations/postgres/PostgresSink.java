package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps copies of tables in a Postgres, or appends events to an audit table there, exactly once. Its calls block, and it
 * takes one batch at a time.
 */
public final class PostgresSink implements Sink {

    /** With thousands of tables a test looks at the first ones, and does not time out. */
    private static final long MAX_TRIAL_MILLIS = 30_000;

    private record Open(Session session, BatchWriter writer) {}

    private final PostgresSettings settings;
    private final Source source;
    private final LongSupplier clockMillis;
    private long term;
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
        Outcome outcome = connect(false);
        if (open != null) {
            outcome = new TableTrial(open.session, settings, source)
                    .run(samples, () -> clockMillis.getAsLong() < endMillis);
        }
        close();
        return CompletableFuture.completedFuture(outcome);
    }

    private Outcome connect(boolean commits) {
        try {
            Session session = new Session(settings);
            BatchWriter writer = new BatchWriter(session, settings, source, term);
            open = new Open(session, writer);
            writer.prepare();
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
            return SqlFailures.isOfEvent(outcome) ? Outcome.misconfigured(outcome.reason()) : outcome;
        }
    }

    @Override
    public CompletableFuture<List<Outcome>> send(SinkBatch batch) {
        Outcome connected = open == null ? connect(true) : Outcome.ACCEPTED;
        Open current = open;
        if (current == null) {
            return CompletableFuture.completedFuture(List.of(connected));
        }
        long atMillis = clockMillis.getAsLong() + settings.timeoutMillis() / 2;
        List<Outcome> outcomes = current.writer.write(
                batch, new Deadline(clockMillis, atMillis, batch.events().size()));
        source.disconnect();
        Fault fault = outcomes.get(outcomes.size() - 1).fault();
        try {
            current.session.rollback();
        } catch (SQLException e) {
            close();
        }
        if (fault == Fault.DESTINATION || fault == Fault.CONFIGURATION) {
            // The name may lead to another server next time, as it does after a fail-over.
            close();
        }
        return CompletableFuture.completedFuture(outcomes);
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
