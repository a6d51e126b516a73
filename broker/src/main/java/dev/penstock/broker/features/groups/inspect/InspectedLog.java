package dev.penstock.broker.features.groups.inspect;

import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.engine.planning.EventOrders;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.KeyMigration;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.FilterResult;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the log for one inspection, within a time limit. One thread, for the life of one view. */
final class InspectedLog {

    /** Rows read for one response, of which few may be in the state that is asked for. */
    static final int MAX_ROWS = 20_000;

    static final int ROWS_AT_ONCE = 1_000;

    private final MachineView view;
    private final GroupState group;
    private final int streamId;
    private final EventRenderer renderer;
    private final BatchCache batches;
    private final EventOrders orders;
    private final TimeLimit time;
    private final CompiledFilters filters = new CompiledFilters();
    private @Nullable LogBatch last;
    private long[] lastSubjects = new long[0];

    InspectedLog(MachineView view, GroupState group, BatchCache batches, TimeLimit time) {
        this.view = view;
        this.group = group;
        this.streamId = group.streamId();
        this.renderer = EventRenderer.forGroup(view, group);
        this.batches = batches;
        this.orders = EventOrders.of(group);
        this.time = time;
    }

    boolean isTimeOver() {
        return time.isOver();
    }

    Optional<String> lastError(UnsettledMessage message) {
        return view.lastError(group, message);
    }

    /** Returns whether a replay has sent the message, also if it has been a dead letter since. */
    boolean isReplay(UnsettledMessage message) {
        long offset = message.offset();
        return RedrivenOffset.isRedriven(offset)
                ? view.deadLetters()
                        .find(group, RedrivenOffset.deadLetter(offset))
                        .filter(DeadLetter::replayed)
                        .isPresent()
                : ReplayedOffset.isReplayed(offset);
    }

    /**
     * The blocked keys: those in the state, and those that may be blocked from the read position on, which the leader
     * evaluates without a log entry while it has nothing to grant. Of the latter at most {@link #MAX_ROWS} events are
     * read, for half of the time; the first one's offset is theirs.
     */
    Collection<BlockedKey> waitingKeys(GroupState group, List<BlockedKey> blocked) {
        Map<Long, BlockedKey> byKey = new HashMap<>();
        blocked.forEach(one -> byKey.put(one.key(), one));
        if (group.config().ordering() == GroupConfig.Ordering.KEY && group.unsettledRows() > 0) {
            GroupFilter.ifReadable(group).ifPresent(filter -> addUnevaluated(group, filter, byKey));
        }
        return byKey.values();
    }

    private void addUnevaluated(GroupState group, GroupFilter filter, Map<Long, BlockedKey> byKey) {
        long at = group.readPosition();
        long end = Math.min(view.stream(streamId).orElseThrow().end(), at + MAX_ROWS);
        while (at < end && !time.isHalfOver()) {
            Optional<LogBatch> found = batchAt(at);
            if (found.isEmpty()) {
                return;
            }
            LogBatch batch = found.get();
            boolean[] wanted = filter.subjects(batch);
            for (; at < Math.min(end, batch.endOffset()) && !time.isHalfOver(); at++) {
                int i = Math.toIntExact(at - batch.baseOffset());
                if (filter.matches(wanted, batch, i)) {
                    KeyOrder order = orders.at(batch, i, lastSubjects);
                    if (byKey.containsKey(BlockedKey.tableKey(order.subject()))) {
                        continue;
                    }
                    for (long key : order.waitingKeys()) {
                        byKey.putIfAbsent(key, new BlockedKey(key, at, order.subject()));
                    }
                }
            }
        }
    }

    /** Returns the event of a message without its JSON, or nothing if it is not stored any more. */
    Optional<RenderedEvent> metadata(long offset) {
        return event(offset, false, false);
    }

    /**
     * Returns the event of a message of the group, or nothing if it is not stored any more.
     *
     * @param unselected whether an event has its JSON even if the filter is not known to select it
     */
    Optional<RenderedEvent> event(long offset, boolean withJson, boolean unselected) {
        Optional<GroupEvent> event = RedrivenOffset.isAboveLog(offset)
                ? batches.event(view, group, offset)
                : batchAt(offset)
                        .map(batch -> new GroupEvent(batch, Math.toIntExact(offset - batch.baseOffset()), offset));
        return event.map(found -> withJson && (unselected || isSelected(found))
                ? renderer.renderOrMetadata(found)
                : EventRenderer.metadata(found));
    }

    /** An event on which the filter fails is a message until it has become a dead letter. */
    private boolean isSelected(GroupEvent event) {
        return event.deadLetter()
                .map(letter -> !letter.reason().equals(DeadLetter.FILTER_FAILED))
                .orElseGet(() -> filters.of(group)
                        .filter(filter ->
                                filter.evaluate(event.batch(), event.index()).verdict() == FilterResult.Verdict.MATCHES)
                        .isPresent());
    }

    /** The keys under which an ordered group orders the event. */
    Optional<KeyOrder> order(long offset) {
        return batchAt(offset)
                .map(batch -> orders.at(batch, Math.toIntExact(offset - batch.baseOffset()), lastSubjects));
    }

    /** Returns the last migration of the key before the event. */
    Optional<KeyMigration> migrationBefore(long offset) {
        return batchAt(offset)
                .flatMap(batch -> batch.version(Math.toIntExact(offset - batch.baseOffset())))
                .flatMap(version -> KeyMigration.before(version, view.tables(group.streamId())));
    }

    /** The table of that hash, if the batch around the offset knows it. */
    Optional<String> table(long subjectHash, long offset) {
        Optional<LogBatch> batch = batchAt(offset);
        if (batch.isEmpty()) {
            return Optional.empty();
        }
        for (int i = 0; i < lastSubjects.length; i++) {
            EventSubject subject = batch.get().header().subjects().get(i);
            if (lastSubjects[i] == subjectHash && subject.kind() == EventSubject.Type.TABLE) {
                return Optional.of(TableName.text(subject.schema(), subject.name()));
            }
        }
        return Optional.empty();
    }

    /** Returns the offset by which clients know a stored one. */
    long shown(long offset) {
        return view.numbering(streamId).shown(offset);
    }

    private Optional<LogBatch> batchAt(long offset) {
        LogBatch batch = last;
        if (batch != null && batch.baseOffset() <= offset && offset < batch.endOffset()) {
            return Optional.of(batch);
        }
        Optional<LogBatch> found = batches.at(view, streamId, offset);
        found.ifPresent(read -> {
            last = read;
            lastSubjects = EventOrders.subjects(read);
        });
        return found;
    }

    /** The next rows from an offset on; fewer than {@link #ROWS_AT_ONCE} at the end. */
    static List<UnsettledMessage> nextRows(MachineView view, GroupState group, long from) {
        return view.unsettled(group, from, ROWS_AT_ONCE, row -> true);
    }
}
