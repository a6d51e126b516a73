package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the oldest due messages of a group in the applied state, with a bounded number of reads. It serves one look at one group. Replayed messages are never due, because they get only spare capacity. */
final class OldestMessages {

    /** A queue can have millions of messages that are hidden until later. */
    private static final int MOST_ROWS = 256;

    /** Younger events are not tested against the filter, so that a group that keeps up costs no reads of its stream. */
    private static final long YOUNG_MILLIS = 1_000;

    record Message(long offset, int deliveries) {}

    private final GroupDescriptions descriptions;
    private final MachineView view;
    private final GroupState group;
    private final long wallMillis;
    private final List<UnsettledMessage> rows;

    OldestMessages(GroupDescriptions descriptions, MachineView view, GroupState group, long wallMillis) {
        this.descriptions = descriptions;
        this.view = view;
        this.group = group;
        this.wallMillis = wallMillis;
        this.rows = view.unreplayed(group, group.delayed() + group.ready() > 0 ? MOST_ROWS : 1, row -> true);
    }

    /** Returns the oldest message that has become due and is not acknowledged, also if it waits for a retry. */
    Optional<Message> unfinished(long logMillis) {
        Optional<Message> first = rows.stream()
                .filter(row -> row.deliveries() > 0 || isAvailable(row, logMillis))
                .findFirst()
                .map(OldestMessages::of);
        // A blocked key can outlast its events until the next delivery.
        if (group.blocked() > 0
                && (!rows.isEmpty() || descriptions.backlog(view, group, 1).due() > 0)) {
            long lowest = view.lowWatermark(group);
            return first.filter(one -> one.offset <= lowest).or(() -> Optional.of(new Message(lowest, 0)));
        }
        return first.filter(one -> !RedrivenOffset.isRedriven(one.offset))
                .or(() -> Stream.of(first, ready(), unread())
                        .flatMap(Optional::stream)
                        .min(Comparator.comparingLong(Message::offset)));
    }

    /** Returns the message that has waited longest for a delivery, and for nothing else. With an order that is certain only of the first one. */
    Optional<Message> available(long logMillis) {
        boolean isOrdered = group.config().ordering() == GroupConfig.Ordering.KEY;
        Optional<Message> first = rows.stream()
                .limit(isOrdered ? 1 : MOST_ROWS)
                .filter(row -> isAvailable(row, logMillis))
                .min(Comparator.comparingLong(UnsettledMessage::lastDeliveredWallMillis))
                .map(OldestMessages::of);
        if (!isOrdered) {
            return first.or(this::ready).or(this::unread);
        }
        // The order places redriven messages before all others.
        return rows.isEmpty()
                ? unfinished(logMillis)
                : first.filter(any -> group.redriven() == 0 || group.leased() + group.delayed() == 0);
    }

    /** A lease or a delay that is over counts too, because Penstock has to end it. */
    private boolean isAvailable(UnsettledMessage row, long logMillis) {
        return view.outages().endOf(row) <= logMillis;
    }

    private static Message of(UnsettledMessage row) {
        return new Message(row.offset(), row.deliveries());
    }

    private Optional<Message> ready() {
        return view.ready(group, 0, 1).stream().findFirst().map(OldestMessages::of);
    }

    /** A sink stores its position also after events that it does not want, and any other group only while it is asked. */
    private Optional<Message> unread() {
        if (storedMillis(group.readPosition()) < YOUNG_MILLIS) {
            return Optional.empty();
        }
        if (!ConsumerKind.of(view, group).can(Ability.LEASE)) {
            return Optional.of(new Message(group.readPosition(), 0)).filter(next -> ageMillis(next) > 0);
        }
        // The periodic samples do the counting.
        GroupBacklogs.Backlog backlog = descriptions.backlog(view, group, 0);
        return backlog.first().stream()
                .filter(any -> backlog.due() > 0)
                .mapToObj(offset -> new Message(offset, 0))
                .filter(next -> ageMillis(next) > 0)
                .findFirst();
    }

    /** Returns the offset of the first redriven message, or 0. Sinks and ordered groups finish these before all others. */
    long firstRedriven() {
        int wanted = group.redriven() > view.replays().unsettled(group) ? 1 : 0;
        return view.unsettled(group, RedrivenOffset.BASE, wanted, row -> true).stream()
                .mapToLong(UnsettledMessage::offset)
                .findFirst()
                .orElse(0);
    }

    /** Returns 0 for a redriven message, because the time of a redrive is not stored. */
    long ageMillis(Message message) {
        long stored = storedMillis(message.offset);
        boolean mayHaveOwnDelay = stored >= YOUNG_MILLIS && message.offset < group.readPosition();
        return Math.max(
                0,
                stored
                        - (mayHaveOwnDelay
                                ? descriptions.delayMillis(view, group, message.offset)
                                : group.config().delayMillis()));
    }

    private long storedMillis(long offset) {
        return view.stream(group.streamId())
                .filter(stream -> offset < stream.end())
                .flatMap(stream -> view.batchTimesAt(stream.id(), Math.max(offset, stream.earliest())))
                .map(batch -> wallMillis - batch.wallMillis())
                .orElse(0L);
    }
}
