package dev.penstock.broker.engine.delivery;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.LeaseRef;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The pending requests of one group, and what the engine knows of the group. Only the engine's thread uses it. */
final class WaitingGroup {

    /** Acknowledgements that come with a waiting receive wait this long for a new event, whose entry they then share. */
    private static final long ACK_DELAY_MILLIS = 10;

    /** A stream is busy while its batches come less than this time apart. An acknowledgement of its own then waits this long. */
    private static final long BUSY_MILLIS = 40;

    /** On a busy stream, those that come with a waiting receive outlast its usual gaps, because no response waits for them. */
    private static final long BUSY_ACK_DELAY_MILLIS = 100;

    private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(BUSY_MILLIS);

    /** After the log has refused a round that served no receive, no empty grant is proposed for this long. */
    private static final long BACK_OFF_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A group without requests is remembered for this long. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(10);

    final String name;
    final Linger linger = new Linger();

    private final Deque<PendingReceive> receives = new ArrayDeque<>();

    /** The receives with an attempt, until a plan has looked for messages that an earlier try has got. */
    private final Set<PendingReceive> unchecked = Collections.newSetFromMap(new IdentityHashMap<>(2));

    private final List<HeldCommands> acks = new ArrayList<>();
    private Phase phase = Phase.IDLE;
    private Outlook outlook = Outlook.NOTHING;
    private @Nullable ReadCursor cursor;

    /** Messages may become available at this time although nothing is applied. */
    private OptionalLong wakeNanos = OptionalLong.empty();

    /** Whether messages are about to become dead letters. The group is woken when the last of them is stored. */
    private boolean hasExhausted;

    /** Whether messages of an ordered group may be waiting for acknowledgements. */
    private boolean awaitsAcks;

    private long acksDueNanos;
    private long backOffUntilNanos;
    private long lastUsedNanos;
    private long joinedNanos;
    private long busyUntilNanos;

    WaitingGroup(String name, long nowNanos) {
        this.name = name;
        this.backOffUntilNanos = nowNanos;
        this.joinedNanos = nowNanos - BUSY_NANOS;
        this.busyUntilNanos = nowNanos;
    }

    Phase phase() {
        return phase;
    }

    /** Only {@link GroupsByPhase#moveTo} calls this. */
    void enter(Phase next) {
        phase = next;
    }

    /** Returns the phase for a group that may have messages, and has nothing in flight. */
    Phase awakePhase() {
        if (receives.isEmpty() && acks.isEmpty()) {
            return Phase.IDLE;
        }
        if (outlook == Outlook.UNREAD) {
            return Phase.SEARCHING;
        }
        return outlook == Outlook.BACKLOG && linger.isOn() ? Phase.LINGERING : Phase.READY;
    }

    Outlook outlook() {
        return outlook;
    }

    /** Whether its next receive will get messages at once. A source that paused for the group would then pause in vain. */
    boolean hasWorkLeft() {
        return outlook == Outlook.BACKLOG || (cursor != null && cursor.ready.replay.hasMessages());
    }

    /** Returns null before the first plan, and after a plan that did not find the group. */
    @Nullable
    ReadCursor cursor() {
        return cursor;
    }

    void use(@Nullable ReadCursor next) {
        cursor = next;
    }

    // ---- requests ----

    void add(@Nullable PendingReceive receive, HeldCommands more, long nowNanos) {
        if (!more.commands().isEmpty()) {
            boolean isBusy = followsBusyStream(nowNanos);
            long waitMillis = receive == null
                    ? (isBusy ? BUSY_MILLIS : 0)
                    : Math.min(receive.request().waitMillis(), isBusy ? BUSY_ACK_DELAY_MILLIS : ACK_DELAY_MILLIS);
            long dueNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(waitMillis);
            acksDueNanos = acks.isEmpty() ? dueNanos : earlier(acksDueNanos, dueNanos);
            acks.add(more);
        }
        if (receive != null) {
            receives.add(receive);
            checkAttemptOf(receive);
        }
        linger.requestCame();
        lastUsedNanos = nowNanos;
    }

    /** Notes that a round of the group shares the entry of an append. */
    void joinedAppend(long nowNanos) {
        busyUntilNanos = nowNanos - joinedNanos < BUSY_NANOS ? nowNanos + BUSY_NANOS : nowNanos;
        joinedNanos = nowNanos;
    }

    /** Whether the group keeps up with a stream whose events follow each other closely. */
    boolean followsBusyStream(long nowNanos) {
        return busyUntilNanos - nowNanos > 0;
    }

    /** Takes back a receive whose grant was not applied. It is the next to be served. */
    void putBack(PendingReceive receive) {
        receives.addFirst(receive);
    }

    /** Has the next plan look for the messages of an earlier try. The receive does not end before that. */
    void checkAttemptOf(PendingReceive receive) {
        if (receive.request().attempt().isPresent()) {
            unchecked.add(receive);
        }
    }

