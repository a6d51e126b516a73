package dev.penstock.broker.features.destinations;

import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.LaterChanges;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.events.StoredTransforms;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.Removals;
import dev.penstock.expressions.transforms.TransformFailed;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.rows.LargeValueReader;
import dev.penstock.replicator.postgres.rows.SourceTableReader;
import dev.penstock.sinks.BatchMemory;
import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a sink the large values that updates leave out. Its filter may need them, and so does a row that enters a filtered copy or replaces a
 * whole value. Only a copy gets a value that the source has already tried to read, because that may be newer than its event, and a message stays
 * as it was sent. Only the sink's thread calls it.
 */
final class CompletingSink implements Sink {

    /** A batch that needs more bytes or time ends early, or is halved if it has only one transaction. */
    private static final long MAX_BATCH_BYTES = 2 << 20;

    /** The source may take a quarter of the time of a batch. */
    private static final int TIMEOUT_SHARE = 4;

    /** A value is in memory as text, as JSON, in its event, and twice in the sink. */
    private static final int COPIES = 5;

    /** Ends a batch at an event that cannot be completed now. */
    private static final class NotCompleted extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Outcome outcome;

        NotCompleted(Outcome outcome) {
            super(outcome.reason(), null, false, false);
            this.outcome = outcome;
        }
    }

    private final Sink sink;
    private final GroupState group;
    private final Optional<Removals> removals;
    private final SinkPorts ports;
    private final boolean isCopy;
    private final boolean onlyUndecided;
    private final long maxNanos;
    private final StoredTransforms transforms = new StoredTransforms();
    private @Nullable LargeValueReader reader;
    private long refusedRun = -1;

    private CompletingSink(Sink sink, GroupState group, Optional<Removals> removals, SinkDestinations destinations) {
        this.sink = sink;
        this.group = group;
        this.removals = removals;
        this.ports = destinations.ports();
        SinkFields fields = SinkFields.of(group.config());
        SinkType type = destinations.type(fields.type());
        this.isCopy = type.copyTraits(fields.settings()).isPresent();
        this.onlyUndecided = type.readsLargeValues();
        this.maxNanos = TimeUnit.MILLISECONDS.toNanos(
                        SinkSettings.TIMEOUT.in(group.config().settings()).orElseThrow())
                / TIMEOUT_SHARE;
    }

    static Sink around(Sink sink, GroupState group, SinkDestinations destinations) {
        SinkFields fields = SinkFields.of(group.config());
        Optional<Removals> removals = GroupFilter.ifReadable(group).flatMap(GroupFilter::removals);
        return removals.isPresent() || destinations.type(fields.type()).needsWholeRows(fields.settings())
                ? new CompletingSink(sink, group, removals, destinations)
                : sink;
    }

    @Override
    public Outcome open(long term) throws Exception {
        return sink.open(term);
    }

    @Override
    public CompletableFuture<Outcome> check() throws Exception {
        return sink.check();
    }

    @Override
    public CompletableFuture<List<Outcome>> send(SinkBatch batch) throws Exception {
        Outcome untried = Outcome.deferred("another event waits for its large values");
        if (batch.sequence().run() == refusedRun) {
            return CompletableFuture.completedFuture(List.of(untried));
        }
        List<SinkEvent> events = new ArrayList<>(batch.events().size());
        try {
            Completion completion = new Completion(batch.memory());
            for (SinkEvent event : batch.events()) {
                events.add(event.action() == Action.UPDATE ? completion.of(event) : event);
            }
        } catch (NotCompleted e) {
            refusedRun = batch.sequence().run();
            int whole = batch.sequence().startOfTransaction(events.size());
            if (whole > 0 && e.outcome.fault() == Outcome.Fault.BATCH_SIZE) {
                return send(batch, events.subList(0, whole))
                        .thenApply(first -> first.size() < whole
                                ? first
                                : Stream.concat(first.stream(), Stream.of(untried))
                                        .toList());
            }
            List<Outcome> outcomes = new ArrayList<>(Collections.nCopies(events.size(), untried));
            outcomes.add(e.outcome);
            return CompletableFuture.completedFuture(outcomes);
        }
        return send(batch, events);
    }

    private CompletableFuture<List<Outcome>> send(SinkBatch batch, List<SinkEvent> events) throws Exception {
        return sink.send(new SinkBatch(
                events,
                batch.generation(),
                batch.deliveries(),
                batch.origin(),
                batch.lowWatermark(),
                batch.memory(),
                batch.tables(),
                batch.sequence()));
    }

    /** The work for one batch. */
    private final class Completion {
        private final BatchMemory memory;
        private final BatchCache lastBatch = new BatchCache(0);
        private final long beganNanos = System.nanoTime();
        private long bytes;

        Completion(BatchMemory memory) {
            this.memory = memory;
        }

        SinkEvent of(SinkEvent event) throws NotCompleted {
            // The transform may hide the only large value, which the filter still reads.
            boolean showsLack = JsonSlice.of(event.json())
                            .member("unchanged")
                            .elements()
                            .findAny()
                            .isPresent()
                    && !new EventParts(event).lacking().isEmpty();
            GroupEvent stored = event.version().isPresent()
                            && (showsLack || transforms.of(group).columns().hides())
                    ? stored(event)
                    : null;
            if (stored == null || (!isCopy && stored.hasUnreadValues())) {
                return event;
            }
            boolean isUndecided = removals.isPresent() && removals.get().isUndecided(stored.batch(), stored.index());
            if (!isUndecided && (!showsLack || onlyUndecided)) {
                return event;
            }
            Optional<Map<String, JsonSlice>> values =
                    isReplaced(stored) || hasLeftTheCopy(event.version().orElseThrow())
                            ? Optional.empty()
                            : read(stored);
            Optional<String> failure = isUndecided
                    ? values.flatMap(large -> removals.orElseThrow().failure(stored, large))
                    : Optional.empty();
            if (failure.isPresent()) {
                throw new NotCompleted(Outcome.invalid("the filter fails on the row: " + failure.get()));
            }
            if (values.isPresent()) {
                return rendered(
                        event,
                        isUndecided
                                ? removals.orElseThrow().decided(stored, values.get())
                                : stored.completedBy(values.get()));
            }
            // A later event deletes or replaces the row. A sink that reads values itself does not add a row that
            // is gone.
            return isUndecided && !onlyUndecided
                    ? rendered(event, removals.orElseThrow().removal(stored))
                    : event;
        }

        /** The source then has the value of a later change, which the sink's condition may not select. */
        private boolean isReplaced(GroupEvent stored) {
            return !group.config().filter().where().isEmpty()
                    && LaterChanges.namedBy(stored.batch(), stored.index()).isPresent();
        }

        /** A table that has left the publication cannot be read. Its rows count as gone, because the state of the copy answers for them. */
        private boolean hasLeftTheCopy(TableVersion table) {
            try (MachineView view = ports.state().openView()) {
                List<TableVersion> history = view.tables(group.streamId()).history(table.tableId());
                return sink instanceof CopyingSink
                        && !history.isEmpty()
                        && !history.get(history.size() - 1).isPublished();
            }
        }

        /** Returns null for a redriven dead letter that the log does not have any more. */
        private @Nullable GroupEvent stored(SinkEvent event) {
            try (MachineView view = ports.state().openView()) {
                return lastBatch
                        .event(view, group, view.numbering(group.streamId()).stored(event.offset()))
                        .orElse(null);
            }
        }

        private Optional<Map<String, JsonSlice>> read(GroupEvent stored) throws NotCompleted {
            if (bytes > MAX_BATCH_BYTES || (bytes > 0 && System.nanoTime() - beganNanos > maxNanos)) {
                throw new NotCompleted(
                        Outcome.tooLarge(Failure.of("the batch needs too many large values of the source")));
            }
            long room = BatchMemory.FREE_BYTES;
            Optional<LargeValueReader.Values> found = ask(stored, room);
            while (found.isPresent() && found.get().bytes() > room) {
                room = found.get().bytes();
                if (room > LargeValueReader.MAX_BYTES) {
                    throw unreadable("they do not fit into an event");
                }
                reserve(room);
                found = ask(stored, room);
            }
            bytes += 1 + found.map(LargeValueReader.Values::bytes).orElse(0L);
            if (bytes > BatchMemory.FREE_BYTES) {
                reserve(room);
            }
            return found.map(LargeValueReader.Values::json);
        }

        /** Reserves for a whole batch at once, because each refusal repeats the batch. */
        private void reserve(long rowBytes) throws NotCompleted {
            if (!memory.reserve(COPIES * (MAX_BATCH_BYTES + rowBytes))) {
                throw new NotCompleted(BatchMemory.WAITS);
            }
        }
    }

    private Optional<LargeValueReader.Values> ask(GroupEvent stored, long maxBytes) throws NotCompleted {
        String source = stored.batch().header().source();
        try {
            if (reader == null) {
                SourceConfig config = ports.sources().get().stream()
                        .filter(one -> one.name().equals(source))
                        .findFirst()
                        .orElseThrow(() -> unreadable("the source has been removed"));
                reader = new LargeValueReader(Replicator.settings(config, 0), config.numbers());
            }
            return reader.read(
                    stored.batch().decoded().event(stored.index()),
                    stored.version().orElseThrow(),
                    maxBytes);
        } catch (SourceTableReader.Unreadable e) {
            disconnect();
            throw unreadable(String.valueOf(e.getMessage()));
        } catch (SourceFault fault) {
            disconnect();
            throw new NotCompleted(Outcome.unavailable(
                    Failure.of("cannot ask the source " + source + ": ").then(fault.failure())));
        }
    }

    private static NotCompleted unreadable(String cause) {
        return new NotCompleted(Outcome.needsRepair(
                "the sink needs large values that the update lacks, and cannot read them from the source: " + cause
                        + "; after `penstock sources replica-identity` later updates have them"));
    }

    private SinkEvent rendered(SinkEvent event, GroupEvent content) throws NotCompleted {
        try (MachineView view = ports.state().openView()) {
            EventRenderer renderer = isCopy
                    ? EventRenderer.forCopy(view, group, transforms)
                    : EventRenderer.forGroup(view, group, transforms);
            RenderedEvent shown = renderer.render(content);
            return new SinkEvent(
                    event.offset(),
                    shown.ulid(),
                    shown.action(),
                    event.schema(),
                    event.table(),
                    event.commitMicros(),
                    shown.key(),
                    shown.json(),
                    shown.body(),
                    shown.version());
        } catch (TransformFailed failed) {
            throw new NotCompleted(Outcome.invalid(failed.reason()));
        }
    }

    private void disconnect() {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }

    @Override
    public void close() throws Exception {
        disconnect();
        sink.close();
    }
}
