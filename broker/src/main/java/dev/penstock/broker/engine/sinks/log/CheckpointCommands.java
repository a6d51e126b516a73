package dev.penstock.broker.engine.sinks.log;

import dev.penstock.broker.engine.delivery.LogAccess;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.EventOrders;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Stores a {@link Checkpoint} with the commands that every group has. The position is the group's read position, which a grant without
 * messages moves. So retention, seeks and backups know no difference between a sink and another group.
 * Each entry is planned from the applied state, and leaves a state from which any leader can go on.
 */
public final class CheckpointCommands {

    private static final int MAX_COMMANDS = 1_000;
    private static final int MAX_KEYS = 10_000;

    /** An event is leased only until the next entry rejects it. */
    private static final long LEASE_MILLIS = 10_000;

    private static final long[] NO_OFFSETS = {};

    private final MachineView view;
    private final GroupState group;
    private final Checkpoint checkpoint;
    private final long earliest;

    private CheckpointCommands(MachineView view, GroupState group, Checkpoint checkpoint) {
        this.view = view;
        this.group = group;
        this.checkpoint = checkpoint;
        this.earliest = view.stream(group.streamId()).orElseThrow().earliest();
    }

    /** The future has true when all is stored, or when a seek has made it pointless. Otherwise the call can be repeated. */
    public static CompletableFuture<Boolean> store(LogAccess log, Checkpoint checkpoint, long term) {
        return log.read(view -> view.group(checkpoint.groupId())
                        .filter(group -> group.generation() == checkpoint.generation())
                        .map(group -> new CheckpointCommands(view, group, checkpoint).nextEntry(log.batches()))
                        .orElse(List.of()))
                .thenCompose(commands -> commands.isEmpty()
                        ? CompletableFuture.completedFuture(true)
                        : log.submitter().submit(commands, term).thenCompose(entry -> {
                            if (entry.replies().stream().anyMatch(Reply.Rejected.class::isInstance)) {
                                return CompletableFuture.completedFuture(false);
                            }
                            return commands.get(0) instanceof DeadLetterCommand.Reject
                                    ? CompletableFuture.completedFuture(true)
                                    : store(log, checkpoint, term);
                        }));
    }

    private List<Command> nextEntry(BatchCache batches) {
        List<Command> discards = discards();
        if (!discards.isEmpty()) {
            return discards;
        }
        List<BlockedKey> keys = movedKeys(checkpoint.position(), key -> true);
        if (!keys.isEmpty()) {
            return List.of(
                    grant(group.readPosition(), NO_OFFSETS, new KeyPlan(List.of(), NO_OFFSETS, List.of(), keys), 0));
        }
        if (checkpoint.position() > group.readPosition()) {
            return recording(
                    advance(),
                    checkpoint.skipped().stream().filter(skip -> skip.message() >= group.readPosition()),
                    batches);
        }
        return checkpoint
                .dead()
                .filter(dead -> dead.message() >= earliest)
                .map(dead ->
                        recording(giveUp(dead, batches), Stream.of(new ReadPlan.Skip(dead.message(), false)), batches))
                .orElse(List.of());
    }

    /** Adds the command that brings {@link Written} up to date. */
    private List<Command> recording(List<Command> commands, Stream<ReadPlan.Skip> leftOut, BatchCache batches) {
        if (commands.isEmpty()) {
            return commands;
        }
        long revision = view.record(group, SinkRecord.Kind.WRITTEN).revision();
        Written was = Written.of(view, group);
        Map<Integer, Long> tables = new TreeMap<>(was.leftOut());
        leftOut.forEach(skip -> tables.put(
                batches.event(view, group, skip.message())
                        .filter(event -> !skip.wholeTransaction())
                        .flatMap(GroupEvent::version)
                        .map(TableVersion::tableId)
                        .orElse(Written.ANY_TABLE),
                revision + 1));
        Written now = checkpoint
                .confirmed()
                .map(last -> new Written(group.generation(), Written.stored(view, last.place()), last.next(), tables))
                .orElseGet(() -> new Written(was.generation(), was.place(), was.next(), tables));
        return now.equals(was)
                ? commands
                : Stream.concat(
                                commands.stream(),
                                Stream.of(new GroupCommand.RecordSink(
                                        group.id(), SinkRecord.Kind.WRITTEN, revision, now.encoded())))
                        .toList();
    }

