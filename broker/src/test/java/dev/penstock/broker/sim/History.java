package dev.penstock.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.raft.SimulatedRaft.Handed;
import dev.penstock.replicator.flow.SimulatedSource;
import dev.penstock.storage.codec.Batches;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandBatch;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.ApplyResult;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.table.Invariants;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the committed log says, followed by rules of its own: the first replica to apply an entry tells what it answered,
 * the others must have answered the same and stand where it stood.
 */
final class History {

    private final World world;
    private final SimulatedSource source;
    private final StreamLedger stream;
    private final List<long[]> marks = new ArrayList<>();
    private final Map<Integer, GroupLedger> groups = new LinkedHashMap<>();
    /** The terms in which a grant was planned. Each receive of a {@link Consumer} has a visibility of its own. */
    private final Map<Plan, Set<Long>> plannedTerms = new HashMap<>();

    private record Plan(long visibilityMillis, long generation, long readPosition) {
        static Plan of(Command.Grant grant) {
            return new Plan(grant.visibilityMillis(), grant.generation(), grant.newReadPosition());
        }
    }

    /** By visibility: grants of events that no replica had applied. */
    private final Set<Long> plannedAhead = new HashSet<>();

    private @Nullable Machine foremost;
    private long clockMillis;

    History(World world, Function<History, SimulatedSource> source) {
        this.world = world;
        this.source = source.apply(this);
        this.stream = new StreamLedger(world, this.source);
    }

    SimulatedSource source() {
        return source;
    }

    StreamLedger stream() {
        return stream;
    }

    /** Index of the last entry that any replica applied. */
    long length() {
        return marks.size();
    }

    /** Whether the group is in mode rows. */
    boolean isOfRows(int groupId) {
        return group(groupId).map(GroupLedger::isOfRows).orElse(false);
    }

    Optional<GroupLedger> group(int id) {
        return Optional.ofNullable(groups.get(id));
    }

    Optional<GroupLedger> group(String name) {
        return groups.values().stream().filter(group -> group.name.equals(name)).findAny();
    }

    // ---- what happens ----

    /** Postgres is told that everything up to here is safe. */
    void confirmed(Lsn flushed) {
        world.totals.confirmations++;
        world.note(flushed.value());
        if (flushed.isAfter(stream.bound())) {
            throw new AssertionError(
                    "Postgres was told " + flushed + ", but what is committed goes to " + stream.bound() + " only");
        }
    }

    void planned(List<Command> commands, long term) {
        for (Command command : commands) {
            Command plain = command instanceof Command.GrantAttempt attempt ? attempt.grant() : command;
            if (plain instanceof Command.Grant grant && grant.visibilityMillis() > 0) {
                plannedTerms
                        .computeIfAbsent(Plan.of(grant), plan -> new TreeSet<>())
                        .add(term);
                if (grant.newReadPosition() > stream.end()) {
                    plannedAhead.add(grant.visibilityMillis());
                }
            }
        }
    }

    /** @param applied nothing for an entry of Raft's own */
    void applied(LogEntry entry, @Nullable ApplyResult applied, Machine machine) {
        Handed handed = entry.handed();
        if (handed != null && handed.refusedForGood()) {
            throw new AssertionError(
                    "entry " + entry.index() + " was applied, but its caller was told it never would be");
        }
        long[] mark = {machine.stateDigest(), machine.clockMillis(), hash(applied)};
        int at = Math.toIntExact(entry.index() - 1);
        if (at < marks.size()) {
            assertThat(mark)
                    .as("digest, clock and replies at index " + entry.index())
                    .isEqualTo(marks.get(at));
            return;
        }
        assertThat(at).as("the next entry").isEqualTo(marks.size());
        marks.add(mark);
        world.note(Arrays.hashCode(mark));
        foremost = machine;
        byte[] content = entry.content();
        if (applied == null || content == null) {
            return;
        }
        CommandBatch envelope = CommandCodec.decode(content);
        assertThat(applied.replies()).hasSameSizeAs(envelope.commands());
        clockMillis = Math.max(clockMillis, envelope.stampMillis());
        Moment moment = new Moment(entry.index(), entry.term(), entry.stampedNanos(), clockMillis);
        for (int i = 0; i < envelope.commands().size(); i++) {
            one(envelope.commands().get(i), applied.replies().get(i), moment);
        }
        try (MachineView view = machine.openView()) {
            groups.values().forEach(group -> group.deaths.buried(view, moment));
            groups.values().forEach(group -> group.counted(view));
            if (world.countsOutages) {
                groups.values().forEach(group -> group.requireTimelyDelays(view, moment));
            }
        }
        if (applied.replies().stream().anyMatch(History::endedSomething)) {
            try (MachineView view = machine.openView()) {
                groups.values().forEach(group -> group.expired(view, entry.stampedNanos()));
            }
        }
    }

