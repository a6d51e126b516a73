package dev.penstock.broker.sim;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.Batches;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandBatch;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import java.util.ArrayList;
import java.util.List;

/** Entries as a broken machine would understand them. */
final class SabotagedEntry {

    private SabotagedEntry() {}

    static byte[] of(Sabotage sabotage, Machine machine, long term, byte[] content) {
        return switch (sabotage) {
            case NO_COMPARE,
                    STORE_OVERLAPS,
                    COUNT_RELEASES,
                    FORGET_ATTEMPTS,
                    RELEASE_WHAT_IS_REPEATED,
                    CUT_EXTENDS,
                    STAMP_AHEAD,
                    APPLY_ANY_TERM,
                    APPLY_OLD_PLAN_VERSIONS,
                    IMMORTAL,
                    DEAD_IS_DROPPED,
                    APPLY_STALE_PLANS,
                    FORGET_KEYS,
                    FORGET_COLUMNS,
                    FORGET_WAITING,
                    FORGET_DELAYS,
                    FORGET_REPETITIONS,
                    FORGET_HOLD,
                    FORGET_LOSSES,
                    FORGET_DEADLINES,
                    TRIM_TOO_MUCH -> rewritten(sabotage, machine, term, CommandCodec.decode(content));
            default -> content;
        };
    }

    private static byte[] rewritten(Sabotage sabotage, Machine machine, long term, CommandBatch envelope) {
        List<byte[]> commands = envelope.commands().stream()
                .map(command -> CommandCodec.encodeCommand(rewritten(sabotage, machine, command)))
                .toList();
        // A third of each second is lost: the clock rises, but is ahead by up to as much.
        long stamp = envelope.stampMillis();
        long said = sabotage == Sabotage.STAMP_AHEAD ? stamp + stamp % 1000 / 3 : stamp;
        long planned = sabotage == Sabotage.APPLY_ANY_TERM ? term : envelope.planningTerm();
        return CommandCodec.envelope(planned, said, envelope.wallMillis(), commands);
    }

    private static Command rewritten(Sabotage sabotage, Machine machine, Command command) {
        if (sabotage == Sabotage.FORGET_ATTEMPTS && command instanceof Command.GrantAttempt attempt) {
            return attempt.grant();
        }
        if (sabotage == Sabotage.RELEASE_WHAT_IS_REPEATED && command instanceof Command.ReleaseGrant grant) {
            return grant.release();
        }
        return SabotagedRules.plainOf(command, plain -> rewrittenPlain(sabotage, machine, plain));
    }

    private static Command rewrittenPlain(Sabotage sabotage, Machine machine, Command command) {
        return switch (sabotage) {
            case COUNT_RELEASES ->
                command instanceof Command.Release release
                        ? new Command.Nack(release.groupId(), release.generation(), release.leases(), 0)
                        : command;
            case CUT_EXTENDS ->
                command instanceof Command.Extend extend && extend.visibilityMillis() > 0
                        ? new Command.Extend(
                                extend.groupId(), extend.generation(), extend.leases(), 1, extend.lenient())
                        : command;
            case NO_COMPARE -> command instanceof Command.Append append ? anywhere(machine, append, false) : command;
            case STORE_OVERLAPS -> command instanceof Command.Append append ? anywhere(machine, append, true) : command;
            case IMMORTAL ->
                command instanceof GroupCommand.CreateGroup create
                        ? SabotagedRules.create(create, new GroupChange.Builder().maxDeliveries(0))
                        : command;
            case DEAD_IS_DROPPED ->
                command instanceof DeadLetterCommand.DeadLetter dead ? dropped(machine, dead) : command;
            case APPLY_STALE_PLANS -> command instanceof Command.Grant grant ? anyTime(machine, grant) : command;
            case APPLY_OLD_PLAN_VERSIONS ->
                command instanceof Command.Grant grant ? underThisPlanVersion(machine, grant) : command;
            case FORGET_KEYS -> SabotagedRules.keysForgotten(command);
            case FORGET_WAITING -> SabotagedRules.waitingForgotten(command);
            case FORGET_DELAYS -> SabotagedRules.delaysForgotten(command);
            case FORGET_REPETITIONS -> SabotagedRules.repetitionsForgotten(command);
            case FORGET_COLUMNS -> SabotagedRules.columnsForgotten(command);
            case FORGET_HOLD -> SabotagedRules.holdForgotten(command);
            case TRIM_TOO_MUCH -> SabotagedRules.retentionQuartered(command);
            case FORGET_LOSSES, FORGET_DEADLINES -> {
                try (MachineView view = machine.openView()) {
                    yield sabotage == Sabotage.FORGET_LOSSES
                            ? SabotagedRules.lossesForgotten(view, command)
                            : SabotagedRules.deadlinesForgotten(view, command);
                }
            }
            default -> command;
        };
    }

    private static Command.Ack dropped(Machine machine, DeadLetterCommand.DeadLetter dead) {
        List<LeaseRef> leases = new ArrayList<>();
        try (MachineView view = machine.openView()) {
            view.group(dead.groupId())
                    .ifPresent(group -> dead.messages()
                            .forEach(message ->
                                    view.unsettled(group, message.offset()).ifPresent(row -> leases.add(row.lease()))));
        }
        return new Command.Ack(dead.groupId(), dead.generation(), leases);
    }

    private static Command.Grant underThisPlanVersion(Machine machine, Command.Grant grant) {
        try (MachineView view = machine.openView()) {
            return view.group(grant.groupId())
                    .map(group -> new Command.Grant(
                            grant.groupId(),
                            grant.generation(),
                            group.planVersion(),
                            grant.previousReadPosition(),
                            grant.newReadPosition(),
                            grant.fresh(),
                            grant.retries(),
                            grant.keys(),
                            grant.visibilityMillis(),
                            grant.delays()))
                    .orElse(grant);
        }
    }

    private static Command.Append anywhere(Machine machine, Command.Append append, boolean overlapsOnly) {
        try (MachineView view = machine.openView()) {
            BatchHeader header = BatchCodec.header(append.batch());
            SourceState source = view.source(header.source()).orElseThrow();
            boolean fits = header.previous().equals(source.last());
            return fits || (overlapsOnly && !overlaps(header, source.last()))
                    ? append
                    : new Command.Append(append.streamId(), Batches.asNext(append.batch(), source));
        }
    }

    /** Part of the batch is stored, part is new. */
    static boolean overlaps(BatchHeader header, SourcePosition last) {
        return !header.first().isAfter(last) && header.last().isAfter(last);
    }

    private static Command.Grant anyTime(Machine machine, Command.Grant grant) {
        try (MachineView view = machine.openView()) {
            GroupState group = view.group(grant.groupId()).orElse(null);
            if (group == null || grant.fresh().length == 0 || grant.fresh()[0] < group.readPosition()) {
                return grant;
            }
            return new Command.Grant(
                    grant.groupId(),
                    group.generation(),
                    group.planVersion(),
                    group.readPosition(),
                    grant.newReadPosition(),
                    grant.fresh(),
                    new long[0],
                    grant.keys(),
                    grant.visibilityMillis());
        }
    }
}
