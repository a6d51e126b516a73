package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.Model.GroupModel;
import dev.penstock.storage.machine.Model.Message;
import dev.penstock.storage.machine.ModelSources.Source;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/** Random commands that lease messages, and acknowledge or release them, also by old leases. */
final class LeaseCommands {

    private record Held(int group, long generation, LeaseRef lease, long deadline) {}

    private static final int KEPT_LEASES = 300;
    private static final LeaseRef NO_LEASE = new LeaseRef(0, 0, 0);

    private final Random random;
    private final Model model;
    private final List<Held> leases = new ArrayList<>();
    private final Map<ReceiveAttempt, Command.Grant> attempts = new HashMap<>();
    private ReceiveAttempt lastAttempt = new ReceiveAttempt(0, 0);

    LeaseCommands(Random random, Model model) {
        this.random = random;
        this.model = model;
    }

    private boolean rarely() {
        return random.nextInt(25) == 0;
    }

    /** Remembers granted leases for later commands. */
    void learn(List<Command> commands, List<Reply> replies) {
        for (int i = 0; i < commands.size(); i++) {
            Command command = commands.get(i);
            if (command instanceof Command.GrantAttempt named) {
                command = named.grant();
                attempts.put(named.attempt(), named.grant());
                lastAttempt = named.attempt();
            }
            if (command instanceof Command.Grant grant && replies.get(i) instanceof Reply.Granted granted) {
                for (int m = 0; m < granted.offsets().length; m++) {
                    LeaseRef lease =
                            new LeaseRef(granted.offsets()[m], granted.leaseIndex(), granted.firstOrdinal() + m);
                    leases.add(new Held(grant.groupId(), grant.generation(), lease, granted.deadlineMillis()));
                }
            }
        }
        while (leases.size() > KEPT_LEASES) {
            leases.remove(random.nextInt(leases.size() / 2));
        }
    }

    Command ack() {
        Held held = anyHeld();
        return new Command.Ack(held.group, generationOf(held), someLeases(held));
    }

    Command ackAfterLease() {
        Held held = anyHeld();
        return new Command.AckAfterLease(held.group, generationOf(held), someLeases(held));
    }

    Command nack(long delayMillis) {
        Held held = anyHeld();
        Command.Nack nack = new Command.Nack(held.group, generationOf(held), someLeases(held), delayMillis);
        return random.nextBoolean()
                ? nack
                : new Command.NackWithError(nack, rarely() ? "" : "error " + random.nextInt(9));
    }

    Command reject() {
        Held held = anyHeld();
        return new DeadLetterCommand.Reject(
                held.group,
                generationOf(held),
                someLeases(held),
                rarely() ? "" : random.nextBoolean() ? "rejected" : "filter_failed",
                rarely() ? "" : "too large");
    }

    Command discard(GroupModel g) {
        List<Long> offsets = new ArrayList<>(new TreeSet<>(g.messages.keySet()));
        offsets.add(random.nextInt(60) - 2L);
        return new Command.Discard(
                g.id, g.generation - (rarely() ? 1 : 0), offsets.get(random.nextInt(offsets.size())));
    }

    Command extend(long visibilityMillis, boolean lenient) {
        Held held = anyHeld();
        return new Command.Extend(held.group, generationOf(held), someLeases(held), visibilityMillis, lenient);
    }

    Command release() {
        Held held = anyHeld();
        Command.Release release = new Command.Release(held.group, generationOf(held), someLeases(held));
        return random.nextBoolean() ? release : new Command.ReleaseGrant(release, held.deadline);
    }

    Command retryLater() {
        Held held = anyHeld();
        Command.Release release = new Command.Release(held.group, generationOf(held), someLeases(held));
        return new Command.RetryLater(release, rarely() ? -1 : random.nextInt(3) * 40L, rarely() ? "" : "busy");
    }

    /** Names messages in any state, and some that do not exist. */
    Command retryNow(GroupModel g) {
        TreeSet<Long> offsets = new TreeSet<>(g.messages.keySet());
        offsets.removeIf(offset -> random.nextInt(4) == 0);
        offsets.add(rarely() ? -1L : random.nextInt(60));
        return new Command.RetryNow(rarely() ? 99 : g.id, g.generation - (rarely() ? 1 : 0), toArray(offsets));
    }

