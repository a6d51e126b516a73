package dev.penstock.broker.features.groups.inspect;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.UnsettledMessage;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Lists the unsettled messages and the blocked keys of a group, for operators who ask why it is stuck. On a ready
 * leader only; changes nothing. Each call does a bounded piece of work; a partial response names where to continue.
 * Thread-safe; reads block on the store: call it from the reader pool. Refusals are thrown as {@link Refused}.
 */
public final class GroupInspection {

    /** Items in one response. */
    public static final int MAX_ITEMS = 1_000;

    private static final int RANK_BITS = 16;

    /**
     * @param state only messages in it; empty = all that is unsettled
     * @param from the first offset wanted
     * @param limit 1 to {@link #MAX_ITEMS}
     * @param events with their JSON
     * @param unselected also with the JSON of events that the filter is not known to select, which may be rows of others
     */
    public record Query(
            String group,
            Optional<UnsettledMessage.State> state,
            long from,
            int limit,
            boolean events,
            boolean unselected) {
        public Query(String group, Optional<UnsettledMessage.State> state, long from, int limit, boolean events) {
            this(group, state, from, limit, events, false);
        }
    }

    /**
     * @param offset of the message as clients know it
     * @param remainingMillis until its lease or delay ends, in log time; empty if it is ready or exhausted
     * @param event empty if it is not stored any more; without JSON unless that was asked for
     * @param lastError the last one that was reported for it
     */
    public record Unsettled(
            UnsettledMessage message,
            long offset,
            OptionalLong remainingMillis,
            Optional<RenderedEvent> event,
            Optional<String> lastError,
            boolean isReplay) {}

    /**
     * In order of offsets.
     *
     * @param wallMillis wall-clock time of this node, to which what remains is to be added
     * @param next what to ask for next; empty at the end
     */
    public record Messages(long logIndex, long wallMillis, List<Unsettled> messages, OptionalLong next) {
        public Messages {
            messages = List.copyOf(messages);
        }
    }

    /** Position of a blocked key in the list: by offset, then by its hash as an unsigned number. */
    public record Place(long offset, long key) implements Comparable<Place> {

        @Override
        public int compareTo(Place other) {
            int byOffset = Long.compare(offset, other.offset);
            return byOffset != 0 ? byOffset : Long.compareUnsigned(key, other.key);
        }
    }

    /**
     * @param events with the JSON of the first event that waits
     * @param unselected as in a {@link Query}
     */
    public record BlockedKeyQuery(String group, Place from, int limit, boolean events, boolean unselected) {
        public BlockedKeyQuery(String group, Place from, int limit, boolean events) {
            this(group, from, limit, events, false);
        }
    }

    /**
     * @param blocked in a group that hides columns, with a number in place of the hash of its key
     * @param table {@code schema.table}; empty if there is none, or it is unknown
     * @param first the first event that waits; empty if only a bound of its offset is known
     * @param blockedBy the unsettled message at the root of the block
     */
    public record BlockedKeyEvents(
            BlockedKey blocked,
            Optional<String> table,
            Optional<RenderedEvent> first,
            BlockedReason why,
            Optional<Unsettled> blockedBy) {}

    /** The keys that are blocked longest come first. */
    public record BlockedKeyPage(long logIndex, long wallMillis, List<BlockedKeyEvents> keys, Optional<Place> next) {
        public BlockedKeyPage {
            keys = List.copyOf(keys);
        }
    }

    private final LeaderView leader;
    private final AppliedState state;
    private final BatchCache batches;
    private final Clock wallClock;
    private final LongSupplier nanoTime;

    public GroupInspection(
            LeaderView leader, AppliedState state, BatchCache batches, Clock wallClock, LongSupplier nanoTime) {
        this.leader = leader;
        this.state = state;
        this.batches = batches;
        this.wallClock = wallClock;
        this.nanoTime = nanoTime;
    }

