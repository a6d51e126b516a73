package dev.penstock.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.ItemResult;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * One group by the facts of the committed entries and their answers, evaluated by the promises: what was skipped does not
 * match, nobody is handed what another holds, what is settled stays so, deliveries are counted. Leases are measured in
 * true time, from the moment at which the grant was stamped.
 */
final class GroupLedger {

    /** Stamps are whole milliseconds. */
    private static final long STAMP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final World world;
    private final StreamLedger stream;
    final int id;
    final String name;
    final DeathLedger deaths;
    private GroupConfig config;
    private FilterModel filter;
    private boolean paused;
    private long planVersion;
    private final TreeMap<Long, MessageFate> messages = new TreeMap<>();
    /** Events as they are ordered by a column. */
    private final Map<Long, SeenEvent> ordered = new HashMap<>();

    private final LetterLedger deadLetters = new LetterLedger();
    private final OrderLedger order;
    private final LossLedger losses;
    private final HolderLedger holders;
    private final Delays delays;
    private long generation;
    /** Where this generation begins. */
    private long start;
    /** All below it is settled or not wanted, as far as was looked. */
    private long lowWatermark;

    private long readPosition;
    /** Below it all was over the queue's own retention. */
    private long keptFrom;

    GroupLedger(
            World world, StreamLedger stream, int id, String name, GroupConfig config, long generation, long start) {
        this.world = world;
        this.stream = stream;
        this.id = id;
        this.name = name;
        this.config = config;
        this.filter = FilterModel.of(name, config);
        this.order = new OrderLedger(name);
        this.deaths = new DeathLedger(world, stream, this, deadLetters);
        this.losses = new LossLedger(world, stream, this);
        this.holders = new HolderLedger(world, this, losses);
        this.delays = new Delays(isOrdered() || !filter.isOfQueue(), config.delayMillis());
        this.planVersion = generation;
        begin(generation, start);
    }

    long generation() {
        return generation;
    }

    GroupConfig config() {
        return config;
    }

    FilterModel filter() {
        return filter;
    }

    Map<Long, MessageFate> messages() {
        return messages;
    }

    /** What lies below it was trimmed, from the log or by the queue's own retention. */
    long earliest() {
        return Math.max(stream.earliest(), keptFrom);
    }

    /** Where a queue begins, if this is the one that receives such a message. */
    OptionalLong startFor(SeenEvent event) {
        return filter.isOfQueue() && filter.matches(event) ? OptionalLong.of(start) : OptionalLong.empty();
    }

    boolean isOrdered() {
        return config.ordering() == GroupConfig.Ordering.KEY;
    }

    boolean isOfRows() {
        return filter.rows();
    }

    private boolean wants(long offset) {
        return filter.matches(event(offset)) && !(filter.isOfQueue() && stream.isRepetition(offset));
    }

    /** Mode rows: a newer version of the same row comes in its place. */
    private boolean isLeftOut(long offset) {
        SeenEvent event = event(offset);
        for (long newer = offset + 1; filter.rows() && newer < stream.end(); newer++) {
            if (event(newer).isVersionOf(event) && (filter.matches(event(newer)) || messages.containsKey(newer))) {
                return true;
            }
        }
        return false;
    }

    private void begin(long newGeneration, long from) {
        generation = newGeneration;
        start = from;
        lowWatermark = from;
        readPosition = from;
        keptFrom = from;
        messages.clear();
        holders.begin();
        deadLetters.sought();
        order.begin();
    }

    void sought(Reply.SeekDone sought) {
        begin(sought.generation(), sought.to());
    }

    /** What was evaluated before stays evaluated: another filter is for the offsets from the read position on. */
    void changed(GroupChange change, Moment moment) {
        GroupConfig next = change.applyTo(config);
        FilterModel nextFilter = FilterModel.of(name, next);
        boolean nextPaused = change.paused().orElse(paused);
        if (!nextFilter.equals(filter)
                || nextPaused != paused
                || !next.settings().equals(config.settings())) {
            planVersion = moment.index();
            lowWatermark = Math.min(lowWatermark, readPosition);
        }
        if (!nextFilter.equals(filter)) {
            order.refiltered(readPosition, offset -> nextFilter.matches(event(offset)) && !isLeftOut(offset));
        }
        if (next.delayMillis() != config.delayMillis()) {
            delays.changed(moment.stampedNanos(), next.delayMillis());
        }
        config = next;
        filter = nextFilter;
        paused = nextPaused;
    }

    /** From here on every grant is held to the order, also against the messages that are out already. */
    void ordered(Moment moment) {
        config = config.ordered();
        filter = FilterModel.of(name, config);
        planVersion = moment.index();
    }

