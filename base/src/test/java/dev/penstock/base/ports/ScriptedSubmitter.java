package dev.penstock.base.ports;

import dev.penstock.storage.command.Command;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Refuses or fails submissions while the test demands it. Thread-safe. */
public final class ScriptedSubmitter implements CommandSubmitter {

    private final CommandSubmitter log;
    private final AtomicInteger calls = new AtomicInteger();
    private volatile Supplier<CompletableFuture<SubmitResult>> script =
            () -> CompletableFuture.failedFuture(new SubmitFailed(SubmitFailed.Reason.UNKNOWN, "no script"));
    private volatile boolean scripted;

    public ScriptedSubmitter(CommandSubmitter log) {
        this.log = log;
    }

    /** From now on every call is refused. */
    public void refuse(SubmitFailed.Reason reason) {
        script = () -> CompletableFuture.failedFuture(new SubmitFailed(reason, "refused by the test"));
        scripted = true;
    }

    /** From now on every call throws. */
    public void breakDown() {
        script = () -> {
            throw new IllegalStateException("broken by the test");
        };
        scripted = true;
    }

    /** From now on every call waits for this result. */
    public void hold(CompletableFuture<SubmitResult> result) {
        script = () -> result;
        scripted = true;
    }

    public void repair() {
        scripted = false;
    }

    /** Submissions so far, of any kind. */
    public int calls() {
        return calls.get();
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> commands) {
        return submit(commands, ANY_TERM);
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> commands, long plannedTerm) {
        calls.incrementAndGet();
        return scripted ? script.get() : log.submit(commands, plannedTerm);
    }

    @Override
    public CompletableFuture<SubmitResult> append(List<Command> commands, long plannedTerm) {
        calls.incrementAndGet();
        return scripted ? script.get() : log.append(commands, plannedTerm);
    }
}
