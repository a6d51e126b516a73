package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.Batches;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.ItemResult;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.table.Invariants;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Machine over an in-memory store with one ready source {@code main} (stream 1), and short forms of commands. */
final class MachineFixture {

    final InMemoryStore store = new InMemoryStore();
    final List<Replica.Logged> log = new ArrayList<>();
    Machine machine = new Machine(store, Transaction.Checks.FULL);
    /** Off in tests with many rows. */
    boolean checkEachStep = true;

    long term = 1;
    long index;
    static final long SUBJECT = 9_000_009;

    long stampMillis = 1000;
    long wallMillis = 5000;
    ApplyResult lastApplied = new ApplyResult(0, List.of(), Set.of(), Set.of(), false, Map.of(), Map.of());

    MachineFixture() {
        apply(new Command.SourceIntent("main", "shop", "slot", "pub"));
        apply(new Command.SourceReady(1, "7", 1, new Lsn(5)));
    }

    Reply apply(Command command) {
        return applyAll(term, List.of(command)).get(0);
    }

    List<Reply> applyAll(long planningTerm, List<Command> commands) {
        List<byte[]> encoded = new ArrayList<>();
        for (Command command : commands) {
            encoded.add(CommandCodec.encodeCommand(command));
        }
        index++;
        byte[] entry = CommandCodec.envelope(planningTerm, stampMillis, wallMillis, encoded);
        log.add(new Replica.Logged(term, index, entry));
        lastApplied = machine.apply(term, index, entry);
        if (checkEachStep) {
            Invariants.checkAll(store);
        }
        return lastApplied.replies();
    }

    /** Restarts the node. */
    void restart() {
        machine = new Machine(store, Transaction.Checks.FULL);
    }

    // ---- streams ----

    /** Appends one transaction of inserts at the LSN, behind the last event. */
    Reply append(long lsn, int events) {
        return apply(new Command.Append(1, batch(source().last(), lsn, events)));
    }

    byte[] batch(SourcePosition previous, long lsn, int events) {
        return BatchCodec.encode(Batches.transaction("main", previous, source().epoch(), lsn, events));
    }

    SourceState source() {
        try (MachineView view = machine.openView()) {
            return view.source("main").orElseThrow();
        }
    }

    long end() {
        try (MachineView view = machine.openView()) {
            return view.stream(1).orElseThrow().end();
        }
    }

    // ---- groups ----

    GroupState group(String name) {
        try (MachineView view = machine.openView()) {
            return view.group(name).orElseThrow();
        }
    }

    GroupState create(String name, Ordering ordering) {
        GroupConfig config = new GroupConfig.Builder().ordering(ordering).build();
        Reply reply = apply(new GroupCommand.CreateGroup(name, 1, new StartPosition.Earliest(), config));
        assertThat(reply).isInstanceOf(Reply.GroupCreated.class);
        return group(name);
    }

    GroupCommand.UpdateGroup update(String name, GroupChange change) {
        GroupState g = group(name);
        return new GroupCommand.UpdateGroup(g.id(), g.generation(), g.planVersion(), change);
    }

    /** Grants the next {@code count} events with these key hashes (two per offset; none = no keys). */
    Command.Grant grantOf(String name, int count, long visibilityMillis, long... hashes) {
        GroupState g = group(name);
        long[] fresh = new long[count];
        for (int i = 0; i < count; i++) {
            fresh[i] = g.readPosition() + i;
        }
        return new Command.Grant(
                g.id(),
                g.generation(),
                g.planVersion(),
                g.readPosition(),
                g.readPosition() + count,
                fresh,
                new long[0],
                g.config().ordering() == Ordering.KEY ? keys(count, hashes) : KeyPlan.NONE,
                visibilityMillis);
    }

