package dev.penstock.broker.features.groups.testing;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.storage.command.DocumentCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.Timer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Takes timers and documents through a reset, although their tables may be dropped before it and created after it. Blocks. */
final class Builders {

    /** A broken builder tries again each second. */
    private static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final AppliedState state;
    private final CommandExecutor commands;

    /** The start of each timer that {@link #putBack} has given an earlier one, by its name. */
    private final Map<String, Long> realStarts = new ConcurrentHashMap<>();

    Builders(AppliedState state, CommandExecutor commands) {
        this.state = state;
        this.commands = commands;
    }

    /** Stores the timers anew, so that they have no fired rows, and also broken documents, so that they try again at once. */
    void restart(Deadline deadline) {
        for (DocumentStatus one : all()) {
            if (one.isTimer() || isBroken(one)) {
                Long start = realStarts.remove(one.name());
                DocumentDefinition stored = one.stored().definition();
                commands.executeAfter(
                                List.of(removal(one)),
                                new DocumentCommand.PutDocuments(
                                        one.stored().streamId(), start == null ? stored : since(stored, start), false),
                                (index, reply) -> CommandExecutor.expect(Reply.Done.class, reply))
                        .join();
            }
        }
        deadline.await(
                () -> all().stream().allMatch(one -> !one.isStarting() || isBroken(one)), "a timer has not started");
    }

    /** Removes the broken ones, for which no group could be awaited, and returns them. */
    List<DocumentStatus> removeBroken() {
        List<DocumentStatus> broken = all().stream().filter(Builders::isBroken).toList();
        broken.forEach(one -> execute(removal(one)));
        return broken;
    }

    /**
     * A timer leaves out the rows that were due before its start, if it finds them when it first reads its table. All rows of a table that
     * does not exist yet will be those of the test, so this moves the start back as far as {@code max_overdue} allows.
     */
    void putBack(DocumentStatus one) {
        DocumentDefinition definition = one.stored().definition();
        if (one.isTimer()) {
            Timer timer = definition.root().timer().orElseThrow();
            long limitMillis = timer.control().maxOverdueMillis();
            realStarts.put(one.name(), timer.sinceMicros());
            definition = since(definition, limitMillis == 0 ? 0 : (System.currentTimeMillis() - limitMillis) * 1_000);
        }
        execute(new DocumentCommand.PutDocuments(one.stored().streamId(), definition, false));
    }

    /** Gives those that have seen their table dropped the time to find the new one. */
    void awaitRecovery(List<String> names, Deadline deadline) {
        long endNanos = System.nanoTime() + RECOVERY_NANOS;
        deadline.await(
                () -> System.nanoTime() - endNanos > 0
                        || all().stream().noneMatch(one -> names.contains(one.name()) && isBroken(one)),
                "a timer or documents are broken");
    }

    private static DocumentDefinition since(DocumentDefinition definition, long micros) {
        DocumentTree root = definition.root();
        return new DocumentDefinition(
                definition.name(),
                root.timed(root.where(), root.timer().orElseThrow().withSince(micros)),
                definition.rate(),
                definition.request());
    }

    private static boolean isBroken(DocumentStatus one) {
        return one.progress().isBroken();
    }

    private static DocumentCommand.RemoveDocuments removal(DocumentStatus one) {
        return new DocumentCommand.RemoveDocuments(one.stored().streamId(), one.name());
    }

    private void execute(DocumentCommand command) {
        commands.executeAfter(List.of(), command, (index, reply) -> CommandExecutor.expect(Reply.Done.class, reply))
                .join();
    }

    private List<DocumentStatus> all() {
        try (MachineView view = state.openView()) {
            return DocumentStatus.all(view, System.currentTimeMillis());
        }
    }
}
