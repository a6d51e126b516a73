package dev.penstock.spring;

import dev.penstock.client.ConsumerState;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * Runs a consumer for each listener, on a thread that keeps the application alive. It has the last phase, so it starts after all that a
 * handler may use, and stops before it. Thread-safe.
 */
final class Consumers implements SmartLifecycle {

    private final PenstockClient client;
    private final Listeners listeners;
    private final ApplicationEventPublisher events;
    private final boolean isEnabled;
    private volatile Map<String, GroupConsumer> byGroup = Map.of();
    private volatile boolean isRunning;

    Consumers(PenstockClient client, Listeners listeners, ApplicationEventPublisher events, boolean isEnabled) {
        this.client = client;
        this.listeners = listeners;
        this.events = events;
        this.isEnabled = isEnabled;
    }

    /** Throws if a consumer ends at its first request. A cluster that is away does not keep the application from starting. */
    @Override
    public void start() {
        Map<String, GroupConsumer> started = new TreeMap<>();
        if (isEnabled) {
            listeners.byGroup().forEach((group, listener) -> started.put(group, run(listener)));
        }
        byGroup = started;
        try {
            started.forEach(this::awaitStart);
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
        isRunning = true;
    }

    private GroupConsumer run(Listener listener) {
        GroupConsumer consumer = client.consumer(listener.group(), listener.handler(), listener.options());
        Thread thread = new Thread(consumer, "penstock-" + listener.group());
        thread.setDaemon(false);
        thread.setUncaughtExceptionHandler(this::ended);
        thread.start();
        return consumer;
    }

    private void ended(Thread thread, Throwable cause) {
        // The client has logged all that there is to say of a refused request.
        if (!(cause instanceof PenstockException)) {
            thread.getThreadGroup().uncaughtException(thread, cause);
        }
        AvailabilityChangeEvent.publish(events, cause, LivenessState.BROKEN);
    }

    private void awaitStart(String group, GroupConsumer consumer) {
        try {
            ConsumerState state = consumer.awaitStart();
            if (state.phase() == ConsumerState.Phase.ENDED) {
                Throwable cause = state.cause().orElseThrow();
                throw new IllegalStateException(
                        "@PenstockListener cannot consume the group '" + group + "': " + cause.getMessage(), cause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the consumer of '" + group + "' started", e);
        }
    }

    /** Stops all before it waits for one, so that their times to finish do not add up. */
    @Override
    public void stop() {
        byGroup.values().forEach(GroupConsumer::stop);
        byGroup.values().forEach(GroupConsumer::close);
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    /** @param details the phase of each group's consumer, its beginning, and its cause */
    record Report(boolean isUp, Map<String, Map<String, String>> details) {}

    Report report() {
        boolean isUp = true;
        Map<String, Map<String, String>> details = new TreeMap<>();
        for (Map.Entry<String, GroupConsumer> consumer : byGroup.entrySet()) {
            ConsumerState state = consumer.getValue().state();
            Map<String, String> detail = new LinkedHashMap<>();
            detail.put("phase", state.phase().name());
            detail.put("since", state.since().toString());
            // The text of any other exception may have the values of a row.
            state.cause()
                    .map(cause -> cause instanceof PenstockException
                            ? cause.getMessage()
                            : cause.getClass().getName())
                    .ifPresent(cause -> detail.put("cause", cause));
            details.put(consumer.getKey(), detail);
            isUp &= state.phase() == ConsumerState.Phase.RUNNING;
        }
        return new Report(isUp, details);
    }
}