    void granted(Command.Grant grant, Reply.Granted granted, Moment moment) {
        assertThat(grant.generation()).as("generation of a grant").isEqualTo(generation);
        assertThat(grant.planVersion()).as("plan version of a grant").isEqualTo(planVersion);
        assertThat(paused)
                .as("pause of group %s, which is granted messages", name)
                .isFalse();
        assertThat(grant.previousReadPosition())
                .as("where a grant of %s goes on", name)
                .isEqualTo(readPosition);
        assertThat(grant.newReadPosition()).as("scan of a grant").isBetween(readPosition, stream.end());
        Set<Long> fresh = setOf(grant.fresh());
        Set<Long> unblocked = setOf(grant.keys().unblocked());
        // What was put back from the dead letters stands behind.
        TreeMap<Long, SeenEvent> events = new TreeMap<>();
        for (long[] some :
                new long[][] {grant.retries(), grant.fresh(), grant.keys().unblocked()}) {
            for (long offset : some) {
                events.put(offset, eventAt(offset));
            }
        }
        assertThat(granted.offsets())
                .as("offsets of a grant")
                .containsExactly(
                        events.keySet().stream().mapToLong(Long::longValue).toArray());
        for (long offset : unblocked) {
            order.comes(offset, filter.rows());
            requireWanted(offset);
            world.totals.waited++;
        }
        evaluate(grant, fresh, setOf(grant.delays().offsets()));
        if (isOrdered()) {
            order.check(events, messages, (offset, fate) -> holdsNothingBack(offset, fate, moment), this::isLeftOut);
            world.totals.orderedGranted += events.size();
        }
        for (int i = 0; i < granted.offsets().length; i++) {
            LeaseRef lease = new LeaseRef(granted.offsets()[i], granted.leaseIndex(), granted.firstOrdinal() + i);
            boolean isNew = fresh.contains(lease.offset()) || unblocked.contains(lease.offset());
            grantOne(lease, granted.deliveries()[i], isNew, grant.visibilityMillis(), moment);
        }
        readPosition = grant.newReadPosition();
    }

    /** The same leases to the same client once more. */
    void repeated(Reply.Granted again, long visibilityMillis, Moment moment) {
        for (int i = 0; i < again.offsets().length; i++) {
            LeaseRef lease = new LeaseRef(again.offsets()[i], again.leaseIndex(), again.firstOrdinal() + i);
            // The attempt no longer leases a message without deliveries.
            if (again.deliveries()[i] > 0) {
                holders.repeated(messages.get(lease.offset()), lease, again.deliveries()[i], visibilityMillis, moment);
            }
        }
        world.totals.repeated++;
    }

    private static Set<Long> setOf(long[] offsets) {
        return LongStream.of(offsets).boxed().collect(Collectors.toSet());
    }

    SeenEvent eventAt(long offset) {
        return event(RedrivenOffset.isRedriven(offset) ? deadLetters.offsetOf(offset) : offset);
    }

    /** As this group sees it. */
    private SeenEvent event(long offset) {
        SeenEvent event = stream.event(offset);
        List<String> columns = config.keyColumns().getOrDefault(event.place(), List.of());
        return columns.isEmpty() ? event : ordered.computeIfAbsent(offset, at -> event.orderedBy(columns.get(0)));
    }

    /** What is passed by for ever, what waits behind its keys, what is delayed. */
    private void evaluate(Command.Grant grant, Set<Long> fresh, Set<Long> delayed) {
        for (long offset = readPosition; offset < grant.newReadPosition(); offset++) {
            if (delayed.contains(offset)) {
                requireWanted(offset);
                messages.put(offset, MessageFate.delayed(event(offset), dueNanos(offset)));
                world.totals.delayed++;
            } else if (fresh.contains(offset)) {
                requireWanted(offset);
            } else if (wants(offset) && isLeftOut(offset)) {
                world.totals.leftOut++;
            } else if (wants(offset) && isOrdered()) {
                order.waits(offset, event(offset));
            } else if (wants(offset)) {
                throw new AssertionError(at(offset) + " is skipped for ever, but it matches: " + stream.line(offset));
            }
        }
    }

    private void requireWanted(long offset) {
        if (!filter.matches(event(offset))) {
            throw new AssertionError(at(offset) + " is granted, but does not match: " + stream.line(offset));
        }
        if (!wants(offset)) {
            throw new AssertionError(at(offset) + " is granted, but repeats another one: " + stream.line(offset));
        }
    }

