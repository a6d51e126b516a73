package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.storage.model.LeaseRef;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The activity of all groups since this node became the leader. It lives in the leader's memory only. Thread-safe, never
 * blocks.
 */
public final class Activities {

    private final Clock wallClock;
    private final AtomicLong weightOfCommitTimes = new AtomicLong();
    private final GroupActivity idle = new GroupActivity(weightOfCommitTimes);
    private final Map<String, GroupActivity> byGroup = new ConcurrentHashMap<>();
    private MessageCounts ofDeletedGroups = MessageCounts.NONE;
    private long term;
    private long sinceWallMillis;

    Activities(LeaderView leader, Clock wallClock) {
        this.wallClock = wallClock;
        this.term = leader.leadership().term();
        this.sinceWallMillis = wallClock.millis();
        leader.onChange(() -> follow(leader.leadership()));
    }

    /** Starts anew with each term, because another leader may have deleted and created groups in between. */
    private synchronized void follow(LeaderView.Leadership leadership) {
        if (leadership.term() != term) {
            term = leadership.term();
            sinceWallMillis = wallClock.millis();
            List.copyOf(byGroup.keySet()).forEach(this::deleted);
            ofDeletedGroups = MessageCounts.NONE;
        }
    }

    /** Returns the future itself, so that a cancellation reaches it. */
    CompletableFuture<ReceiveResult> observe(ReceiveRequest request, CompletableFuture<ReceiveResult> receive) {
        String group = request.group();
        GroupActivity activity = counted(group);
        activity.receiveBegan(wallClock.millis(), request.max());
        CompletableFuture<?> unused = receive.whenComplete((result, failure) -> {
            activity.receiveEnded(result == null ? List.of() : result.deliveries());
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause instanceof Refused refused && refused.code() == ErrorCode.UNKNOWN_GROUP) {
                deleted(group);
            }
        });
        return receive;
    }

    void acknowledged(String group, List<LeaseRef> leases) {
        if (!leases.isEmpty()) {
            counted(group).acknowledged(leases, ChronoUnit.MICROS.between(Instant.EPOCH, wallClock.instant()));
        }
    }

    /**
     * Counts a batch of a sink that follows the log.
     *
     * @param repeated how many of the events had been refused before
     * @param commitMicros the commit times of the events that the destination has accepted
     */
    public void written(String group, int events, int repeated, long[] commitMicros) {
        counted(group)
                .written(events, repeated, commitMicros, ChronoUnit.MICROS.between(Instant.EPOCH, wallClock.instant()));
    }

    /** Counts the events of a file. Only the delay of its last one is measured. */
    public void archived(String group, int events, long lastCommitMicros) {
        counted(group)
                .archived(events, lastCommitMicros, ChronoUnit.MICROS.between(Instant.EPOCH, wallClock.instant()));
    }

    void limited(String group, GroupLimit limit) {
        counted(group).limited(limit, wallClock.millis());
    }

    /** Returns the limit that has made a receive wait within the last half minute, which is longer than a receive waits. */
    public Optional<GroupLimit> limitOf(String group) {
        return of(group).limitSince(wallClock.millis() - 30_000);
    }

    void failed(String group, int messages) {
        counted(group).failed(messages);
    }

    void postponed(String group, int messages) {
        counted(group).postponed(messages);
    }

    void extended(String group) {
        counted(group).extended();
    }

    public void deadLettered(String group, int messages) {
        counted(group).deadLettered(messages);
    }

    synchronized void deleted(String group) {
        GroupActivity activity = byGroup.remove(group);
        if (activity != null) {
            ofDeletedGroups = ofDeletedGroups.plus(activity.counts());
            activity.forgetLeases();
        }
    }

    private GroupActivity counted(String group) {
        return byGroup.computeIfAbsent(group, name -> new GroupActivity(weightOfCommitTimes));
    }

    public GroupActivity of(String group) {
        return byGroup.getOrDefault(group, idle);
    }

    public synchronized long sinceWallMillis() {
        return sinceWallMillis;
    }

    /**
     * @param all includes the groups that were deleted
     * @param byGroup without the groups that had no messages
     */
    public record Counts(MessageCounts all, Map<String, MessageCounts> byGroup) {

        public static final Counts NONE = new Counts(MessageCounts.NONE, Map.of());

        public MessageCounts of(String group) {
            return byGroup.getOrDefault(group, MessageCounts.NONE);
        }
    }

    public synchronized Counts counts() {
        MessageCounts all = ofDeletedGroups;
        Map<String, MessageCounts> counts = new HashMap<>();
        for (Map.Entry<String, GroupActivity> group : byGroup.entrySet()) {
            MessageCounts one = group.getValue().counts();
            if (!one.equals(MessageCounts.NONE)) {
                counts.put(group.getKey(), one);
                all = all.plus(one);
            }
        }
        return new Counts(all, counts);
    }
}
