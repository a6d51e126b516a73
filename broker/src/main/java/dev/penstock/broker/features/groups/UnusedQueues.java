package dev.penstock.broker.features.groups;

import dev.penstock.base.alerts.UnusedQueue;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.MeantGroup;
import dev.penstock.broker.engine.delivery.Activities;
import dev.penstock.broker.engine.delivery.ConsumerWork;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.GroupState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Finds the queues for own messages that nobody sends to, although consumers poll them. A
 * framework creates such a queue when its listener has a wrong name. Nothing of this is stored. One thread.
 */
public final class UnusedQueues {

    private static final long INTERVAL_MILLIS = 5_000;

    /** The time in each interval for all searches of streams together, and again for those of similar names. */
    private static final long SEARCH_MILLIS = 25;

    /** A queue counts as polled for this long after a receive. */
    private static final long POLLED_MILLIS = 60_000;

    /** What this leader has seen of a queue. */
    private static final class Watch {
        private final SentMessageSearch search;
        private long receives;
        private long polledUntilMillis = Long.MIN_VALUE;
        private Optional<String> meant = Optional.empty();

        /** The hash of the names among which {@code meant} was found. */
        private int comparedWith;

        Watch(SentMessageSearch search) {
            this.search = search;
        }

        void observe(ConsumerWork work, long nowMillis) {
            if (work.receives() != receives || work.waitingReceives() > 0) {
                receives = work.receives();
                polledUntilMillis = nowMillis + POLLED_MILLIS;
            }
            if (work.delivered() > 0) {
                search.end();
            }
        }
    }

    private final Activities activities;
    private final LeaderView leader;
    private final LargeEventTurn turn;
    private final LongSupplier nowMillis;
    private Map<Integer, Watch> watches = Map.of();
    private Map<Integer, UnusedQueue> unused = Map.of();
    private long dueMillis = Long.MIN_VALUE;

    /** @param nowMillis a monotonic clock */
    public UnusedQueues(Activities activities, LeaderView leader, LargeEventTurn turn, LongSupplier nowMillis) {
        this.activities = activities;
        this.leader = leader;
        this.turn = turn;
        this.nowMillis = nowMillis;
    }

    /** Returns them by the ids of their groups. Only the leader sees consumers, so other nodes find none. */
    public Map<Integer, UnusedQueue> of(MachineView view, List<GroupState> all) {
        if (!leader.leadership().leads()) {
            watches = Map.of();
            return Map.of();
        }
        long now = nowMillis.getAsLong();
        if (now >= dueMillis) {
            dueMillis = now + INTERVAL_MILLIS;
            unused = find(view, all, now);
        }
        return unused;
    }

    private Map<Integer, UnusedQueue> find(MachineView view, List<GroupState> all, long now) {
        Map<GroupState, Watch> queues = watch(view, all, now);
        if (queues.isEmpty()) {
            return Map.of();
        }
        List<GroupState> pulled = all.stream()
                .filter(group -> ConsumerKind.of(view, group).can(Ability.RECEIVE))
                .toList();
        queues.values().removeIf(watch -> now >= watch.polledUntilMillis);
        long eachMillis = SEARCH_MILLIS / Math.max(1, queues.size());
        queues.forEach((queue, watch) -> proceed(view, queue, watch.search, eachMillis));
        queues.values().removeIf(watch -> !watch.search.hasFoundNone());

        QueueNames names = QueueNames.among(all);
        List<String> others = pulled.stream()
                .filter(group -> !queues.containsKey(group))
                .flatMap(group -> names.of(group).stream())
                .toList();
        compareNames(queues, others);
        Map<Integer, UnusedQueue> found = new HashMap<>();
        queues.forEach((queue, watch) -> found.put(queue.id(), new UnusedQueue(queueName(queue), watch.meant)));
        return found;
    }

    /** A comparison with thousands of names takes time, so its result is kept until they change. */
    private void compareNames(Map<GroupState, Watch> queues, List<String> others) {
        int hash = others.hashCode();
        long untilMillis = nowMillis.getAsLong() + SEARCH_MILLIS;
        queues.forEach((queue, watch) -> {
            if (watch.comparedWith != hash && nowMillis.getAsLong() <= untilMillis) {
                watch.meant = MeantGroup.of(queueName(queue), others);
                watch.comparedWith = hash;
            }
        });
    }

    /** Returns the queues in order of name, without dead-letter queues, which are empty when all is well. */
    private Map<GroupState, Watch> watch(MachineView view, List<GroupState> all, long now) {
        Set<String> forDeadLetters =
                all.stream().map(group -> group.config().deadLetterGroup()).collect(Collectors.toSet());
        Map<GroupState, Watch> queues = new TreeMap<>(Comparator.comparing(GroupState::name));
        Map<Integer, Watch> kept = new HashMap<>();
        for (GroupState group : all) {
            if (group.config().queue().isPresent() && !forDeadLetters.contains(group.name())) {
                Watch known = watches.get(group.id());
                Watch watch = known != null
                        ? known
                        : new Watch(new SentMessageSearch(
                                view.stream(group.streamId()).orElseThrow().end()));
                watch.observe(activities.of(group.name()).work(), now);
                kept.put(group.id(), watch);
                queues.put(group, watch);
            }
        }
        watches = kept;
        return queues;
    }

    private void proceed(MachineView view, GroupState queue, SentMessageSearch search, long millis) {
        long untilMillis = nowMillis.getAsLong() + millis;
        try {
            turn.runUrgent(() -> search.proceed(
                    view,
                    queue,
                    view.stream(queue.streamId()).orElseThrow(),
                    () -> nowMillis.getAsLong() > untilMillis));
        } catch (Refused busyWithLargeEvents) {
            // The search continues in the next interval.
        }
    }

    private static String queueName(GroupState group) {
        return GroupName.queueOf(group.name(), group.config().ordering() == GroupConfig.Ordering.KEY);
    }
}