    List<PendingReceive> takeUnchecked() {
        if (unchecked.isEmpty()) {
            return List.of();
        }
        List<PendingReceive> taken =
                receives().stream().filter(unchecked::contains).toList();
        unchecked.clear();
        return taken;
    }

    /** Returns the receives whose clients still wait, in the order in which they are served. */
    List<PendingReceive> receives() {
        receives.removeIf(receive -> receive.response().isDone());
        return List.copyOf(receives);
    }

    List<PendingReceive> takeReceives(Predicate<PendingReceive> wanted) {
        List<PendingReceive> taken = new ArrayList<>();
        receives.removeIf(receive -> wanted.test(receive) && taken.add(receive));
        taken.forEach(unchecked::remove);
        return taken;
    }

    List<HeldCommands> acks() {
        return List.copyOf(acks);
    }

    /** Returns the leases that the next round acknowledges. */
    List<LeaseRef> acknowledged() {
        List<LeaseRef> leases = new ArrayList<>();
        for (HeldCommands held : acks) {
            for (Command command : held.commands()) {
                if (command instanceof Command.Ack ack) {
                    leases.addAll(ack.leases());
                }
            }
        }
        return leases;
    }

    List<HeldCommands> takeAcks() {
        List<HeldCommands> taken = acks();
        acks.clear();
        return taken;
    }

    /** Whether acknowledgements wait in vain. They wait for a linger, and at the end of the stream for an event. */
    boolean hasDueAcks(long nowNanos) {
        boolean awaitEvent = outlook == Outlook.END && !awaitsAcks && acksDueNanos - nowNanos > 0;
        return !acks.isEmpty() && !linger.isOn() && !awaitEvent;
    }

    /** Takes out the requests of a round, which are the first receives and all acknowledgements. */
    void proposed(List<PendingReceive> served) {
        served.forEach(receives::remove);
        acks.clear();
    }

    // ---- time ----

    void planned(Outlook next, OptionalLong nextWakeNanos) {
        outlook = next;
        wakeNanos = nextWakeNanos;
    }

    void sawAwaitedAcks(boolean any) {
        awaitsAcks = any;
    }

    void sawExhausted(boolean any) {
        hasExhausted = any;
    }

    /** An empty response tells a client that its failed messages are dead letters. A sink, which has a gate, does not ask. */
    boolean awaitsDeadLetters(PendingReceive receive) {
        return hasExhausted && receive.request().gate().isEmpty();
    }

    /** Whether the receive ends without messages. */
    boolean isOver(PendingReceive receive, long nowNanos) {
        return phase.endsWaits() && nowNanos - deadlineNanos(receive) >= 0 && !unchecked.contains(receive);
    }

    /** Whether a receive ends although no plan has shown that the group has no messages. */
    boolean endsWaitWithoutPlan(long nowNanos) {
        return phase.endsWaits()
                && !phase.foundNothing()
                && receives.stream().anyMatch(receive -> isOver(receive, nowNanos));
    }

    private long deadlineNanos(PendingReceive receive) {
        return awaitsDeadLetters(receive)
                ? receive.deadLettersDeadlineNanos()
                : receive.deadlineNanos(phase.foundNothing());
    }

    void backOff(long nowNanos) {
        backOffUntilNanos = nowNanos + BACK_OFF_NANOS;
    }

    long backOffUntilNanos() {
        return backOffUntilNanos;
    }

    /** Ends the linger and the wait for a time if they are due. Returns true if the group needs a plan therefore. */
    boolean endDueWaits(long nowNanos) {
        boolean wakes = wakeNanos.isPresent() && wakeNanos.getAsLong() - nowNanos <= 0;
        if (wakes) {
            wakeNanos = OptionalLong.empty();
        }
        return linger.endIfDue(nowNanos) || wakes;
    }

    /** Returns when the group next needs attention if nothing happens; empty if it has been unused for long enough. */
    OptionalLong nextTimer(long nowNanos) {
        if (!receives.isEmpty() || phase.isInFlight() || linger.isOn()) {
            lastUsedNanos = nowNanos;
        } else if (acks.isEmpty() && (cursor == null || nowNanos - lastUsedNanos >= KEPT_NANOS)) {
            return OptionalLong.empty();
        }
        long due = earlier(nowNanos + KEPT_NANOS, wakeNanos.orElse(nowNanos + KEPT_NANOS));
        if (linger.isOn()) {
            due = earlier(due, linger.untilNanos());
        } else if (!acks.isEmpty() && !phase.isInFlight()) {
            due = earlier(due, acksDueNanos);
        }
        if (phase.endsWaits()) {
            for (PendingReceive receive : receives) {
                due = unchecked.contains(receive) ? due : earlier(due, deadlineNanos(receive));
            }
        }
        return OptionalLong.of(due);
    }

    private static long earlier(long nanos, long other) {
        return nanos - other <= 0 ? nanos : other;
    }
}
