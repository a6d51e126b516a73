package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.events.StoredTransforms;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.engine.sinks.log.SinkReader;
import dev.penstock.broker.features.destinations.copies.CopyPlan;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.transforms.TransformFailed;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkColumn;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what a copy should have for rows of the source. They pass the same filter, renderer and routing as the sink's events. For one thread. */
final class ExpectedRows {

    /** Finding each row that the destination cannot hold takes many requests, so the search in one list ends after this many failures. */
    private static final int MAX_FAILURES = 100;

    /** Hears of a row that has no place in the copy, although the filter selects it. */
    interface Refusals {
        Refusals IGNORED = (reason, row) -> {};

        void add(String reason, String row);
    }

    /** What an event has beside its row, and whether the rows are wanted that the filter selects or the others. */
    private record Occasion(Action action, int number, long commitMicros, boolean matches) {}

    private final Comparison.Ports ports;
    private final StoredSink sink;
    private final Copy copy;
    private final CopyPlan plan;
    private final Map<Integer, Optional<String>> homes = new HashMap<>();
    private final GroupFilter filter;
    private final StoredTransforms transforms = new StoredTransforms();
    private int failures;

    ExpectedRows(Comparison.Ports ports, StoredSink sink, CopyPlan plan, Copy copy) {
        this.plan = plan;
        this.ports = ports;
        this.sink = sink;
        this.copy = copy;
        this.filter = GroupFilter.compile(sink.group().config());
    }

    /** Returns the target of a table, unless it depends on the row. */
    Optional<String> home(TableVersion table) {
        return homes.computeIfAbsent(
                table.number(), first -> plan.spreads(table) ? Optional.empty() : copy.home(sample(table)));
    }

    /** Returns an event of the table that has no values. */
    SinkEvent sample(TableVersion table) {
        TableName name = table.name();
        EventSubject subject =
                EventSubject.table(name.schema(), name.table(), table.key()).withVersion(table.number());
        ChangeEvent sample = new ChangeEvent.Builder(SourcePosition.ORIGIN, Action.INSERT, subject)
                .record(JsonDocument.EMPTY.bytes())
                .build();
        try (MachineView view = ports.state().openView()) {
            // A body may fail without values, and has no part in the routing.
            EventRenderer renderer = transforms.of(sink.group()).hasBody()
                    ? new EventRenderer(sink.stream())
                    : EventRenderer.forGroup(view, sink.group(), transforms);
            return ofSink(renderer.render(batch(view, List.of(sample), new Occasion(Action.INSERT, 0, 1, true)), 0));
        }
    }

    /** Returns an element for each row, which is empty if the row does not belong into the copy. */
    List<Optional<Copy.Row>> of(List<ChangeEvent> rows, Refusals refusals) {
        return of(rows, new Occasion(Action.INSERT, 0, ports.wallClock().millis() * 1_000, true), refusals);
    }

    /** Returns where the copy would have those of the rows that the filter does not select. */
    Stream<Copy.Place> placesOfUnmatched(List<ChangeEvent> rows) {
        return of(rows, new Occasion(Action.INSERT, 0, 1, false), Refusals.IGNORED).stream()
                .flatMap(Optional::stream)
                .map(Copy.Row::place);
    }

    /** Returns the fields that a body makes of the event and not of the row, such as the time of the commit. */
    Set<String> fieldsOfEvent(ChangeEvent row, Copy.Row expected) {
        if (!transforms.of(sink.group()).hasBody()) {
            return Set.of();
        }
        return of(List.of(row), new Occasion(Action.UPDATE, 1_000_000, 1, true), Refusals.IGNORED).get(0).stream()
                .flatMap(other -> Suspect.differing(expected.digests(), other.digests()))
                .collect(Collectors.toSet());
    }

    private List<Optional<Copy.Row>> of(List<ChangeEvent> rows, Occasion occasion, Refusals refusals) {
        List<Optional<Copy.Row>> expected = new ArrayList<>(Collections.nCopies(rows.size(), Optional.empty()));
        List<Map.Entry<Integer, SinkEvent>> events = new ArrayList<>();
        if (!rows.isEmpty()) {
            ports.turn().run(() -> {}, () -> events.addAll(render(rows, occasion, refusals)));
        }
        failures = 0;
        place(events, expected, refusals);
        return expected;
    }

