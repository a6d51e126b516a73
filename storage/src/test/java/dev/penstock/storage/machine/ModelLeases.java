package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.ItemResult;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.machine.Model.GroupModel;
import dev.penstock.storage.machine.Model.Message;
import dev.penstock.storage.machine.ModelSources.Source;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Part of the {@link Model}: deliveries, granted, acknowledged and released. */
final class ModelLeases {

    private final Model model;
    private final ModelDeadLetters deadLetters;
    private final Set<Integer> refusedGrants = new HashSet<>();
    private final Map<ReceiveAttempt, Attempted> attempts = new HashMap<>();

    private final Map<ReceiveAttempt, Open> open = new HashMap<>();

    private record Open(int group, long generation, Attempted attempted) {}

    /** @param forgotten time from which the attempt cannot be repeated */
    private record Attempted(Reply.Granted granted, long forgotten) {}

    ModelLeases(Model model, ModelDeadLetters deadLetters) {
        this.model = model;
        this.deadLetters = deadLetters;
    }

    void beginEntry() {
        refusedGrants.clear();
    }

    Reply grant(Command.Grant c) {
        if (model.envelope.planningTerm() != model.term) {
            return Model.no(Rejection.STALE_TERM);
        }
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        // In an ordered group the plans of an entry depend on each other.
        boolean baseless = g.ordered() && refusedGrants.contains(g.id);
        Reply reply = baseless ? Model.no(Rejection.NOT_AVAILABLE) : grant(g, c);
        if (reply instanceof Rejected && g.ordered()) {
            refusedGrants.add(g.id);
        }
        return reply;
    }

    private Reply grant(GroupModel g, Command.Grant c) {
        if (g.generation != c.generation()) {
            return Model.no(Rejection.STALE_GENERATION);
        }
        if (g.planVersion != c.planVersion()) {
            return Model.no(Rejection.STALE_PLAN);
        }
        if (g.readPosition != c.previousReadPosition()) {
            return Model.no(Rejection.STALE_READ_POSITION);
        }
        if (isMalformed(g, c)) {
            return Model.no(Rejection.MALFORMED);
        }
        for (long offset : c.retries()) {
            Message m = g.messages.get(offset);
            if (m == null || m.state != State.READY) {
                return Model.no(Rejection.NOT_AVAILABLE);
            }
        }
        long earliest = model.sources.all.getOrDefault(g.stream, new Source()).earliest;
        if (g.ordered() && !OrderModel.allowed(g, earliest, c)) {
            return Model.no(Rejection.NOT_AVAILABLE);
        }
        Map<Long, BlockedKey> blocked = OrderModel.blockedAfter(g, c);
        if (g.ordered() && model.takesLateReceipts) {
            Arrays.stream(c.retries()).forEach(offset -> voidNext(g, g.messages.get(offset), c));
        }
        Reply reply = handOut(g, c, OrderModel.outgoing(g, c));
        g.blocked = blocked;
        return reply;
    }

    /** The next message of each key has to follow the repeated one again, unless its lease still runs. */
    private void voidNext(GroupModel g, Message repeated, Command.Grant c) {
        for (long key : repeated.order.keys()) {
            ofKey(g, key)
                    .filter(m -> m.offset > repeated.offset)
                    .findFirst()
                    .filter(m -> !runs(m) && Arrays.stream(c.retries()).noneMatch(offset -> offset == m.offset))
                    .ifPresent(m -> m.lease = new LeaseRef(m.offset, model.index, model.ordinal++));
        }
    }

    private static Stream<Message> ofKey(GroupModel g, long key) {
        return g.messages.values().stream()
                .filter(m -> Arrays.stream(m.order.keys()).anyMatch(other -> other == key))
                .sorted(Comparator.comparingLong(m -> m.offset));
    }

    private boolean runs(Message m) {
        return m.state == State.LEASED && model.clock < m.due;
    }

    /** The message before it in each of its keys, if there is one, is still leased from the same response. */
    private boolean isInTurn(GroupModel g, Message m) {
        return Arrays.stream(m.order.keys())
                .allMatch(key -> ofKey(g, key)
                        .filter(other -> other.offset < m.offset
                                && RedrivenOffset.isRedriven(other.offset) == RedrivenOffset.isRedriven(m.offset))
                        .reduce((earlier, later) -> later)
                        .map(previous -> runs(previous) && previous.lease.leaseIndex() == m.lease.leaseIndex())
                        .orElse(true));
    }

