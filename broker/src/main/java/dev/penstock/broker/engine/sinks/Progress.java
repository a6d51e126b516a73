package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.sinks.log.Checkpoint;
import dev.penstock.broker.engine.sinks.log.ReadPlan;
import dev.penstock.broker.engine.sinks.log.ReadResult;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.RedrivenOffset;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The part of a {@link LogSinkStateMachine} that knows what the sink has finished in one generation of its group, and when to store that. */
final class Progress {

    /** The next leader repeats about this much of the work. */
    private static final long BUSY_MILLIS = 200;

    /** A sink that has written all stores that at once, because clients wait for it, but not more often than this. */
    private static final long IDLE_MILLIS = 20;

    private final int groupId;
    private final long generation;
    private final NavigableMap<Long, ReadPlan.Skip> skips = new TreeMap<>();
    private final Set<Long> redriven = new TreeSet<>();

    /** The destination has confirmed all events below this stored offset. */
    private long confirmed;

    private long stored;
    private Optional<Checkpoint.Dead> dead = Optional.empty();
    private Optional<Checkpoint.Confirmed> lastWritten = Optional.empty();
    private boolean hasWritten;
    private boolean hasFailed;
    private long lastStoreMillis = Long.MIN_VALUE;

    Progress(GroupState group) {
        this.groupId = group.id();
        this.generation = group.generation();
    }

    boolean isOf(GroupState group) {
        return group.id() == groupId && group.generation() == generation;
    }

    ReadPlan readPlan(long run, boolean redrives, long boundary) {
        return new ReadPlan(
                run,
                redrives,
                confirmed,
                boundary,
                dead.map(Checkpoint.Dead::message).orElse(ReadPlan.NONE),
                List.copyOf(skips.values()));
    }

    /** Notes that the destination has the first events of a read. */
    void confirm(Run run, ReadResult readResult, int written) {
        hasWritten |= written > 0;
        if (readResult.sequence().redriven()) {
            redriven.addAll(readResult.superseded());
            Arrays.stream(readResult.messages(), 0, written).forEach(redriven::add);
        } else if (written == readResult.events().size()) {
            confirmed = readResult.leavesOpen() ? confirmed : readResult.rest().position();
            if (written > 0 && !readResult.leavesOpen()) {
                lastWritten = Optional.of(new Checkpoint.Confirmed(
                        readResult.events().get(written - 1).offset() + 1,
                        run.spec.writing().place()));
            }
        } else if (!readResult.sequence().continues()) {
            confirmed = readResult.messages()[written];
        }
    }

    boolean hasFinished(long message) {
        return message < confirmed || redriven.contains(message);
    }

    boolean isSkipped(long message) {
        return skips.containsKey(message) || redriven.contains(message);
    }

    void skip(long message, boolean wholeTransaction) {
        if (RedrivenOffset.isRedriven(message)) {
            redriven.add(message);
        } else {
            skips.put(message, new ReadPlan.Skip(message, wholeTransaction));
        }
    }

    /**
     * Makes a dead letter of an event as soon as all before it is confirmed. Nothing after it is sent until then, because a destination
     * that stores its position would hide the event from the next leader.
     */
    void giveUp(Checkpoint.Dead event) {
        dead = Optional.of(event);
    }

    /** Gives an event of the log another attempt, because a redriven dead letter or a new setting may be what it lacks. */
    void cancelDeadLetter() {
        dead = dead.filter(event -> RedrivenOffset.isRedriven(event.message()));
    }

    private Optional<Checkpoint.Dead> reachedDead() {
        return dead.filter(event -> event.message() <= confirmed || RedrivenOffset.isRedriven(event.message()));
    }

    boolean isStored() {
        return stored >= confirmed && redriven.isEmpty() && reachedDead().isEmpty();
    }

    boolean hasFailed() {
        return hasFailed;
    }

    /** @param awaited whether the sink does nothing more until its progress is stored */
    long dueMillis(boolean awaited, boolean caughtUp) {
        if (awaited && !hasFailed) {
            return lastStoreMillis;
        }
        return lastStoreMillis + (caughtUp && hasWritten && !hasFailed ? IDLE_MILLIS : BUSY_MILLIS);
    }

    Checkpoint beginStore(long nowMillis) {
        lastStoreMillis = nowMillis;
        hasWritten = false;
        return new Checkpoint(
                groupId,
                generation,
                confirmed,
                List.copyOf(skips.headMap(confirmed).values()),
                List.copyOf(redriven),
                reachedDead(),
                lastWritten);
    }

    void endStore(Checkpoint checkpoint, boolean succeeded) {
        hasFailed = !succeeded;
        if (succeeded) {
            stored = checkpoint.position();
            lastWritten = lastWritten.equals(checkpoint.confirmed()) ? Optional.empty() : lastWritten;
            // The position may still be within a skipped transaction.
            skips.headMap(stored).values().removeIf(skip -> !skip.wholeTransaction());
            checkpoint.redriven().forEach(redriven::remove);
            dead = dead.equals(checkpoint.dead()) ? Optional.empty() : dead;
        }
    }
}
