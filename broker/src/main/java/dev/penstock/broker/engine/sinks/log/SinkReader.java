package dev.penstock.broker.engine.sinks.log;

import dev.penstock.broker.engine.delivery.FilterFailures;
import dev.penstock.broker.engine.delivery.LogAccess;
import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.LaterChanges;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.events.SearchHints;
import dev.penstock.broker.engine.events.StoredTransforms;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.KeyChange;
import dev.penstock.broker.engine.planning.MessageVerdicts;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.transforms.TransformFailed;
import dev.penstock.sinks.Sequence;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Prepares the batches of one sink, for one generation and plan version of its group. One thread at a time calls it. */
public final class SinkReader {

    private record Rendered(List<SinkEvent> events, Optional<ReadResult.Unfit> unfit) {
        static final Rendered NOTHING = new Rendered(List.of(), Optional.empty());
    }

    private final LogAccess log;
    private final FilterFailures filterFailures;
    private final GroupState planned;
    private final GroupFilter filter;
    private final Writing writing;
    private final StoredTransforms transforms = new StoredTransforms();
    private final SearchHints hints = new SearchHints();

    private @Nullable LogScan scan;
    private @Nullable RedriveScan redrives;

    public SinkReader(LogAccess log, FilterFailures filterFailures, GroupState group, Writing writing) {
        this.log = log;
        this.filterFailures = filterFailures;
        this.planned = group;
        this.filter = GroupFilter.of(group);
        this.writing = writing;
    }

    public boolean isFor(GroupState group) {
        return group.generation() == planned.generation() && group.planVersion() == planned.planVersion();
    }

    /** Returns the next events of a run, or nothing if the run must end because its group has changed or retention has overtaken it. */
    public Optional<ReadResult> read(MachineView view, ReadPlan readPlan, Allowance allowance) {
        return view.group(planned.id())
                .filter(this::isFor)
                .flatMap(group -> readPlan.redrives()
                        ? Optional.of(readRedriven(view, group, readPlan, allowance))
                        : readLog(view, group, readPlan, allowance));
    }

    private Optional<ReadResult> readLog(MachineView view, GroupState group, ReadPlan readPlan, Allowance allowance) {
        LogScan current = scan != null && scan.readPlan.run() == readPlan.run()
                ? scan
                : new LogScan(view, group, readPlan, log.batches(), filter, writing);
        scan = current;
        redrives = null;
        if (current.position() < view.stream(group.streamId()).orElseThrow().earliest()) {
            return Optional.empty();
        }
        List<SelectedEvent> selectedEvents =
                current.next(view, group, allowance, log.state().logTimeMillis(), incomplete(view, group));
        Rendered rendered =
                render(view, group, firstBatch(selectedEvents, readPlan, current.continues(), allowance), allowance);
        List<SelectedEvent> taken = selectedEvents.subList(0, rendered.events.size());
        long[] messages = messages(taken);
        Sequence sequence = sequence(readPlan, current.continues(), taken);
        return Optional.of(new ReadResult(
                rendered.events, messages, sequence, current.take(messages.length), List.of(), rendered.unfit));
    }

    /**
     * An update that becomes a dead letter is selected like any other, and fails when it is rendered. A copy reads the missing values instead, but
     * a filtered one passes over what it can, because the present value may be that of a row outside its filter.
     */
    private Function<GroupEvent, Optional<LaterChanges.Verdict>> incomplete(MachineView view, GroupState group) {
        boolean removes = filter.removals().isPresent();
        if (writing.isCopy()
                ? !removes || writing.readsLargeValues()
                : !removes && !transforms.of(group).isShaped()) {
            return _ -> Optional.empty();
        }
        EventRenderer renderer = renderer(view, group);
        Predicate<GroupEvent> needsValue = writing.isCopy()
                ? event -> !KeyChange.isIn(event.batch(), event.index())
                : event -> undecided(event).isPresent() || renderer.lacksValue(event);
        LaterChanges later = new LaterChanges(log.state(), view, log.batches(), group, filter, hints);
        return event -> event.hasUnreadValues()
                        && needsValue.test(event)
                        && filter.evaluate(event.batch(), event.index()).verdict() == FilterResult.Verdict.MATCHES
                ? Optional.of(later.of(event, /* isReplayed= */ false))
                : Optional.empty();
    }