    /** Keys of one subject; an event is a barrier only if its key is the subject. */
    private static KeyPlan keys(int count, long... hashes) {
        List<KeyOrder> orders = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            orders.add(
                    hashes.length == 0
                            ? new KeyOrder(0, 0, SUBJECT)
                            : new KeyOrder(hashes[2 * i], hashes[2 * i + 1], SUBJECT));
        }
        return new KeyPlan(orders, new long[0], List.of(), List.of());
    }

    /** Skips the next {@code count} events, which wait behind the key from the first one on. */
    Reply block(String name, int count, long key) {
        GroupState g = group(name);
        return apply(new Command.Grant(
                g.id(),
                g.generation(),
                g.planVersion(),
                g.readPosition(),
                g.readPosition() + count,
                new long[0],
                new long[0],
                new KeyPlan(List.of(), new long[0], List.of(), List.of(new BlockedKey(key, g.readPosition(), SUBJECT))),
                0));
    }

    /** Delivers an event that waited behind the key; {@code next} as in {@link BlockedKey}. */
    Command.Grant unblock(String name, long offset, long key, long next) {
        GroupState g = group(name);
        return new Command.Grant(
                g.id(),
                g.generation(),
                g.planVersion(),
                g.readPosition(),
                g.readPosition(),
                new long[0],
                new long[0],
                new KeyPlan(
                        List.of(),
                        new long[] {offset},
                        List.of(new KeyOrder(key, 0, SUBJECT)),
                        List.of(new BlockedKey(key, next, SUBJECT))),
                1000);
    }

    List<LeaseRef> grant(String name, int count, long visibilityMillis, long... hashes) {
        return leases(apply(grantOf(name, count, visibilityMillis, hashes)));
    }

    Command.Grant retryOf(String name, long visibilityMillis, long... offsets) {
        GroupState g = group(name);
        return new Command.Grant(
                g.id(),
                g.generation(),
                g.planVersion(),
                g.readPosition(),
                g.readPosition(),
                new long[0],
                offsets,
                KeyPlan.NONE,
                visibilityMillis);
    }

    List<LeaseRef> retry(String name, long visibilityMillis, long... offsets) {
        return leases(apply(retryOf(name, visibilityMillis, offsets)));
    }

    static List<LeaseRef> leases(Reply reply) {
        assertThat(reply).isInstanceOf(Reply.Granted.class);
        Reply.Granted granted = (Reply.Granted) reply;
        List<LeaseRef> leases = new ArrayList<>();
        for (int i = 0; i < granted.offsets().length; i++) {
            leases.add(new LeaseRef(granted.offsets()[i], granted.leaseIndex(), granted.firstOrdinal() + i));
        }
        return leases;
    }

    ItemResult[] ack(String name, List<LeaseRef> leases) {
        GroupState g = group(name);
        return ((Reply.LeasesChanged) apply(new Command.Ack(g.id(), g.generation(), leases))).results();
    }

    ItemResult[] nack(String name, List<LeaseRef> leases, long delayMillis) {
        GroupState g = group(name);
        return ((Reply.LeasesChanged) apply(new Command.Nack(g.id(), g.generation(), leases, delayMillis))).results();
    }

    ItemResult[] extend(String name, List<LeaseRef> leases, long visibilityMillis, boolean lenient) {
        GroupState g = group(name);
        Command extend = new Command.Extend(g.id(), g.generation(), leases, visibilityMillis, lenient);
        return ((Reply.LeasesChanged) apply(extend)).results();
    }

    ItemResult[] release(String name, List<LeaseRef> leases) {
        GroupState g = group(name);
        return ((Reply.LeasesChanged) apply(new Command.Release(g.id(), g.generation(), leases))).results();
    }

    // ---- dead letters ----

    static long redriven(long deadLetter) {
        return RedrivenOffset.of(deadLetter);
    }

    Reply maxDeliveries(String name, int deliveries) {
        return apply(
                update(name, new GroupChange.Builder().maxDeliveries(deliveries).build()));
    }

    DeadLetterCommand.DeadLetter deadLetterOf(String name, long... offsets) {
        GroupState g = group(name);
        List<DeadLetterCommand.Dead> dead = new ArrayList<>();
        for (long offset : offsets) {
            dead.add(new DeadLetterCommand.Dead(
                    offset, DeadLetter.MAX_DELIVERIES, batch(SourcePosition.ORIGIN, 100, 1)));
        }
        return new DeadLetterCommand.DeadLetter(g.id(), g.generation(), dead);
    }

    /** Moves exhausted messages to the dead letters, and returns their number. */
    int moveToDeadLetters(String name, long... offsets) {
        return ((Reply.DeadLettersChanged) apply(deadLetterOf(name, offsets))).count();
    }

    int redrive(String name, long... deadLetters) {
        return ((Reply.DeadLettersChanged) apply(new DeadLetterCommand.Redrive(
                        group(name).id(), group(name).id(), deadLetters)))
                .count();
    }

    int move(String name, int destination, long... deadLetters) {
        return ((Reply.DeadLettersChanged)
                        apply(new DeadLetterCommand.Redrive(group(name).id(), destination, deadLetters)))
                .count();
    }

    int drop(String name, long... deadLetters) {
        return ((Reply.DeadLettersChanged)
                        apply(new DeadLetterCommand.DropDeadLetters(group(name).id(), deadLetters)))
                .count();
    }

    List<DeadLetter> deadLetters(String name) {
        GroupState g = group(name);
        try (MachineView view = machine.openView()) {
            return view.deadLetters().kept(g, 0, 1000);
        }
    }

    Reply expire() {
        return apply(new Command.Expire(1000));
    }

    UnsettledMessage message(String name, long offset) {
        GroupState g = group(name);
        try (MachineView view = machine.openView()) {
            return view.unsettled(g, offset).orElseThrow();
        }
    }

    long lowWatermark(String name) {
        GroupState g = group(name);
        try (MachineView view = machine.openView()) {
            return view.lowWatermark(g);
        }
    }
}
