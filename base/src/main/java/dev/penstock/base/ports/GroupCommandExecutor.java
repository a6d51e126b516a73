package dev.penstock.base.ports;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Submits commands that concern one group to Raft, as {@link CommandExecutor} does. Thread-safe, never blocks; futures
 * complete exceptionally with {@link Refused} only.
 */
public final class GroupCommandExecutor {

    /** Each repetition follows a seek or a change that was committed meanwhile. */
    private static final int MAX_REPEATS = 3;

    private final CommandExecutor commands;
    private final LeaderView leader;
    private final AppliedState state;

    public GroupCommandExecutor(CommandSubmitter submitter, LeaderView leader, AppliedState state) {
        this.commands = new CommandExecutor(submitter, leader);
        this.leader = leader;
        this.state = state;
    }

    public interface OnReply<T> {
        T of(GroupState group, long index, Reply reply);
    }

    /** Uses the group as this node has applied it, which may have lost the leadership meanwhile. */
    public <T> CompletableFuture<T> withGroup(
            String name, BiFunction<MachineView, GroupState, CompletableFuture<T>> use) {
        if (!leader.leadership().leads()) {
            return CompletableFuture.failedFuture(Refused.notLeading());
        }
        try (MachineView view = state.openView()) {
            return use.apply(view, named(view, name));
        } catch (Refused refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    /** The group, or a refusal with the applied index. */
    public static GroupState named(MachineView view, String name) {
        return view.group(name).orElseThrow(() -> unknownGroup(view, name));
    }

    public static Refused unknownGroup(MachineView view, String name) {
        return new Refused(ErrorCode.UNKNOWN_GROUP, "expected a known group, but there is no '" + name + "'")
                .about(name, Optional.empty())
                .withLogIndex(view.appliedIndex());
    }

    /**
     * Submits a command for the group of that name. A command that is refused because of a seek or a change meanwhile
     * is made again from the new state.
     */
    public <T> CompletableFuture<T> onGroup(String name, Function<GroupState, Command> command, OnReply<T> result) {
        return onGroup(name, command, result, MAX_REPEATS);
    }

    private <T> CompletableFuture<T> onGroup(
            String name, Function<GroupState, Command> command, OnReply<T> result, int repeats) {
        return this.<GroupState>withGroup(name, (view, group) -> CompletableFuture.completedFuture(group))
                .thenCompose(group -> execute(command.apply(group), (index, reply) -> result.of(group, index, reply)))
                .exceptionallyCompose(failure -> {
                    Refused refused = CommandExecutor.refusalOf(failure);
                    return refused.code() == ErrorCode.GROUP_CHANGED && repeats > 0
                            ? onGroup(name, command, result, repeats - 1)
                            : CompletableFuture.failedFuture(refused);
                });
    }

    /** Submits the commands in one entry, and completes with its Raft index whatever their replies are. */
    public CompletableFuture<Long> executeAll(List<Command> all) {
        return commands.executeAfter(all.subList(0, all.size() - 1), all.getLast(), (index, _) -> index);
    }

    public <T> CompletableFuture<T> execute(Command command, BiFunction<Long, Reply, T> result) {
        return commands.execute(command, result);
    }
}
