package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.storage.command.Command;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The log as sources see it while grants may share the entries of their batches. Thread-safe; it never blocks. */
record GrantSharingSubmitter(CommandSubmitter log, ReceiveService receives) implements CommandSubmitter {

    /** All commands that keep their order in a stream pass through the engine's thread, so none overtakes another. */
    @Override
    public CompletableFuture<SubmitResult> append(List<Command> commands, long plannedTerm) {
        return commands.get(0) instanceof Command.InStreamOrder first
                ? receives.append(first.streamId(), commands, plannedTerm)
                : log.append(commands, plannedTerm);
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> commands) {
        return log.submit(commands);
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> commands, long plannedTerm) {
        return log.submit(commands, plannedTerm);
    }

    @Override
    public boolean areLeasesLate() {
        return log.areLeasesLate();
    }

    @Override
    public Optional<String> diskShortage() {
        return log.diskShortage();
    }

    @Override
    public boolean expectsGroups(int streamId) {
        return receives.expectsGroups(streamId);
    }
}