    /** Settles the {@link Leftovers} that have a message, and the redriven dead letters. */
    private List<Command> discards() {
        Stream<Long> leftovers = view.unsettled(group, earliest, MAX_COMMANDS, Leftovers::isOpen).stream()
                .map(UnsettledMessage::offset)
                .filter(offset -> offset < checkpoint.position());
        Stream<Long> redriven = checkpoint.redriven().stream()
                .filter(message -> view.unsettled(group, message).isPresent());
        return Stream.concat(leftovers, redriven)
                .limit(MAX_COMMANDS)
                .map(this::discard)
                .toList();
    }

    private Command discard(long message) {
        return new Command.Discard(group.id(), group.generation(), message);
    }

    /** Returns the changes after which these keys have no blocked event below the offset. */
    private List<BlockedKey> movedKeys(long offset, LongPredicate keys) {
        long to = offset < group.readPosition() ? offset : KeyPlan.NOTHING_WAITS;
        return view.blocked(group).stream()
                .filter(blocked -> blocked.offset() < offset && keys.test(blocked.key()))
                .limit(MAX_KEYS)
                .map(blocked -> new BlockedKey(blocked.key(), to, blocked.subject()))
                .toList();
    }

    /** A skipped event is granted and discarded, so that its trace does not call it acknowledged. */
    private List<Command> advance() {
        long[] skipped = checkpoint.skipped().stream()
                .mapToLong(ReadPlan.Skip::message)
                .filter(offset -> offset >= group.readPosition())
                .toArray();
        List<Command> commands = new ArrayList<>();
        commands.add(grant(
                checkpoint.position(),
                skipped,
                fresh(Collections.nCopies(skipped.length, KeyOrder.NONE)),
                LEASE_MILLIS));
        Arrays.stream(skipped).mapToObj(this::discard).forEach(commands::add);
        return commands;
    }

    /** Only a message can become a dead letter, so the event is granted in one entry and rejected in the next. */
    private List<Command> giveUp(Checkpoint.Dead dead, BatchCache batches) {
        Optional<UnsettledMessage> message = view.unsettled(group, dead.message());
        if (message.isPresent() || RedrivenOffset.isRedriven(dead.message())) {
            return message.stream()
                    .<Command>map(found -> new DeadLetterCommand.Reject(
                            group.id(),
                            group.generation(),
                            List.of(found.lease()),
                            dead.kind(),
                            ErrorText.cut(dead.error())))
                    .toList();
        }
        GroupEvent event = batches.event(view, group, dead.message()).orElseThrow();
        KeyOrder order = EventOrders.of(group).at(event.batch(), event.index(), EventOrders.subjects(event.batch()));
        long[] offset = {dead.message()};
        long after = dead.message() + 1;
        if (after <= group.readPosition()) {
            long[] waiting = order.waitingKeys();
            List<BlockedKey> keys =
                    movedKeys(after, key -> Arrays.stream(waiting).anyMatch(own -> own == key));
            return keys.size() < waiting.length
                    ? List.of()
                    : List.of(grant(
                            group.readPosition(),
                            NO_OFFSETS,
                            new KeyPlan(List.of(), offset, List.of(order), keys),
                            LEASE_MILLIS));
        }
        return grantsOfFresh(dead, order);
    }

    /** The event is granted once for each time that it was sent, so that its dead letter has that number of deliveries. */
    private List<Command> grantsOfFresh(Checkpoint.Dead dead, KeyOrder order) {
        long[] offset = {dead.message()};
        long after = dead.message() + 1;
        int repeats =
                Math.min(Math.min(dead.deliveries(), MAX_COMMANDS), SinkSettings.maxDeliveries(group.config())) - 1;
        List<Command> grants = new ArrayList<>();
        grants.add(grant(after, offset, fresh(List.of(order)), repeats > 0 ? 0 : LEASE_MILLIS));
        for (int left = repeats; left > 0; left--) {
            grants.add(new Command.Grant(
                    group.id(),
                    group.generation(),
                    group.planVersion(),
                    after,
                    after,
                    NO_OFFSETS,
                    offset,
                    KeyPlan.NONE,
                    left > 1 ? 0 : LEASE_MILLIS,
                    DelayPlan.NONE));
        }
        return grants;
    }

    private KeyPlan fresh(List<KeyOrder> orders) {
        return group.config().ordering() == GroupConfig.Ordering.KEY
                ? new KeyPlan(orders, NO_OFFSETS, List.of(), List.of())
                : KeyPlan.NONE;
    }

    private Command grant(long to, long[] fresh, KeyPlan keys, long leaseMillis) {
        return new Command.Grant(
                group.id(),
                group.generation(),
                group.planVersion(),
                group.readPosition(),
                to,
                fresh,
                NO_OFFSETS,
                keys,
                leaseMillis,
                DelayPlan.NONE);
    }
}