    private static long hash(@Nullable ApplyResult applied) {
        long hash = 1;
        for (Reply reply : applied == null ? List.<Reply>of() : applied.replies()) {
            int one = reply instanceof Reply.Granted granted
                    ? Arrays.hashCode(granted.offsets()) * 31 + Arrays.hashCode(granted.deliveries())
                    : reply instanceof Reply.LeasesChanged settled
                            ? Arrays.toString(settled.results()).hashCode()
                            : reply.toString().hashCode();
            hash = hash * 31 + one;
        }
        return hash;
    }

    private void one(Command command, Reply reply, Moment moment) {
        stream.applied(command, reply, moment, this::startOfQueue);
        if (command instanceof GroupCommand.CreateGroup create && reply instanceof Reply.GroupCreated created) {
            created(create, created);
        } else if (command instanceof GroupCommand.CreateGroupWithParts whole
                && reply instanceof Reply.GroupCreated created) {
            created(whole.create(), created);
        } else if (command instanceof GroupCommand.DeleteGroup delete && reply instanceof Reply.Done) {
            groups.remove(delete.groupId());
            world.totals.deletes++;
        } else if (command instanceof GroupCommand.SeekGroup seek && reply instanceof Reply.SeekDone sought) {
            known(seek.groupId()).sought(sought);
            world.totals.seeks++;
        } else if (command instanceof GroupCommand.UpdateGroup update && reply instanceof Reply.Done) {
            known(update.groupId()).changed(update.change(), moment);
            world.totals.changes++;
        } else if (command instanceof GroupCommand.UpdateGroupWithParts whole && reply instanceof Reply.Done) {
            known(whole.update().groupId()).changed(whole.update().change(), moment);
        } else if (command instanceof GroupCommand.OrderGroup order && reply instanceof Reply.Done) {
            known(order.groupId()).ordered(moment);
            world.totals.keyedAtSwitch += order.offsets().length;
        } else if (command instanceof DeadLetterCommand.Redrive redrive
                && reply instanceof Reply.DeadLettersChanged changed) {
            known(redrive.groupId()).deaths.putBack(redrive, changed, moment.index());
        } else if (command instanceof DeadLetterCommand.DropDeadLetters drop
                && reply instanceof Reply.DeadLettersChanged) {
            known(drop.groupId()).deaths.dropped(drop);
        } else if (command instanceof RetentionCommand.TrimQueue trim && reply instanceof Reply.Done) {
            known(trim.groupId()).retired(trim.to(), moment);
        } else if (command instanceof Command.Grant grant) {
            granted(grant, reply, moment);
        } else if (command instanceof Command.GrantAttempt attempt) {
            granted(attempt.grant(), reply, moment);
        } else if (command instanceof Command.RepeatAttempt repeat && reply instanceof Reply.Granted again) {
            known(repeat.groupId()).repeated(again, repeat.visibilityMillis(), moment);
        } else if (command instanceof BackfillCommand.BackfillChunk chunk
                && chunk.last()
                && !(reply instanceof Reply.Rejected)) {
            world.totals.backfills++;
        } else if (reply instanceof Reply.LeasesChanged settled) {
            settled(command, settled, moment);
        } else if (reply instanceof Reply.Trimmed trimmed) {
            groups.values().forEach(group -> group.trimmed(trimmed.earliest()));
        }
    }

    private OptionalLong startOfQueue(SeenEvent event) {
        return groups.values().stream()
                .map(group -> group.startFor(event))
                .filter(OptionalLong::isPresent)
                .findAny()
                .orElse(OptionalLong.empty());
    }

    private static boolean endedSomething(Reply reply) {
        return reply instanceof Reply.Expired expired && expired.count() > 0;
    }

    private void created(GroupCommand.CreateGroup create, Reply.GroupCreated created) {
        if (created.existed()) {
            assertThat(known(created.groupId()).name).isEqualTo(create.name());
            return;
        }
        long expected = create.start() instanceof StartPosition.Earliest
                ? stream.earliest()
                : create.start() instanceof StartPosition.AtOffset at ? at.offset() : stream.end();
        assertThat(created.startOffset()).as("start of group " + create.name()).isEqualTo(expected);
        groups.put(
                created.groupId(),
                new GroupLedger(
                        world,
                        stream,
                        created.groupId(),
                        create.name(),
                        create.config(),
                        created.generation(),
                        created.startOffset()));
    }