    /** Only a copy reads again what the source has tried to read, because only there a later change corrects a value that is too new. */
    private EventRenderer renderer(MachineView view, GroupState group) {
        return writing.isCopy()
                ? EventRenderer.forCopy(view, group, transforms)
                : EventRenderer.forGroup(view, group, transforms, /* isFinal= */ true);
    }

    /** Returns the failure of a filter that needs a value which this sink will not read again. */
    private Optional<FilterResult> undecided(GroupEvent event) {
        return filter.removals()
                .filter(_ -> !writing.isCopy() && event.hasUnreadValues())
                .flatMap(removals -> removals.failureIfUndecided(event.batch(), event.index()));
    }

    private FilterResult verdict(MachineView view, GroupState group, GroupEvent event) {
        return undecided(event).orElseGet(() -> MessageVerdicts.of(view, group, filter, event));
    }

    private ReadResult readRedriven(MachineView view, GroupState group, ReadPlan readPlan, Allowance allowance) {
        RedriveScan current = redrives != null && !redrives.open(view, group, 1).isEmpty()
                ? redrives
                : new RedriveScan(view, group, log.batches(), filter, writing);
        redrives = current;
        List<RedrivenLetter> letters =
                current.search(view, group) ? current.open(view, group, allowance.maxEvents()) : List.of();
        List<RedrivenLetter> certain =
                letters.stream().takeWhile(one -> one.doubt().isEmpty()).toList();
        List<SelectedEvent> selectedEvents = certain.stream()
                .filter(one -> !one.isSuperseded())
                .map(one -> new SelectedEvent(one.message(), one.valueBytes, true))
                .toList();
        Rendered rendered = certain.isEmpty() && !letters.isEmpty()
                ? unfit(
                        view,
                        group,
                        letters.get(0).message(),
                        DeadLetter.REJECTED,
                        letters.get(0).doubt().orElseThrow(),
                        true)
                : render(view, group, firstBatch(selectedEvents, readPlan, false, allowance), allowance);
        List<SelectedEvent> taken = selectedEvents.subList(0, rendered.events.size());
        return new ReadResult(
                rendered.events,
                messages(taken),
                sequence(readPlan, false, taken),
                new ReadResult.Rest(readPlan.from(), 0, 0),
                certain.stream()
                        .filter(RedrivenLetter::isSuperseded)
                        .map(RedrivenLetter::message)
                        .toList(),
                rendered.unfit);
    }

    private static long[] messages(List<SelectedEvent> selectedEvents) {
        return selectedEvents.stream().mapToLong(SelectedEvent::message).toArray();
    }

    private static Sequence sequence(ReadPlan readPlan, boolean continues, List<SelectedEvent> selectedEvents) {
        BitSet ends = new BitSet(selectedEvents.size());
        for (int i = 0; i < selectedEvents.size(); i++) {
            ends.set(i, selectedEvents.get(i).ends());
        }
        return new Sequence(readPlan.run(), continues, ends, readPlan.redrives());
    }

    /** Returns the first selected events that make a batch, as far as their stored sizes tell. */
    private static List<SelectedEvent> firstBatch(
            List<SelectedEvent> selectedEvents, ReadPlan readPlan, boolean continues, Allowance allowance) {
        int count = 0;
        long bytes = 0;
        for (SelectedEvent selected : selectedEvents) {
            bytes += selected.valueBytes();
            if (count > 0 && (selected.message() == readPlan.boundary() || !allowance.fits(count + 1, bytes))) {
                break;
            }
            count++;
            if (count == allowance.maxEvents() || (continues && selected.ends())) {
                break;
            }
        }
        return selectedEvents.subList(0, wholeOrPart(selectedEvents, count));
    }