    public Messages messages(Query query) {
        try (MachineView view = openView()) {
            GroupState group = GroupCommandExecutor.named(view, query.group());
            InspectedLog log = new InspectedLog(view, group, batches, new TimeLimit(nanoTime));
            Numbering numbering = view.numbering(group.streamId());
            Rows rows = rows(view, group, query, numbering.stored(query.from()));
            List<Unsettled> messages = new ArrayList<>();
            OptionalLong next = rows.next();
            long bytes = 0;
            for (UnsettledMessage row : rows.found()) {
                Optional<RenderedEvent> event = log.event(row.offset(), query.events(), query.unselected());
                bytes += event.map(RenderedEvent::bytes).orElse(0L);
                if (!messages.isEmpty() && (bytes > ResponseMemory.MAX_EVENT_BYTES || log.isTimeOver())) {
                    next = OptionalLong.of(row.offset());
                    break;
                }
                messages.add(new Unsettled(
                        row,
                        log.shown(row.offset()),
                        remaining(view, row),
                        event,
                        log.lastError(row),
                        log.isReplay(row)));
            }
            return new Messages(
                    view.appliedIndex(),
                    wallClock.millis(),
                    messages,
                    next.stream().map(numbering::shown).findFirst());
        }
    }

    public BlockedKeyPage blocked(BlockedKeyQuery query) {
        try (MachineView view = openView()) {
            GroupState group = GroupCommandExecutor.named(view, query.group());
            InspectedLog log = new InspectedLog(view, group, batches, new TimeLimit(nanoTime));
            Collection<BlockedKey> all = log.waitingKeys(group, view.blocked(group));
            WaitingReasons reasons = new WaitingReasons(view, group, log, all);
            List<Map.Entry<Place, BlockedKey>> wanted =
                    List.copyOf(byPlace(all, group, log).tailMap(query.from()).entrySet());
            List<BlockedKeyEvents> keys = new ArrayList<>();
            long bytes = 0;
            for (int i = 0; i < wanted.size(); i++) {
                Place place = wanted.get(i).getKey();
                BlockedKey blocked = wanted.get(i).getValue();
                if (i > 0 && log.isTimeOver()) {
                    return new BlockedKeyPage(view.appliedIndex(), wallClock.millis(), keys, Optional.of(place));
                }
                WaitingReasons.Reason reason = reasons.of(blocked);
                if (reason.why() == BlockedReason.NOTHING && blocked.offset() >= group.readPosition()) {
                    // Not evaluated yet, and not blocked.
                    continue;
                }
                Optional<RenderedEvent> first = reasons.isKeyOf(blocked.key(), blocked.offset())
                        ? log.event(blocked.offset(), query.events(), query.unselected())
                        : Optional.empty();
                bytes += first.map(RenderedEvent::bytes).orElse(0L);
                if (keys.size() == query.limit() || (!keys.isEmpty() && bytes > ResponseMemory.MAX_EVENT_BYTES)) {
                    return new BlockedKeyPage(view.appliedIndex(), wallClock.millis(), keys, Optional.of(place));
                }
                keys.add(waiting(view, blocked, place, first, reason, log));
            }
            return new BlockedKeyPage(view.appliedIndex(), wallClock.millis(), keys, Optional.empty());
        }
    }

    private BlockedKeyEvents waiting(
            MachineView view,
            BlockedKey blocked,
            Place place,
            Optional<RenderedEvent> first,
            WaitingReasons.Reason reason,
            InspectedLog log) {
        Optional<String> table = log.table(blocked.subject(), blocked.offset());
        if (table.isEmpty() && reason.root().isPresent()) {
            table = log.table(blocked.subject(), reason.root().get().offset());
        }
        Optional<Unsettled> blockedBy = reason.root()
                .map(message -> new Unsettled(
                        message,
                        log.shown(message.offset()),
                        remaining(view, message),
                        log.metadata(message.offset()),
                        log.lastError(message),
                        log.isReplay(message)));
        BlockedKey shown = new BlockedKey(place.key(), place.offset(), blocked.subject());
        return new BlockedKeyEvents(shown, table, first, reason.why(), blockedBy);
    }