    private long dueNanos(long offset) {
        return delays.dueNanos(event(offset), stream.appendedNanos(offset));
    }

    /** Settled, or trimmed when nobody held it any more. */
    private boolean holdsNothingBack(long offset, MessageFate fate, Moment moment) {
        return fate.isGone() || (offset < earliest() && !fate.isHeld(moment.clockMillis()));
    }

    private void grantOne(LeaseRef lease, int deliveries, boolean isNew, long visibilityMillis, Moment moment) {
        MessageFate message = messages.get(lease.offset());
        if (isNew != (message == null)) {
            throw new AssertionError(at(lease.offset()) + (isNew ? " is granted as new again" : " was never granted"));
        }
        if (message == null) {
            message = MessageFate.delayed(event(lease.offset()), dueNanos(lease.offset()));
            messages.put(lease.offset(), message);
        } else {
            world.totals.redelivered += message.delayed ? 0 : 1;
        }
        if (message.settled) {
            throw new AssertionError(at(lease.offset()) + " is granted again, but it was settled");
        }
        if (lease.offset() < earliest()) {
            throw new AssertionError(at(lease.offset()) + " is granted, but it was trimmed");
        }
        if (message.exhausted || (!message.delayed && !message.free && isLast(message))) {
            throw new AssertionError(at(lease.offset()) + " is granted, but it is dying");
        }
        if (!message.free) {
            requireEnded(message, lease.offset(), "is granted", moment.stampedNanos());
            world.totals.leasesEnded += message.delayed ? 0 : 1;
        }
        message.granted(lease, visibilityMillis > 0);
        assertThat(deliveries).as("deliveries of %s", at(lease.offset())).isEqualTo(message.deliveries);
        message.exhausted = visibilityMillis == 0 && isLast(message);
        message.exclusiveUntilNanos = moment.stampedNanos() + TimeUnit.MILLISECONDS.toNanos(visibilityMillis);
        message.deadlineMillis = moment.clockMillis() + visibilityMillis;
        holders.given(lease, deliveries);
        world.totals.granted++;
    }

    boolean isLast(MessageFate message) {
        return config.maxDeliveries() > 0 && message.deliveries >= config.maxDeliveries();
    }

    /** A queue does not deliver it again after a failure, because it has reached the end of the retention. */
    boolean isTooOld(long offset, Moment moment) {
        return config.queue().isPresent()
                && !RedrivenOffset.isRedriven(offset)
                && moment.clockMillis() - stream.appendedMillis(offset)
                        >= config.queue().get().retriedMillis();
    }

    /** The queue's own retention makes a dead letter of it, as long as the log has its event. */
    boolean diesOfRetention(MessageFate message, long offset) {
        return config.queue().isPresent() && message.deliveries > 0 && offset >= stream.earliest();
    }

    /** Once all of an entry is known. */
    void counted(MachineView view) {
        losses.checkTrimmed(messages, config.hold());
        losses.checkCounted(view.group(id).orElseThrow().losses().atMost());
    }

    /** Leases and delays ended by log time: none before its end by true time, whether or not anybody is granted it. */
    void expired(MachineView view, long nowNanos) {
        GroupState group = view.group(id).orElseThrow();
        for (UnsettledMessage ready : view.ready(group, 0, Integer.MAX_VALUE)) {
            MessageFate message = messages.get(ready.offset());
            if (message != null && !message.free) {
                requireEnded(message, ready.offset(), "may be granted", nowNanos);
            }
        }
    }

    /** What is left of the delay of a nack is what is left by true time, whoever has led meanwhile. */
    void requireTimelyDelays(MachineView view, Moment moment) {
        for (UnsettledMessage row : view.unreplayed(
                view.group(id).orElseThrow(),
                Integer.MAX_VALUE,
                one -> one.state() == UnsettledMessage.State.DELAYED)) {
            MessageFate message = messages.get(row.offset());
            if (message != null && !message.free && !message.delayed) {
                world.totals.delaysChecked += row.lease().leaseIndex() < lastOutageIndex(view) ? 1 : 0;
                long leftMillis = view.outages().endOf(row) - moment.clockMillis();
                long trulyLeftMillis =
                        TimeUnit.NANOSECONDS.toMillis(message.exclusiveUntilNanos - moment.stampedNanos());
                assertThat(leftMillis - trulyLeftMillis)
                        .as("milliseconds by which the delay of %s is late", at(row.offset()))
                        .isBetween(-5L, 200L);
            }
        }
    }

    private static long lastOutageIndex(MachineView view) {
        return view.outages().latest().isEmpty()
                ? 0
                : view.outages().latest().getLast().index();
    }