    Reply grantAttempt(Command.GrantAttempt c) {
        Command.Grant grant = c.grant();
        if (!stillHeld(c.attempt(), model.groups.get(grant.groupId())).isEmpty()) {
            refusedGrants.add(grant.groupId());
            return Model.no(Rejection.NOT_AVAILABLE);
        }
        Reply reply = grant(grant);
        if (reply instanceof Reply.Granted granted && granted.offsets().length > 0 && grant.visibilityMillis() > 0) {
            Attempted attempted = new Attempted(granted, model.clock + 300_000);
            if (model.repeatsParts) {
                open.put(c.attempt(), new Open(grant.groupId(), grant.generation(), attempted));
            } else {
                attempts.put(c.attempt(), attempted);
            }
        }
        return reply;
    }

    /** The messages that an attempt of level 11 still leases, by their place. */
    private Map<Integer, Message> stillHeld(ReceiveAttempt attempt, GroupModel g) {
        Map<Integer, Message> held = new HashMap<>();
        Open known = open.get(attempt);
        if (known == null || g == null || known.group != g.id || known.generation != g.generation) {
            return held;
        }
        Reply.Granted before = known.attempted.granted;
        for (int i = 0; i < before.offsets().length; i++) {
            Message m = g.messages.get(before.offsets()[i]);
            if (m != null
                    && m.state == State.LEASED
                    && m.due == before.deadlineMillis()
                    && model.clock < Math.min(m.due, known.attempted.forgotten)
                    && m.lease.equals(new LeaseRef(m.offset, before.leaseIndex(), before.firstOrdinal() + i))) {
                held.put(i, m);
            }
        }
        return held;
    }

    private Reply repeatHeld(Command.RepeatAttempt c, Map<Integer, Message> held) {
        Reply.Granted before = open.get(c.attempt()).attempted.granted;
        long due = Math.max(model.clock + c.visibilityMillis(), before.deadlineMillis() + 1);
        int[] deliveries = new int[before.offsets().length];
        long[] first = new long[deliveries.length];
        held.forEach((i, m) -> {
            m.due = due;
            deliveries[i] = before.deliveries()[i];
            first[i] = before.firstDeliveredWallMillis()[i];
        });
        Reply.Granted again =
                new Reply.Granted(before.leaseIndex(), before.firstOrdinal(), due, before.offsets(), deliveries, first);
        open.put(c.attempt(), new Open(c.groupId(), c.generation(), new Attempted(again, model.clock + 300_000)));
        return again;
    }

    private void answered(int groupId, long generation, List<LeaseRef> leases) {
        GroupModel g = model.groups.get(groupId);
        if (g != null && g.generation == generation) {
            leases.forEach(lease -> open.values().removeIf(known -> {
                Reply.Granted granted = known.attempted.granted;
                long place = (long) lease.leaseOrdinal() - granted.firstOrdinal();
                return lease.leaseIndex() == granted.leaseIndex() && place >= 0 && place < granted.offsets().length;
            }));
        }
    }

    Reply repeatAttempt(Command.RepeatAttempt c) {
        if (c.visibilityMillis() <= 0) {
            return Model.no(Rejection.MALFORMED);
        }
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (g.generation != c.generation()) {
            return Model.no(Rejection.STALE_GENERATION);
        }
        Map<Integer, Message> held = stillHeld(c.attempt(), g);
        if (!held.isEmpty()) {
            return repeatHeld(c, held);
        }
        Attempted known = attempts.get(c.attempt());
        if (known == null || model.clock >= known.forgotten) {
            return Model.no(Rejection.NOT_AVAILABLE);
        }
        Reply.Granted before = known.granted;
        List<Message> messages = new ArrayList<>();
        for (int i = 0; i < before.offsets().length; i++) {
            long offset = before.offsets()[i];
            Message m = g.messages.get(offset);
            if (m == null
                    || m.state != State.LEASED
                    || m.due != before.deadlineMillis()
                    || model.clock >= m.due
                    || !m.lease.equals(new LeaseRef(offset, before.leaseIndex(), before.firstOrdinal() + i))) {
                return Model.no(Rejection.NOT_AVAILABLE);
            }
            messages.add(m);
        }
        long due = Math.max(model.clock + c.visibilityMillis(), before.deadlineMillis() + 1);
        messages.forEach(m -> m.due = due);
        Reply.Granted again = new Reply.Granted(
                before.leaseIndex(),
                before.firstOrdinal(),
                due,
                before.offsets(),
                before.deliveries(),
                before.firstDeliveredWallMillis());
        attempts.put(c.attempt(), new Attempted(again, model.clock + 300_000));
        return again;
    }