    /** @param next where to continue, if there is or may be more */
    private record Rows(List<UnsettledMessage> found, OptionalLong next) {}

    private static Rows rows(MachineView view, GroupState group, Query query, long from) {
        Optional<UnsettledMessage.State> wanted = query.state();
        if (wanted.isPresent() && count(group, wanted.get()) == 0) {
            return new Rows(List.of(), OptionalLong.empty());
        }
        if (wanted.filter(one -> one == UnsettledMessage.State.READY).isPresent()
                && view.replays().unsettled(group) == 0) {
            return cut(view.ready(group, from, query.limit() + 1), query.limit(), OptionalLong.empty());
        }
        List<UnsettledMessage> found = new ArrayList<>();
        long at = from;
        for (int looked = 0; looked < InspectedLog.MAX_ROWS; looked += InspectedLog.ROWS_AT_ONCE) {
            List<UnsettledMessage> rows = InspectedLog.nextRows(view, group, at);
            for (UnsettledMessage row : rows) {
                if (wanted.isEmpty() || wanted.get() == row.state()) {
                    found.add(row);
                }
            }
            if (found.size() > query.limit() || rows.size() < InspectedLog.ROWS_AT_ONCE) {
                return cut(found, query.limit(), OptionalLong.empty());
            }
            at = rows.get(rows.size() - 1).offset() + 1;
        }
        return cut(found, query.limit(), OptionalLong.of(at));
    }

    private static Rows cut(List<UnsettledMessage> found, int limit, OptionalLong next) {
        return found.size() <= limit
                ? new Rows(found, next)
                : new Rows(
                        found.subList(0, limit),
                        OptionalLong.of(found.get(limit).offset()));
    }

    private static long count(GroupState group, UnsettledMessage.State state) {
        return switch (state) {
            case LEASED -> group.leased();
            case DELAYED -> group.delayed();
            case READY -> group.ready();
            case EXHAUSTED -> group.exhausted();
        };
    }

    private OptionalLong remaining(MachineView view, UnsettledMessage message) {
        return remaining(view, message, state.logTimeMillis());
    }

    /** Time until the lease or the delay ends, milliseconds of log time. */
    static OptionalLong remaining(MachineView view, UnsettledMessage message, long nowMillis) {
        return message.state() == UnsettledMessage.State.READY || message.state() == UnsettledMessage.State.EXHAUSTED
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, view.outages().endOf(message) - nowMillis));
    }

    /**
     * A short key can be guessed from its hash, or from the positions at which a list continues. So in a group that hides
     * columns, a number that is made of the offset and the key's rank at that offset stands for the hash.
     */
    private static SortedMap<Place, BlockedKey> byPlace(
            Collection<BlockedKey> all, GroupState group, InspectedLog log) {
        SortedMap<Place, BlockedKey> byHash = new TreeMap<>();
        all.forEach(blocked -> byHash.put(new Place(log.shown(blocked.offset()), blocked.key()), blocked));
        if (!GroupSettings.transformOf(group.config()).columns().hides()) {
            return byHash;
        }
        SortedMap<Place, BlockedKey> byRank = new TreeMap<>();
        for (BlockedKey blocked : byHash.values()) {
            long offset = log.shown(blocked.offset());
            boolean follows = !byRank.isEmpty() && byRank.lastKey().offset() == offset;
            long number = follows ? byRank.lastKey().key() + 1 : blocked.offset() << RANK_BITS;
            byRank.put(new Place(offset, number), blocked);
        }
        return byRank;
    }

    private MachineView openView() {
        if (!leader.leadership().leads()) {
            throw Refused.notLeading();
        }
        return state.openView();
    }
}