    private void place(
            List<Map.Entry<Integer, SinkEvent>> events, List<Optional<Copy.Row>> expected, Refusals refusals) {
        try {
            List<Copy.Row> rows =
                    copy.rows(events.stream().map(Map.Entry::getValue).toList());
            for (int i = 0; i < rows.size(); i++) {
                expected.set(events.get(i).getKey(), Optional.of(rows.get(i)));
            }
        } catch (InvalidEventException e) {
            if (events.size() == 1 || (++failures > MAX_FAILURES && !refusals.equals(Refusals.IGNORED))) {
                refusals.add(
                        String.valueOf(e.getMessage()),
                        Findings.nameOf(events.get(0).getValue()));
            } else {
                place(events.subList(0, events.size() / 2), expected, refusals);
                place(events.subList(events.size() / 2, events.size()), expected, refusals);
            }
        }
    }

    private List<Map.Entry<Integer, SinkEvent>> render(List<ChangeEvent> rows, Occasion occasion, Refusals refusals) {
        LargeEventTurn.awaitFor(
                rows.stream().mapToLong(ChangeEvent::renderedBytes).sum());
        List<Map.Entry<Integer, SinkEvent>> events = new ArrayList<>();
        try (MachineView view = ports.state().openView()) {
            LogBatch batch = batch(view, rows, occasion);
            EventRenderer renderer = EventRenderer.forGroup(view, sink.group(), transforms);
            for (int i = 0; i < rows.size(); i++) {
                try {
                    // The filter may need a large value that an update lacks.
                    boolean matches = !RowStates.isWhole(rows.get(i)) || selects(batch, i);
                    if (matches == occasion.matches) {
                        SinkEvent event = ofSink(renderer.render(batch, batch.baseOffset() + i));
                        // For an event of the log only the place of the row matters.
                        if (RowStates.omitsValues(rows.get(i))
                                && !refusals.equals(Refusals.IGNORED)
                                && event.columns().stream().anyMatch(SinkColumn::omitted)) {
                            refusals.add("a row is larger than the 16 MiB of an event", Findings.nameOf(event));
                        } else {
                            events.add(Map.entry(i, event));
                        }
                    }
                } catch (TransformFailed e) {
                    refusals.add("the transform fails: " + e.reason(), "");
                }
            }
        }
        return events;
    }

    private boolean selects(LogBatch batch, int i) {
        FilterResult result = filter.evaluate(batch, i);
        Optional<String> failure = result.verdict() == FilterResult.Verdict.FAILED
                ? Optional.of(result.reason())
                : plan.retypedFailure(batch, i);
        if (failure.isPresent()) {
            throw NotCompared.hindered("the filter of the sink " + sink.name() + " fails on a row (" + failure.get()
                    + "); correct the filter");
        }
        return result.verdict() == FilterResult.Verdict.MATCHES;
    }

    private SinkEvent ofSink(RenderedEvent event) {
        return plan.named(SinkReader.sinkEvent(event));
    }

    /** Makes a batch that is never stored. */
    private LogBatch batch(MachineView view, List<ChangeEvent> rows, Occasion occasion) {
        int stream = sink.group().streamId();
        EventBatch.Builder batch = new EventBatch.Builder(
                sink.stream(), view.source(stream).map(SourceState::database).orElse(""), SourcePosition.ORIGIN);
        for (ChangeEvent row : rows) {
            SourcePosition position =
                    new SourcePosition(1, new Lsn(1L + occasion.number), (long) occasion.number + batch.count());
            batch.add(new ChangeEvent.Builder(position, occasion.action, row.subject())
                    .commitMicros(occasion.commitMicros)
                    .xid(occasion.number)
                    .record(row.record())
                    .changes(occasion.action == Action.UPDATE ? row.record() : ChangeEvent.ABSENT)
                    .key(row.key())
                    .unparsed(row.unparsed())
                    .build());
        }
        return new LogBatch(new StoredBatch(
                stream,
                occasion.number,
                rows.size(),
                BatchCodec.encode(batch.build()),
                0,
                0,
                0,
                occasion.commitMicros,
                0,
                List.of(),
                Numbering.PLAIN,
                view.tables(stream)));
    }
}