    @SuppressWarnings("ReferenceEquality") // It asks for the very same object.
    private boolean isMalformed(GroupModel g, Command.Grant c) {
        long end = model.sources.all.getOrDefault(g.stream, new Source()).end;
        boolean bad = c.newReadPosition() < g.readPosition || c.newReadPosition() > end || c.visibilityMillis() < 0;
        bad |= OrderModel.isMalformed(g, c);
        for (int i = 0; i < c.fresh().length; i++) {
            bad |= c.fresh()[i] < g.readPosition || c.fresh()[i] >= c.newReadPosition();
            bad |= i > 0 && c.fresh()[i] <= c.fresh()[i - 1];
        }
        for (long[] below : List.of(c.retries(), c.keys().unblocked())) {
            for (int i = 0; i < below.length; i++) {
                bad |= below[i] < 0
                        || (below[i] >= g.readPosition
                                && !(below == c.retries() && RedrivenOffset.isRedriven(below[i])));
                bad |= i > 0 && below[i] <= below[i - 1];
            }
        }
        return bad;
    }

    private Reply handOut(GroupModel g, Command.Grant c, Map<Long, KeyOrder> granted) {
        int count = granted.size();
        long[] offsets = new long[count];
        int[] deliveries = new int[count];
        long[] first = new long[count];
        int i = 0;
        int firstOrdinal = model.ordinal;
        model.ordinal += count;
        for (Map.Entry<Long, KeyOrder> out : granted.entrySet()) {
            Message m = g.messages.get(out.getKey());
            if (m == null) {
                m = new Message();
                m.offset = out.getKey();
                m.firstWall = model.envelope.wallMillis();
                m.order = out.getValue();
                g.messages.put(m.offset, m);
            }
            m.deliveries++;
            m.lastWall = model.envelope.wallMillis();
            m.lease = new LeaseRef(m.offset, model.index, firstOrdinal + i);
            hide(g, m, c.visibilityMillis());
            offsets[i] = m.offset;
            deliveries[i] = m.deliveries;
            boolean isFirst = m.deliveries == 1 && m.error.isEmpty() && !RedrivenOffset.isRedriven(m.offset);
            first[i++] = isFirst ? m.lastWall : m.firstWall;
        }
        g.readPosition = c.newReadPosition();
        return new Reply.Granted(
                model.index, firstOrdinal, model.clock + c.visibilityMillis(), offsets, deliveries, first);
    }

    private void hide(GroupModel g, Message m, long visibilityMillis) {
        if (visibilityMillis > 0) {
            m.state = State.LEASED;
            m.due = model.clock + visibilityMillis;
        } else {
            failed(g, m, State.READY, 0);
        }
    }

    private void failed(GroupModel g, Message m, State state, long due) {
        m.state = state;
        m.due = due;
        if (m.done) {
            remove(g, m);
        } else if (g.isLast(m.deliveries)) {
            exhaust(g, m, "max_deliveries");
        }
    }

    private void exhaust(GroupModel g, Message m, String reason) {
        m.state = State.EXHAUSTED;
        m.due = 0;
        if (m.done) {
            remove(g, m);
        } else if (RedrivenOffset.isRedriven(m.offset)) {
            g.messages.remove(m.offset);
            deadLetters.moveToDeadLetters(g, g.deadLetters.exhaustedAgain(m, reason, model.envelope.wallMillis()));
        }
    }

    private void remove(GroupModel g, Message m) {
        g.messages.remove(m.offset);
        if (RedrivenOffset.isRedriven(m.offset)) {
            deadLetters.dropPayload(g.stream, RedrivenOffset.deadLetter(m.offset));
        }
    }

    private interface Item {
        ItemResult apply(GroupModel g, Message m, LeaseRef lease);
    }

