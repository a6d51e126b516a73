package dev.penstock.broker.webhooks;

import dev.penstock.broker.events.ResponseMemory;
import dev.penstock.broker.groups.GroupService;
import dev.penstock.broker.ports.AppliedState;
import java.time.Clock;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What deliveries to endpoints are made with.
 *
 * @param memory the budget for responses, of which the events that wait for their endpoints get a part
 * @param maxConnections requests in flight of all webhooks together
 * @param random from 0 to 1
 * @param loop single thread, which decides for all webhooks and never waits
 */
public record DeliveryParts(
        GroupService groups,
        WebhookService service,
        AppliedState state,
        EndpointClient client,
        ResponseMemory memory,
        int maxConnections,
        WebhookObserver observer,
        Clock wallClock,
        DoubleSupplier random,
        ScheduledExecutorService loop) {

    private static final Logger LOG = LoggerFactory.getLogger(DeliveryParts.class);

    /** Returns the time by the clock that measures the age of leases. */
    long nowMillis() {
        return groups.clock().getAsLong() / 1_000_000;
    }

    /** Runs a task of a webhook on the loop. */
    void execute(String webhook, Runnable task) {
        loop.execute(() -> run(webhook, task));
    }

    void schedule(String webhook, Runnable task, long delayMillis) {
        ScheduledFuture<?> unused = loop.schedule(() -> run(webhook, task), delayMillis, TimeUnit.MILLISECONDS);
    }

    /** The loop would drop an exception unseen. The webhook goes on with its next task. */
    static void run(String webhook, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | VirtualMachineError e) {
            LOG.error("A task of webhook {} failed; the webhook goes on", webhook, e);
        }
    }
}