    /** Returns how many of the first selected events make whole transactions. */
    private static int whole(List<SelectedEvent> selectedEvents, int count) {
        int whole = count;
        while (whole > 0 && !selectedEvents.get(whole - 1).ends()) {
            whole--;
        }
        return whole;
    }

    private static int wholeOrPart(List<SelectedEvent> selectedEvents, int count) {
        int whole = whole(selectedEvents, count);
        return whole > 0 ? whole : count;
    }

    /** Renders as many of the selected events as still fit after their transform. */
    private Rendered render(
            MachineView view, GroupState group, List<SelectedEvent> selectedEvents, Allowance allowance) {
        if (selectedEvents.isEmpty()
                || !allowance.claim(
                        selectedEvents.size(),
                        selectedEvents.stream()
                                .mapToLong(SelectedEvent::valueBytes)
                                .sum())) {
            return Rendered.NOTHING;
        }
        EventRenderer renderer = renderer(view, group);
        List<SinkEvent> events = new ArrayList<>(selectedEvents.size());
        long valueBytes = 0;
        long size = 0;
        GroupEvent stored = null;
        try {
            for (SelectedEvent selected : selectedEvents) {
                stored = event(view, group, selected.message(), stored);
                FilterResult result = verdict(view, group, stored);
                if (!selected.isOldKey() && result.verdict() == FilterResult.Verdict.FAILED) {
                    if (whole(selectedEvents, events.size()) > 0) {
                        break;
                    }
                    filterFailures.count(planned, result.unsent());
                    return unfit(view, group, selected.message(), DeadLetter.FILTER_FAILED, result.reason(), false);
                }
                RenderedEvent rendered = renderer.render(selected.isOldKey() ? stored.removalOfOldKey() : stored);
                SinkEvent event = sinkEvent(rendered);
                long more = Math.max(0, rendered.bytes() - EventRenderer.ENVELOPE_BYTES);
                size += allowance.size(event);
                if (!events.isEmpty()
                        && (size > allowance.maxSize() || !allowance.fits(events.size() + 1, valueBytes + more))) {
                    break;
                }
                valueBytes += more;
                events.add(event);
            }
        } catch (TransformFailed failed) {
            if (whole(selectedEvents, events.size()) == 0) {
                return unfit(
                        view,
                        group,
                        selectedEvents.get(events.size()).message(),
                        DeadLetter.TRANSFORM_FAILED,
                        failed.reason(),
                        !failed.lacksValue());
            }
        }
        return allowance.claim(events.size(), valueBytes)
                ? new Rendered(
                        List.copyOf(events.subList(0, wholeOrPart(selectedEvents, events.size()))), Optional.empty())
                : Rendered.NOTHING;
    }

    /** Most events are in the batch of the one before, which saves the lock of the cache. */
    private GroupEvent event(MachineView view, GroupState group, long message, @Nullable GroupEvent before) {
        return before != null && message < before.batch().endOffset()
                ? new GroupEvent(before.batch(), (int) (message - before.batch().baseOffset()), message)
                : log.batches().event(view, group, message).orElseThrow();
    }

    private Rendered unfit(MachineView view, GroupState group, long message, String kind, String error, boolean holds) {
        SinkEvent event = sinkEvent(EventRenderer.metadata(event(view, group, message, null)));
        return new Rendered(List.of(), Optional.of(new ReadResult.Unfit(message, event, kind, error, holds)));
    }

    public static SinkEvent sinkEvent(RenderedEvent event) {
        return new SinkEvent(
                event.offset(),
                event.ulid(),
                event.action(),
                event.schema(),
                event.table(),
                event.commitMicros(),
                event.key(),
                event.json(),
                event.body(),
                event.version());
    }
}
