package dev.penstock.broker.engine.tasks;

import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.deadletters.DeadLetterTask;
import dev.penstock.broker.features.deadletters.MoveTaskRunner;
import dev.penstock.broker.features.deadletters.ReplayedLetterTask;
import dev.penstock.storage.machine.MachineView;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Does what the leader's tasks do to dead letters, when a test wants it. Stateless. */
public final class LeaderSteps {

    private LeaderSteps() {}

    /** Makes dead letters of all messages whose deliveries are exhausted. */
    public static void makeDeadLetters(LocalLog log) {
        ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
        try (DeadLetterTask task = new DeadLetterTask(
                log, log, scheduler, new LargeEventTurn(), log.leadership().term(), System::nanoTime)) {
            CompletableFuture.runAsync(task::tick, scheduler).join();
            await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5)).until(() -> {
                try (MachineView view = log.openView()) {
                    return view.deadLetters().exhausted(1).isEmpty();
                }
            });
        } finally {
            scheduler.shutdownNow();
        }
    }

    /** One step of the tasks that move dead letters. */
    public static void moveDeadLetters(LocalLog log) {
        try (MachineView view = log.openView()) {
            log.submit(new MoveTaskRunner().due(view, log.logTimeMillis())).join();
        }
    }

    /** One round of the task that deletes replayed dead letters. */
    public static void dropReplayed(LocalLog log) {
        try (MachineView view = log.openView()) {
            new ReplayedLetterTask(new LargeEventTurn(), () -> 0)
                    .due(view, 0)
                    .forEach(drop -> log.submit(List.of(drop)).join());
        }
    }
}
