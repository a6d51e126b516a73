package dev.penstock.broker.features.groups;

import dev.penstock.base.alerts.FailingMessage;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.UnsettledMessage;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Finds a message that keeps failing in each group, queue and webhook. It reads only the replicated state, so a new leader finds the same. The
 * state counts a nack and an expired lease as a delivery, and takes back a delivery that ends with a request for a later retry. One thread.
 */
public final class FailingMessages {

    private static final int MIN_FAILURES = 3;

    /** The time since the first delivery. It is as long as due work may wait, so that a short outage raises nothing. */
    private static final long MIN_MILLIS = TimeUnit.MINUTES.toMillis(2);

    private static final long INTERVAL_MILLIS = 5_000;

    /** The groups share this many rows of one look. The next look goes on where a group's share has ended. */
    private static final int ROWS_OF_A_LOOK = 20_000;

    private static final int MIN_ROWS_OF_A_GROUP = 16;

    private static final int MAX_KEY_CHARACTERS = 200;

    private record Watched(int groupId, long generation) {}

    /** A message with the words for its event, which are kept because the event may be large. */
    private record Named(long offset, Failure event, String shownOffset, boolean isTruncate) {}

    /** @param next the offset at which the search goes on */
    private record Search(long next, Optional<Named> named) {}

    private static final Search NEW = new Search(0, Optional.empty());

    private final LargeEventTurn turn;
    private final LongSupplier wallMillis;
    private final LongSupplier nowMillis;
    private Map<Watched, Search> searches = Map.of();
    private Map<Integer, FailingMessage> found = Map.of();
    private long dueMillis = Long.MIN_VALUE;

    /** @param nowMillis a monotonic clock */
    public FailingMessages(LargeEventTurn turn, LongSupplier wallMillis, LongSupplier nowMillis) {
        this.turn = turn;
        this.wallMillis = wallMillis;
        this.nowMillis = nowMillis;
    }

    /** Returns the messages by the ids of their groups. */
    public Map<Integer, FailingMessage> of(MachineView view, List<GroupState> all) {
        long now = nowMillis.getAsLong();
        if (now < dueMillis) {
            return found;
        }
        dueMillis = now + INTERVAL_MILLIS;
        List<GroupState> busy = all.stream()
                .filter(group -> group.unsettledRows() > 0
                        && !group.paused()
                        && ConsumerKind.ofConfig(group.config()).can(Ability.LEASE))
                .toList();
        Map<Watched, Search> kept = new HashMap<>();
        Map<Integer, FailingMessage> failing = new HashMap<>();
        for (GroupState group : busy) {
            Watched key = new Watched(group.id(), group.generation());
            int rows = Math.max(MIN_ROWS_OF_A_GROUP, ROWS_OF_A_LOOK / busy.size());
            Search search = goOn(view, group, searches.getOrDefault(key, NEW), rows);
            kept.put(key, search);
            search.named.ifPresent(named -> failing.put(group.id(), described(view, group, named)));
        }
        searches = kept;
        found = failing;
        return failing;
    }

    /** The same message is named for as long as it fails, unless one fails for which a whole table waits. */
    private Search goOn(MachineView view, GroupState group, Search before, int limit) {
        long oldEnough = wallMillis.getAsLong() - MIN_MILLIS;
        Optional<UnsettledMessage> known = before.named
                .flatMap(named -> view.unsettled(group, named.offset))
                .filter(row -> failures(row) >= MIN_FAILURES);
        boolean hasEnded = before.named.isPresent() && known.isEmpty();
        List<UnsettledMessage> rows = view.unsettled(group, hasEnded ? 0 : before.next, limit, _ -> true);
        Optional<Named> named = Stream.concat(
                        known.stream(),
                        rows.stream()
                                .filter(row ->
                                        failures(row) >= MIN_FAILURES && row.firstDeliveredWallMillis() <= oldEnough))
                .reduce((first, later) ->
                        later.order().isBarrier() && !first.order().isBarrier() ? later : first)
                .flatMap(row -> before.named
                        .filter(same -> same.offset == row.offset())
                        .or(() -> named(view, group, row.offset())));
        return new Search(rows.size() < limit ? 0 : rows.getLast().offset() + 1, named);
    }

    /** The delivery that is in flight has not failed yet. */
    private static int failures(UnsettledMessage row) {
        return row.deliveries() - (row.state() == UnsettledMessage.State.LEASED ? 1 : 0);
    }

    private Optional<Named> named(MachineView view, GroupState group, long offset) {
        AtomicReference<Optional<RenderedEvent>> event = new AtomicReference<>(Optional.empty());
        try {
            turn.runUrgent(() -> event.set(new BatchCache(0)
                    .event(view, group, offset)
                    .map(EventRenderer.forGroup(view, group)::renderOrMetadata)));
        } catch (RuntimeException busyOrUnreadable) {
            // The next look tries again. The delivery logs why an event cannot be read, and the other groups must still
            // be watched.
            return Optional.empty();
        }
        return event.get().map(rendered -> named(offset, rendered));
    }

    private static Named named(long offset, RenderedEvent event) {
        String shown = Offsets.format(event.offset());
        String table = event.qualifiedTable();
        String key = new String(event.key(), StandardCharsets.UTF_8);
        String cut = key.length() > MAX_KEY_CHARACTERS ? key.substring(0, MAX_KEY_CHARACTERS) + "…" : key;
        Failure words = Failure.of(event.action().word() + (table == null ? "" : " of " + table))
                .quoting(key.isEmpty() ? "" : " " + cut)
                .then(" at offset " + shown);
        return new Named(offset, words, shown, event.action() == Action.TRUNCATE);
    }

    private static FailingMessage described(MachineView view, GroupState group, Named named) {
        UnsettledMessage row = view.unsettled(group, named.offset).orElseThrow();
        return new FailingMessage(
                named.event,
                named.shownOffset,
                named.isTruncate,
                failures(row),
                view.lastError(group, row).orElse(""),
                view.mayHaveExpired(group, named.offset));
    }
}