    private Reply each(int groupId, long generation, List<LeaseRef> leases, ItemResult settled, Item item) {
        GroupModel g = model.groups.get(groupId);
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        List<ItemResult> results = new ArrayList<>();
        boolean[] gone = new boolean[leases.size()];
        for (LeaseRef lease : leases) {
            Message m = g.messages.get(lease.offset());
            boolean beyond = lease.offset() >= g.readPosition && !RedrivenOffset.isRedriven(lease.offset());
            if (g.generation != generation || lease.offset() < 0 || beyond) {
                results.add(ItemResult.LEASE_LOST);
            } else {
                gone[results.size()] = m == null;
                results.add(m == null ? settled : item.apply(g, m, lease));
            }
        }
        if (g.generation == generation) {
            model.updateOrder(g);
        }
        return new Reply.LeasesChanged(results.toArray(new ItemResult[0]), gone);
    }

    /** The newest lease, or any possible one. Below level 12 an ordered group needs it running, and from then on running or in turn. */
    private boolean holds(GroupModel g, Message m, LeaseRef lease, boolean any) {
        if (g.ordered() && !model.takesLateReceipts) {
            return m.lease.equals(lease) && runs(m);
        }
        if (g.ordered() && !runs(m) && !isInTurn(g, m)) {
            return false;
        }
        return isOf(g, m, lease, any);
    }

    private static boolean isOf(GroupModel g, Message m, LeaseRef lease, boolean any) {
        if (!any) {
            return m.lease.equals(lease);
        }
        boolean later = lease.leaseIndex() > m.lease.leaseIndex()
                || (lease.leaseIndex() == m.lease.leaseIndex() && lease.leaseOrdinal() > m.lease.leaseOrdinal());
        return !later && lease.leaseIndex() >= g.generation && lease.leaseOrdinal() >= 0;
    }

    Reply ack(Command.Ack c) {
        answered(c.groupId(), c.generation(), c.leases());
        return each(c.groupId(), c.generation(), c.leases(), ItemResult.OK, (g, m, lease) -> {
            if (!holds(g, m, lease, !g.ordered())) {
                return ItemResult.LEASE_LOST;
            }
            remove(g, m);
            return ItemResult.OK;
        });
    }

    Reply ackAfterLease(Command.AckAfterLease c) {
        return each(c.groupId(), c.generation(), c.leases(), ItemResult.OK, (g, m, lease) -> {
            if (!isOf(g, m, lease, true)) {
                return ItemResult.LEASE_LOST;
            }
            if (runs(m)) {
                m.done = true;
            } else if (!g.ordered() || isInTurn(g, m)) {
                remove(g, m);
            }
            return ItemResult.OK;
        });
    }

    Reply discard(Command.Discard c) {
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (g.generation != c.generation()) {
            return Model.no(Rejection.STALE_GENERATION);
        }
        Message m = g.messages.get(c.offset());
        if (m == null) {
            return Model.no(Rejection.NOT_AVAILABLE);
        }
        remove(g, m);
        return new Reply.Done();
    }

    Reply nack(Command.NackWithError c) {
        return c.error().isEmpty() ? Model.no(Rejection.MALFORMED) : nack(c.nack(), Optional.of(c.error()));
    }

    Reply nack(Command.Nack c, Optional<String> error) {
        if (c.delayMillis() < 0) {
            return Model.no(Rejection.MALFORMED);
        }
        answered(c.groupId(), c.generation(), c.leases());
        return each(c.groupId(), c.generation(), c.leases(), ItemResult.SETTLED, (g, m, lease) -> {
            if (!holds(g, m, lease, false)) {
                return ItemResult.LEASE_LOST;
            }
            if (RedrivenOffset.isRedriven(m.offset)) {
                error.ifPresent(text -> deadLetters.errors(g.stream).put(RedrivenOffset.deadLetter(m.offset), text));
            } else if (error.isPresent()) {
                m.error = error;
                m.reason = Optional.empty();
            }
            if (m.state != State.EXHAUSTED) {
                boolean now = c.delayMillis() == 0;
                failed(g, m, now ? State.READY : State.DELAYED, now ? 0 : model.clock + c.delayMillis());
                leaseEnded(g, m);
            }
            return ItemResult.OK;
        });
    }

    Reply reject(DeadLetterCommand.Reject c) {
        if (c.reason().isEmpty() || c.error().isEmpty()) {
            return Model.no(Rejection.MALFORMED);
        }
        return each(c.groupId(), c.generation(), c.leases(), ItemResult.SETTLED, (g, m, lease) -> {
            if (!m.lease.equals(lease)) {
                return ItemResult.LEASE_LOST;
            }
            if (RedrivenOffset.isRedriven(m.offset)) {
                deadLetters.errors(g.stream).put(RedrivenOffset.deadLetter(m.offset), c.error());
            } else {
                m.error = Optional.of(c.error());
                m.reason = Optional.of(c.reason());
            }
            exhaust(g, m, c.reason());
            leaseEnded(g, m);
            return ItemResult.OK;
        });
    }

