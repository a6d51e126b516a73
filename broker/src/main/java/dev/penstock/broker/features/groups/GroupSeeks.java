package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Moves the read positions of groups. Thread-safe, never blocks; futures complete exceptionally with {@link Refused} only. */
public final class GroupSeeks {

    /**
     * Offsets are as clients know them.
     *
     * @param moved number of events between the two offsets, negative for a seek backwards
     * @param events number of events from {@code to} on, before the filter
     * @param until the end of the group after the seek
     */
    public record SeekResult(
            long logIndex, long from, long to, long moved, long events, OptionalLong until, List<String> warnings) {}

    private final GroupCommandExecutor commands;
    private final AppliedState state;
    private final Positions positions;

    GroupSeeks(GroupCommandExecutor commands, AppliedState state, Positions positions) {
        this.commands = commands;
        this.state = state;
        this.positions = positions;
    }

    /** @param end the change of the group's {@link GroupEnd}, which may be none */
    CompletableFuture<SeekResult> seek(String group, StartPosition to, TaggedFields end, boolean dryRun) {
        if (dryRun) {
            return commands.withGroup(group, (view, found) -> {
                StreamState stream = view.stream(found.streamId()).orElseThrow();
                long target = checked(view, found, to, end).resolve(stream.earliest(), stream.end());
                return CompletableFuture.completedFuture(result(
                        view,
                        view.appliedIndex(),
                        UnfinishedWork.of(view, found),
                        to,
                        end,
                        new Reply.SeekDone(0, found.readPosition(), target)));
            });
        }
        AtomicReference<UnfinishedWork> before = new AtomicReference<>();
        return commands.onGroup(group, found -> command(found, to, end, before), (_, index, reply) -> {
            Reply.SeekDone done = CommandExecutor.expect(Reply.SeekDone.class, reply);
            try (MachineView view = state.openView()) {
                return result(view, index, Objects.requireNonNull(before.get()), to, end, done);
            }
        });
    }

    /** It is the released command unless the end changes. It notes what the seek will drop. */
    private Command command(
            GroupState group, StartPosition to, TaggedFields end, AtomicReference<UnfinishedWork> before) {
        try (MachineView view = state.openView()) {
            before.set(UnfinishedWork.of(view, view.group(group.id()).orElse(group)));
            GroupCommand.SeekGroup seek =
                    new GroupCommand.SeekGroup(group.id(), group.generation(), checked(view, group, to, end));
            return end.differingFrom(group.config().settings()).isEmpty()
                    ? seek
                    : new GroupCommand.SeekWithSettings(seek, end);
        }
    }

    /** Returns the resolved position. The latest one may lie beyond the group's end, because that is how a queue is purged. */
    private StartPosition checked(MachineView view, GroupState group, StartPosition to, TaggedFields end) {
        ConsumerKind.of(view, group).require(Ability.SEEK, group.name());
        StreamState stream = view.stream(group.streamId()).orElseThrow();
        StartPosition resolved = positions.resolved(view, stream, to);
        if (!end.isEmpty() || !(to instanceof StartPosition.Latest)) {
            GroupEnd.of(changed(group, end))
                    .ifPresent(last -> last.requireFrom(stream, resolved.resolve(stream.earliest(), stream.end())));
        }
        return resolved;
    }

    private static GroupConfig changed(GroupState group, TaggedFields end) {
        return group.config().withSettings(group.config().settings().changedBy(end));
    }

    private SeekResult result(
            MachineView view,
            long index,
            UnfinishedWork before,
            StartPosition asked,
            TaggedFields end,
            Reply.SeekDone done) {
        GroupState group = before.group();
        StreamState stream = view.stream(group.streamId()).orElseThrow();
        long until = changed(group, end).endOffset();
        // The read position passes the events after the group's end, which it has not got.
        long from = Math.min(done.from(), group.config().endOffset());
        return new SeekResult(
                index,
                stream.shown(from),
                stream.shown(done.to()),
                done.to() - from,
                Math.max(0, Math.min(until, stream.end()) - done.to()),
                until == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(stream.shown(until)),
                Stream.concat(
                                positions.warnings(view, stream, asked, done.to(), until).stream(),
                                before.warning(view, done.to(), until).stream())
                        .toList());
    }

    /**
     * Moves the read position for the one who did so last: refused with {@link ErrorCode#GROUP_CHANGED} if another seek
     * came after it. Completes with the new generation.
     */
    CompletableFuture<Long> seekInGeneration(String group, long generation, long offset) {
        return commands.withGroup(
                group,
                (view, found) -> commands.execute(
                        new GroupCommand.SeekGroup(
                                found.id(),
                                generation,
                                new StartPosition.AtOffset(
                                        view.numbering(found.streamId()).stored(offset))),
                        (index, reply) -> {
                            CommandExecutor.expect(Reply.SeekDone.class, reply);
                            return index;
                        }));
    }
}
