package dev.penstock.broker.features.groups;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Moves the read positions of groups. Thread-safe, never blocks; futures complete exceptionally with {@link Refused} only. */
public final class GroupSeeks {

    /**
     * Offsets are as clients know them.
     *
     * @param moved number of events between the two offsets, negative for a seek backwards
     * @param events number of events from {@code to} on, before the filter
     */
    public record SeekResult(long logIndex, long from, long to, long moved, long events, List<String> warnings) {}

    private final GroupCommandExecutor commands;
    private final AppliedState state;
    private final Positions positions;

    GroupSeeks(GroupCommandExecutor commands, AppliedState state, Positions positions) {
        this.commands = commands;
        this.state = state;
        this.positions = positions;
    }

    CompletableFuture<SeekResult> seek(String group, StartPosition to, boolean dryRun) {
        if (!dryRun) {
            return commands.onGroup(
                    group,
                    found -> new GroupCommand.SeekGroup(found.id(), found.generation(), resolved(found, to)),
                    (found, index, reply) -> {
                        Reply.SeekDone done = CommandExecutor.expect(Reply.SeekDone.class, reply);
                        try (MachineView view = state.openView()) {
                            return result(view, index, found, to, done.from(), done.to());
                        }
                    });
        }
        return commands.withGroup(group, (view, found) -> {
            StreamState stream = view.stream(found.streamId()).orElseThrow();
            long target = positions.inside(view, stream, to);
            return CompletableFuture.completedFuture(
                    result(view, view.appliedIndex(), found, to, found.readPosition(), target));
        });
    }

    private SeekResult result(MachineView view, long index, GroupState group, StartPosition asked, long from, long to) {
        StreamState stream = view.stream(group.streamId()).orElseThrow();
        return new SeekResult(
                index,
                stream.shown(from),
                stream.shown(to),
                to - from,
                stream.end() - to,
                positions.warnings(view, stream, asked, to, stream.end()));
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

    private StartPosition resolved(GroupState group, StartPosition position) {
        try (MachineView view = state.openView()) {
            StreamState stream = view.stream(group.streamId()).orElseThrow();
            return positions.resolved(view, stream, position);
        }
    }
}
