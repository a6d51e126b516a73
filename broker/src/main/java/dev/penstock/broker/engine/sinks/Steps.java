package dev.penstock.broker.engine.sinks;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Runs the steps of one runner on the loop, and carries out the effects that both kinds of runners have. */
final class Steps {

    private final SinkParts parts;
    private final SinkCatalog catalog;
    private final String group;
    private final Runnable step;

    private Future<?> healthChange = CompletableFuture.completedFuture(null);
    private long nextStepMillis = Long.MAX_VALUE;

    Steps(SinkParts parts, SinkCatalog catalog, String group, Runnable step) {
        this.parts = parts;
        this.catalog = catalog;
        this.group = group;
        this.step = step;
    }

    /** Passes an event to the loop, from any thread. */
    void tell(Runnable event) {
        parts.execute(group, () -> {
            event.run();
            step.run();
        });
    }

    void perform(Effect effect) {
        if (effect instanceof Effect.ShowPause pause) {
            catalog.showPause(group, pause.untilWallMillis());
        } else if (effect instanceof Effect.RecordFailingSince failing && healthChange.isDone()) {
            healthChange = catalog.recordFailingSince(failing.spec(), failing.wallMillis());
        } else if (effect instanceof Effect.Disable disable && healthChange.isDone()) {
            healthChange = catalog.disable(disable.spec(), disable.reason());
        } else if (effect instanceof Effect.StepAt at && at.millis() < nextStepMillis) {
            nextStepMillis = at.millis();
            parts.schedule(
                    group, () -> wake(at.millis()), at.millis() - parts.now().millis());
        }
    }

    /** A timer that an earlier one has replaced does nothing, or else each would go on setting timers of its own. */
    private void wake(long millis) {
        if (millis == nextStepMillis) {
            tell(() -> nextStepMillis = Long.MAX_VALUE);
        }
    }
}