    void requireEnded(MessageFate message, long offset, String what, long nowNanos) {
        if (nowNanos + STAMP_NANOS < message.exclusiveUntilNanos) {
            throw new AssertionError(at(offset) + " " + what + " " + (message.exclusiveUntilNanos - nowNanos) / 1000
                    + " us before the " + (message.delayed ? "delay of it" : "lease on it") + " ends");
        }
    }

    void settled(
            Command command, List<LeaseRef> refs, long commandGeneration, Reply.LeasesChanged reply, Moment moment) {
        for (int i = 0; i < refs.size(); i++) {
            ItemResult result = reply.results()[i];
            if (commandGeneration != generation) {
                assertThat(result).as("a receipt of an earlier generation").isEqualTo(ItemResult.LEASE_LOST);
            } else {
                MessageFate message = messages.get(refs.get(i).offset());
                boolean gone = command instanceof Command.Ack && reply.gone()[i];
                if (gone && message != null && diedMeanwhile(message, refs.get(i))) {
                    assertThat(result).as("an ack by an authentic receipt").isEqualTo(ItemResult.OK);
                    deaths.doneLate(refs.get(i));
                } else {
                    holders.settled(command, message, refs.get(i), result, moment);
                }
            }
        }
    }

    /** Its last lease ended in this very entry. A message that was put back is a dead letter at once then. */
    private boolean diedMeanwhile(MessageFate message, LeaseRef lease) {
        return !message.isGone() && isLast(message) && RedrivenOffset.isRedriven(lease.offset());
    }

    /** The log's start moves: what a group had not settled below it is lost, but for what somebody holds still. */
    void trimmed(long to) {
        long unseen =
                order.trimmed(to).stream().filter(offset -> !isLeftOut(offset)).count();
        for (; readPosition < to; readPosition++) {
            unseen += wants(readPosition) && !isLeftOut(readPosition) ? 1 : 0;
        }
        losses.trimmed(messages.headMap(to, false), unseen);
        if (config.hold() && unseen > 0) {
            throw new AssertionError("group " + name + " lost messages, though the group holds the log");
        }
    }

    /** The queue's own retention: none goes before its time by true time, either. */
    void retired(long to, Moment moment) {
        long keptMillis = config.queue().orElseThrow().keptMillis();
        long ageNanos = moment.stampedNanos() - stream.appendedNanos(to - 1);
        if (ageNanos + STAMP_NANOS < TimeUnit.MILLISECONDS.toNanos(keptMillis)) {
            throw new AssertionError(at(to - 1) + " left its queue after " + ageNanos / 1_000_000 + " ms");
        }
        keptFrom = to;
        trimmed(to);
        world.totals.retired++;
    }

    /** A receipt from before its message died, and was put back, names the place where it stood. */
    LeaseRef asGiven(LeaseRef lease) {
        boolean isFromBefore = RedrivenOffset.isRedriven(lease.offset()) && holders.delivered(lease) == null;
        return isFromBefore
                ? new LeaseRef(deadLetters.offsetOf(lease.offset()), lease.leaseIndex(), lease.leaseOrdinal())
                : lease;
    }

    /** What retention took, at least: to be counted. */
    long lost() {
        return losses.atLeast(messages);
    }

    String at(long offset) {
        return "group " + name + ", generation " + generation + ", offset " + offset;
    }

    /** What the log says of a delivery that reached a client; null if the log knows nothing of it. */
    HolderLedger.@Nullable Delivered delivered(LeaseRef lease) {
        return holders.delivered(lease);
    }

    boolean isSettled(long offset) {
        MessageFate message = messages.get(offset);
        return message != null && message.settled;
    }

    /** Settled, or lost to retention. */
    boolean isGone(long offset) {
        MessageFate message = messages.get(offset);
        return message != null && message.isGone();
    }

    /** The first event that should have been delivered and settled by now, or -1. */
    long firstUnsettled() {
        for (lowWatermark = Math.max(lowWatermark, earliest()); lowWatermark < stream.end(); lowWatermark++) {
            if (isOpen(lowWatermark)) {
                return lowWatermark;
            }
        }
        for (long offset : deadLetters.away()) {
            if (!isSettled(offset)) {
                return offset;
            }
        }
        return -1;
    }

    private boolean isOpen(long offset) {
        if (messages.containsKey(offset)) {
            return !isSettled(offset);
        }
        boolean wanted = offset < readPosition ? order.isWaiting(offset) : wants(offset);
        return wanted && !isLeftOut(offset);
    }
}