    private void granted(Command.Grant grant, Reply reply, Moment moment) {
        if (!(reply instanceof Reply.Granted granted)) {
            world.totals.refusedPlans++;
            return;
        }
        Set<Long> plannedTerm = plannedTerms.getOrDefault(Plan.of(grant), Set.of());
        if (grant.visibilityMillis() > 0 && !plannedTerm.contains(moment.term())) {
            throw new AssertionError("a grant planned in term " + plannedTerm + " was accepted in an entry of term "
                    + moment.term() + ", index " + moment.index());
        }
        if (plannedAhead.remove(grant.visibilityMillis())) {
            world.totals.grantedAhead++;
        }
        known(grant.groupId()).granted(grant, granted, moment);
    }

    private void settled(Command command, Reply.LeasesChanged settled, Moment moment) {
        if (command instanceof Command.Ack ack) {
            known(ack.groupId()).settled(ack, ack.leases(), ack.generation(), settled, moment);
            world.totals.acks += ack.leases().size();
        } else if (command instanceof Command.Nack nack) {
            known(nack.groupId()).settled(nack, nack.leases(), nack.generation(), settled, moment);
        } else if (command instanceof Command.Extend extend) {
            known(extend.groupId()).settled(extend, extend.leases(), extend.generation(), settled, moment);
        } else if (command instanceof DeadLetterCommand.Reject reject) {
            known(reject.groupId()).deaths.rejected(reject, settled);
        } else if (command instanceof Command.ReleaseGrant grant) {
            Command.Release release = grant.release();
            known(release.groupId()).settled(release, release.leases(), release.generation(), settled, moment);
        }
    }

    private GroupLedger known(int id) {
        GroupLedger group = groups.get(id);
        if (group == null) {
            throw new AssertionError("an answer of group " + id + ", which does not exist");
        }
        return group;
    }

    /** Sabotage: the events of a batch as if they came after all that is stored. */
    byte[] relabelled(byte[] batch) {
        Machine machine = foremost;
        if (machine == null) {
            return batch;
        }
        try (MachineView view = machine.openView()) {
            SourceState state = view.source(SimulatedSource.NAME).orElseThrow();
            return Batches.asNext(batch, state);
        }
    }

    // ---- the end ----

    void checkRows(InMemoryStore store) {
        Invariants.check(store);
        world.totals.samplesWithRanges += Invariants.messagesInRanges(store) > 0 ? 1 : 0;
    }

    boolean isBehind(String group) {
        return groups.values().stream().anyMatch(one -> one.name.equals(group) && one.firstUnsettled() >= 0);
    }

    /** What is not done yet, or nothing. */
    Optional<String> unfinished() {
        if (!stream.isComplete()) {
            return Optional.of("the stream has " + stream.end() + " of "
                    + source.expected().size() + " events");
        }
        for (GroupLedger group : groups.values()) {
            long offset = group.firstUnsettled();
            if (offset >= 0) {
                return Optional.of("group " + group.name + " did not settle offset " + offset);
            }
        }
        return uncounted();
    }

    /** Backfills that are not over. */
    private Optional<String> unread(MachineView view) {
        return backfills(view).stream()
                .filter(backfill -> backfill.phase() == BackfillState.Phase.RUNNING)
                .map(backfill -> "backfill " + backfill.id() + " of " + backfill.table() + " is not done")
                .findFirst();
    }

    private static List<BackfillState> backfills(MachineView view) {
        return view.stream(SimulatedSource.NAME)
                .map(found -> view.backfills(found.id()))
                .orElse(List.of());
    }

    /** What was read into the stream is there as a whole. */
    void checkBackfills(Machine machine) {
        try (MachineView view = machine.openView()) {
            for (BackfillState backfill : backfills(view)) {
                assertThat(backfill.phase()).as("%s", backfill).isNotEqualTo(BackfillState.Phase.FAILED);
                if (backfill.phase() == BackfillState.Phase.DONE) {
                    source.requireComplete(backfill.table());
                }
            }
        }
    }

    /** What retention took and did not count, or nothing; and backfills that are not over. */
    private Optional<String> uncounted() {
        Machine machine = foremost;
        if (machine == null) {
            return Optional.empty();
        }
        try (MachineView view = machine.openView()) {
            Optional<String> unread = unread(view);
            if (unread.isPresent()) {
                return unread;
            }
            for (GroupLedger group : groups.values()) {
                long counted = view.group(group.id).orElseThrow().losses().atMost();
                if (counted < group.lost()) {
                    return Optional.of("group " + group.name + " lost " + group.lost()
                            + " messages to retention, but only " + counted + " are counted");
                }
            }
        }
        return Optional.empty();
    }
}
