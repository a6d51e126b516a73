package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.sinks.BatchMemory;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.model.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes batches over one session. A batch is one transaction, unless it migrates a table.
 * If Postgres refuses it because of a row, its halves are
 * written one after the other, and so on, until the first event that fails alone is found. That also repairs a conflict of
 * constraints that only the order of the {@link Plan} has caused.
 */
final class BatchWriter {

    private static final Outcome ALTERED = Outcome.unavailable("a table of the destination is being altered");

    /** @param change is empty if the event changes nothing */
    private record Item(SinkEvent event, Optional<Change> change) {
        long offset() {
            return event.offset();
        }
    }

    private final Session session;
    private final PostgresSettings settings;
    private final Source source;
    private final Feedback feedback;
    private final Position position;
    private final Repeats repeats;
    private final BulkInserts bulk;
    private final Tables tables;
    private final Routes routes;
    private final CopyChanges copies;

    BatchWriter(Session session, PostgresSettings settings, Source source, long term) {
        this.session = session;
        this.settings = settings;
        this.source = source;
        this.feedback = new Feedback(session, source);
        this.position = new Position(session, settings, term);
        this.repeats = new Repeats(session, settings, source, position);
        this.bulk = new BulkInserts(session);
        this.tables = new Tables(session, settings, feedback);
        this.routes = new Routes(session, settings, source, tables, position);
        this.copies = new CopyChanges(settings, source, tables, routes);
    }

    /** Checks the destination and creates the tables of the position, in a transaction that the caller ends. */
    void prepare() throws SQLException, NotWritten {
        session.begin();
        feedback.refuseCopyOntoItself(settings);
        position.prepare();
        routes.prepare();
        feedback.refusePublished(position.tables());
    }

    /** Returns the outcomes up to the first that is no acceptance. */
    List<Outcome> write(SinkBatch batch, Deadline deadline) {
        routes.beginBatch();
        Run first = new Run(batch, deadline, false, 0);
        Outcome outcome = first.write();
        if (!SqlFailures.isOfEvent(outcome) && outcome.fault() != Fault.CONFIGURATION && !outcome.equals(ALTERED)) {
            return first.outcomes(outcome);
        }
        // A table may have been altered since it was read.
        tables.forgetAll();
        Run second = new Run(batch, deadline, true, first.written);
        return second.outcomes(second.noted(second.write()));
    }

    /** One attempt at a batch. */
    private final class Run {
        private final SinkBatch batch;
        private final Deadline deadline;
        private final boolean splits;
        private int written;

        Run(SinkBatch batch, Deadline deadline, boolean splits, int written) {
            this.written = written;
            this.batch = batch;
            this.deadline = deadline;
            this.splits = splits;
        }

        List<Outcome> outcomes(Outcome last) {
            List<Outcome> all = new ArrayList<>(Collections.nCopies(written, Outcome.ACCEPTED));
            if (written < batch.events().size()) {
                all.add(last);
            }
            return all;
        }

        /** Returns the outcome of the first event that is not written, if there is one. */
        Outcome write() {
            Outcome outcome = Outcome.ACCEPTED;
            while (outcome.isAccepted() && written < batch.events().size()) {
                List<Item> items = new ArrayList<>();
                Outcome ofNext = read(items);
                Outcome ofItems = items.isEmpty() ? Outcome.ACCEPTED : write(items);
                outcome = ofItems.isAccepted() ? ofNext : ofItems;
            }
            return outcome;
        }

        /** Stores a refusal, because a restored cluster would take the dead letter for an event that is written. */
        Outcome noted(Outcome outcome) {
            if (!SqlFailures.isOfEvent(outcome)
                    || !repeats.matter(batch.events().get(written))) {
                return outcome;
            }
            try {
                session.begin();
                position.storeRefusal(batch, batch.events().get(written).offset());
                session.commit();
                return outcome;
            } catch (SQLException e) {
                return SqlFailures.of(e);
            }
        }