    Reply extend(Command.Extend c) {
        if (c.visibilityMillis() < 0) {
            return Model.no(Rejection.MALFORMED);
        }
        answered(c.groupId(), c.generation(), c.leases());
        return each(c.groupId(), c.generation(), c.leases(), ItemResult.SETTLED, (g, m, lease) -> {
            if (!holds(g, m, lease, c.lenient())) {
                return ItemResult.LEASE_LOST;
            }
            if (m.state == State.EXHAUSTED) {
                return c.visibilityMillis() == 0 ? ItemResult.OK : ItemResult.LEASE_LOST;
            }
            hide(g, m, c.visibilityMillis());
            leaseEnded(g, m);
            return ItemResult.OK;
        });
    }

    Reply release(Command.Release c, Predicate<Message> which) {
        return each(c.groupId(), c.generation(), c.leases(), ItemResult.SETTLED, (g, m, lease) -> {
            if (m.state != State.LEASED || !m.lease.equals(lease) || !which.test(m)) {
                return ItemResult.LEASE_LOST;
            }
            m.deliveries--;
            m.lease = new LeaseRef(m.offset, model.index, model.ordinal++);
            m.state = State.READY;
            m.due = 0;
            leaseEnded(g, m);
            return ItemResult.OK;
        });
    }

    Reply retryLater(Command.RetryLater c) {
        if (c.delayMillis() < 0 || c.error().isEmpty()) {
            return Model.no(Rejection.MALFORMED);
        }
        Command.Release all = c.release();
        answered(all.groupId(), all.generation(), all.leases());
        return each(all.groupId(), all.generation(), all.leases(), ItemResult.SETTLED, (g, m, lease) -> {
            if (m.state != State.LEASED || !m.lease.equals(lease)) {
                return ItemResult.LEASE_LOST;
            }
            if (RedrivenOffset.isRedriven(m.offset)) {
                deadLetters.errors(g.stream).put(RedrivenOffset.deadLetter(m.offset), c.error());
            } else {
                m.error = Optional.of(c.error());
            }
            m.deliveries = Math.max(0, m.deliveries - 1);
            m.lease = new LeaseRef(m.offset, model.index, model.ordinal++);
            m.state = State.DELAYED;
            m.due = model.clock + c.delayMillis();
            leaseEnded(g, m);
            return ItemResult.OK;
        });
    }

    Reply retryNow(Command.RetryNow c) {
        for (int i = 0; i < c.offsets().length; i++) {
            if (c.offsets()[i] <= (i == 0 ? -1 : c.offsets()[i - 1])) {
                return Model.no(Rejection.MALFORMED);
            }
        }
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (g.generation != c.generation()) {
            return Model.no(Rejection.STALE_GENERATION);
        }
        int freed = 0;
        for (long offset : c.offsets()) {
            Message m = g.messages.get(offset);
            if (m != null && m.state == State.DELAYED && (m.deliveries > 0 || m.firstWall != 0)) {
                expire(g, m, false);
                freed++;
            }
        }
        return new Reply.Expired(freed, false);
    }

    void expire(GroupModel g, Message m, boolean releasesWebhooks) {
        if (m.state == State.LEASED && releasesWebhooks && (!g.webhook.isEmpty() || g.config.isSink())) {
            m.deliveries = Math.max(0, m.deliveries - 1);
            m.lease = new LeaseRef(m.offset, model.index, model.ordinal++);
            m.state = State.READY;
            m.due = 0;
        } else if (m.state == State.LEASED) {
            failed(g, m, State.READY, 0);
        } else {
            m.state = State.READY;
            m.due = 0;
        }
        leaseEnded(g, m);
    }

    /** Releases the message; it is lost if its event was trimmed. */
    private void leaseEnded(GroupModel g, Message m) {
        long earliest = model.sources.all.getOrDefault(g.stream, new Source()).earliest;
        if (m.done && m.state != State.LEASED) {
            if (g.messages.containsKey(m.offset)) {
                remove(g, m);
            }
        } else if (m.offset < earliest && m.state != State.LEASED) {
            g.messages.remove(m.offset);
            TrimModel.lose(g, 1, model.envelope.wallMillis());
        }
    }
}
