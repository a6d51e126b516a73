package dev.penstock.broker.engine.delivery;

import dev.penstock.storage.model.LeaseRef;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Counts the receives and messages of one group. Thread-safe; its lock covers only arithmetic. */
public final class GroupActivity {

    private final CommitTimes commitTimes;
    private final Latencies latencies = new Latencies();
    private long delivered;
    private long acknowledged;
    private long redelivered;
    private long dead;
    private @Nullable GroupLimit limit;
    private long limitedWallMillis;
    private long receives;
    private long failed;
    private long postponed;
    private long extensions;
    private int receiveSize;
    private long lastReceiveWallMillis;
    private int waitingReceives;

    /** The same object until a count changes, so that samples of idle groups cost nothing. */
    private @Nullable MessageCounts counts = MessageCounts.NONE;

    GroupActivity(AtomicLong weightOfCommitTimes) {
        this.commitTimes = new CommitTimes(weightOfCommitTimes);
    }

    synchronized void receiveBegan(long wallMillis, int max) {
        receives++;
        receiveSize = max;
        lastReceiveWallMillis = wallMillis;
        waitingReceives++;
    }

    synchronized void receiveEnded(List<DeliveredMessage> messages) {
        waitingReceives--;
        if (messages.isEmpty()) {
            return;
        }
        delivered += messages.size();
        for (DeliveredMessage message : messages) {
            redelivered += message.deliveryCount() > 1 ? 1 : 0;
        }
        commitTimes.remember(messages);
        counts = null;
    }

    synchronized void acknowledged(List<LeaseRef> leases, long wallMicros) {
        acknowledged += leases.size();
        for (LeaseRef lease : leases) {
            long commitMicros = commitTimes.take(lease);
            if (commitMicros > 0) {
                latencies.add(wallMicros - commitMicros);
            }
        }
        counts = null;
    }

    synchronized void written(int events, int repeated, long[] commitMicros, long wallMicros) {
        lastReceiveWallMillis = wallMicros / 1_000;
        delivered += events;
        redelivered += repeated;
        acknowledged += commitMicros.length;
        for (long micros : commitMicros) {
            latencies.add(wallMicros - micros);
        }
        counts = null;
    }

    synchronized void archived(int events, long lastCommitMicros, long wallMicros) {
        acknowledged += events - 1;
        written(events, 0, new long[] {lastCommitMicros}, wallMicros);
    }

    synchronized void deadLettered(int messages) {
        dead += messages;
        counts = null;
    }

    synchronized void limited(GroupLimit by, long wallMillis) {
        limit = by;
        limitedWallMillis = wallMillis;
    }

    synchronized Optional<GroupLimit> limitSince(long wallMillis) {
        return Optional.ofNullable(limitedWallMillis >= wallMillis ? limit : null);
    }

    synchronized void failed(int messages) {
        failed += messages;
    }

    synchronized void postponed(int messages) {
        postponed += messages;
    }

    synchronized void extended() {
        extensions++;
    }

    public synchronized ConsumerWork work() {
        return new ConsumerWork(
                receives,
                waitingReceives,
                receiveSize,
                delivered,
                redelivered,
                acknowledged,
                failed,
                postponed,
                extensions);
    }

    synchronized void forgetLeases() {
        commitTimes.clear();
    }

    public synchronized MessageCounts counts() {
        if (counts == null) {
            counts = MessageCounts.NONE.plus(new MessageCounts(delivered, acknowledged, redelivered, dead, latencies));
        }
        return counts;
    }

    /** Returns when the last receive began; 0 if there was none. */
    public synchronized long lastReceiveWallMillis() {
        return lastReceiveWallMillis;
    }

    public synchronized int waitingReceives() {
        return waitingReceives;
    }
}