        /** Reads the events that are not written yet, up to one that may alter the table of an earlier one. */
        private Outcome read(List<Item> items) {
            try {
                long excessBytes = 0;
                for (SinkEvent event :
                        batch.events().subList(written, batch.events().size())) {
                    deadline.check();
                    if (routes.mayAlter(
                            event,
                            () -> items.stream()
                                    .flatMap(item -> item.change.stream())
                                    .map(Change::route))) {
                        break;
                    }
                    Optional<Change> change = settings.mode() == PostgresSettings.Mode.COPY
                            ? copies.of(event, batch)
                            : Optional.of(AuditRows.of(event, settings.target(event), tables));
                    long bytes = change.map(Change::bytes).orElse(0L);
                    Change.checkSize(bytes);
                    // The runner has reserved two copies of each event for the sink.
                    excessBytes += bytes - 2L * event.json().length;
                    if (excessBytes > 0 && !batch.memory().reserve(excessBytes)) {
                        return BatchMemory.WAITS;
                    }
                    items.add(new Item(event, change));
                }
                return Outcome.ACCEPTED;
            } catch (InvalidEventException e) {
                return Outcome.invalid(String.valueOf(e.getMessage()));
            } catch (NotWritten e) {
                return e.outcome();
            } catch (SQLException e) {
                return SqlFailures.of(e);
            }
        }

        private Outcome write(List<Item> items) {
            Outcome outcome = attempt(items);
            if (outcome.isAccepted()) {
                written += items.size();
            }
            if (!SqlFailures.isOfEvent(outcome) || items.size() == 1 || !splits) {
                return outcome;
            }
            Outcome ofFirstHalf = write(items.subList(0, items.size() / 2));
            return ofFirstHalf.isAccepted() ? write(items.subList(items.size() / 2, items.size())) : ofFirstHalf;
        }

        private Outcome attempt(List<Item> items) {
            try {
                commit(items);
                return Outcome.ACCEPTED;
            } catch (Rounding.TooNarrow e) {
                // A rejection splits the batch, so that the events before this one are written.
                String reason = String.valueOf(e.getMessage());
                return items.size() == 1 && splits ? Outcome.unavailable(reason) : Outcome.rejected(reason);
            } catch (InvalidEventException e) {
                return Outcome.invalid(String.valueOf(e.getMessage()));
            } catch (NotWritten e) {
                return e.outcome();
            } catch (SQLException e) {
                if (SqlFailures.state(e).equals(SqlFailures.CANCELED)) {
                    return deadline.missed();
                }
                Optional<Change> alone = items.size() == 1 && splits ? items.get(0).change : Optional.empty();
                return alone.map(change -> RefusedRow.outcome(e, change, session))
                        .orElseGet(() -> SqlFailures.of(e));
            }
        }

        /** Returns their changes, without those that a lost cluster has written. */
        private List<Change> changes(List<Item> items) throws SQLException, NotWritten {
            Stream<Item> wanted = items.stream();
            if (batch.origin().restore().isPresent()) {
                List<SinkEvent> events = items.stream()
                        .filter(item -> item.change.isPresent())
                        .map(Item::event)
                        .toList();
                Set<Long> repeated =
                        repeats.among(events, batch, batch.origin().restore().get());
                wanted = wanted.filter(item -> !repeated.contains(item.offset()));
            }
            return wanted.flatMap(item -> item.change.stream()).toList();
        }

        private void commit(List<Item> items) throws SQLException, NotWritten {
            session.begin();
            Set<Long> stored = position.lock(batch, offsets(items));
            List<Item> fresh = items.stream()
                    .filter(item -> !stored.contains(item.offset()))
                    .toList();
            List<Change> changes = changes(fresh);
            Map<TableName, TargetTable> targets = new LinkedHashMap<>();
            changes.forEach(change -> targets.put(change.table().name(), change.table()));
            feedback.refusePublished(Stream.concat(position.tables().stream(), targets.keySet().stream())
                    .toList());
            new ChangeWriter(session, new PresentRows(source, batch.tables()), bulk, deadline, batch.memory())
                    .write(changes);
            // A cast to a column's former type can lose digits without an error. By now the tables are locked.
            if (!new TableCatalog(session).areCurrent(targets.values())) {
                throw new NotWritten(ALTERED);
            }
            position.store(batch, offsets(fresh));
            session.commit();
        }
    }

    private static long[] offsets(List<Item> items) {
        return items.stream().mapToLong(Item::offset).toArray();
    }
}