    private Held anyHeld() {
        if (leases.isEmpty()) {
            return new Held(random.nextInt(5), random.nextInt(20), new LeaseRef(random.nextInt(10), 3, 0), 0);
        }
        // Old leases too, but mostly those of the last few grants.
        int from = random.nextInt(4) == 0 ? 0 : Math.max(0, leases.size() - 40);
        return leases.get(from + random.nextInt(leases.size() - from));
    }

    private long generationOf(Held held) {
        if (rarely()) {
            return held.generation + random.nextInt(3) - 1;
        }
        return held.generation;
    }

    /** Leases of one group, some of them wrong. */
    private List<LeaseRef> someLeases(Held first) {
        List<LeaseRef> chosen = new ArrayList<>();
        chosen.add(first.lease);
        for (Held held : leases) {
            if (held.group == first.group && held.generation == first.generation && random.nextInt(6) == 0) {
                chosen.add(held.lease);
            }
        }
        if (rarely()) {
            chosen.add(first.lease);
        }
        if (rarely()) {
            chosen.add(new LeaseRef(
                    first.lease.offset() + random.nextInt(5) - 2,
                    first.lease.leaseIndex() + random.nextInt(3) - 1,
                    random.nextInt(4) - 1));
        }
        return chosen;
    }

    /** Attempt id, often a recent one. */
    private ReceiveAttempt attempt() {
        return new ReceiveAttempt(1, random.nextInt(6));
    }

    /** Grant of a receive with or without an attempt id. */
    Command anyGrant(GroupModel g) {
        Command.Grant grant = grant(g);
        return random.nextInt(4) == 0 ? new Command.GrantAttempt(attempt(), grant) : grant;
    }

    Command repeat() {
        ReceiveAttempt attempt = random.nextInt(4) == 0 ? attempt() : lastAttempt;
        Command.Grant grant = attempts.get(attempt);
        Held held = grant == null || rarely() ? anyHeld() : new Held(grant.groupId(), grant.generation(), NO_LEASE, 0);
        return new Command.RepeatAttempt(
                held.group, generationOf(held), attempt, rarely() ? 0 : 1 + random.nextInt(200));
    }

    private Command.Grant grant(GroupModel g) {
        long end = model.sources.all.getOrDefault(g.stream, new Source()).end;
        long readPosition = rarely() ? g.readPosition + random.nextInt(3) - 1 : g.readPosition;
        long newReadPosition = Math.min(end, readPosition + random.nextInt(12)) + (rarely() ? 2 : 0);
        TreeSet<Long> fresh = new TreeSet<>();
        for (long offset = readPosition; offset < newReadPosition; offset++) {
            if (GrantPlans.matches(offset)) {
                fresh.add(offset);
            }
        }
        TreeSet<Long> retries = new TreeSet<>();
        for (Map.Entry<Long, Message> message : g.messages.entrySet()) {
            if (message.getValue().state == State.READY ? random.nextInt(3) > 0 : random.nextInt(25) == 0) {
                retries.add(message.getKey());
            }
        }
        if (random.nextInt(60) == 0) {
            retries.add((long) random.nextInt(40) - 2);
        }
        long visibility = random.nextInt(8) == 0 ? 0 : random.nextInt(200);
        KeyPlan keys = KeyPlan.NONE;
        if (g.ordered()) {
            GrantPlans plans = new GrantPlans(
                    random, g, model.sources.all.getOrDefault(g.stream, new Source()).earliest, readPosition, retries);
            keys = plans.plan(fresh);
        } else if (random.nextInt(500) == 0) {
            keys = new KeyPlan(List.of(GrantPlans.order(1)), new long[0], List.of(), List.of());
        }
        return new Command.Grant(
                g.id,
                rarely() ? g.generation - 1 : g.generation,
                rarely() ? g.planVersion + 1 : g.planVersion,
                readPosition,
                newReadPosition,
                toArray(fresh),
                toArray(retries),
                keys,
                rarely() ? -1 : visibility);
    }

    static long[] toArray(Set<Long> offsets) {
        return offsets.stream().mapToLong(Long::longValue).toArray();
    }
}
