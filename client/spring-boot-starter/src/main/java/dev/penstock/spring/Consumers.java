package dev.penstock.spring;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.ConsumerState;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * Runs a consumer for each listener, on a thread that keeps the application alive. It has the last phase, so it starts after all that a
 * handler may use, and stops before it. Thread-safe.
 */
final class Consumers implements SmartLifecycle {

    private static final Log LOG = LogFactory.getLog(Consumers.class);

    /** What follows when a consumer of a running application has ended for a lasting fault. */
    interface Exit {
        void after(String group);
    }

    private final Supplier<PenstockClient> client;
    private final ApplicationEventPublisher events;
    private final Exit exit;
    private final Map<String, GroupConsumer> byGroup = new ConcurrentSkipListMap<>();

    /** Guarded by this, as is {@link #isOpen}. */
    private final List<Runnable> starts = new ArrayList<>();

    /** Whether a listener that is added begins at once. */
    private boolean isOpen;

    private volatile boolean isRunning;

    Consumers(Supplier<PenstockClient> client, ApplicationEventPublisher events, Exit exit) {
        this.client = client;
        this.events = events;
        this.exit = exit;
    }

    void add(Listener listener) {
        // Spring may take its own lock to create the client, so this one must not be held.
        PenstockClient found = client.get();
        synchronized (this) {
            starts.add(() -> run(found, listener));
            if (isOpen) {
                run(found, listener);
            }
        }
    }

    /** Throws if a consumer ends at its first request. A cluster that is away does not keep the application from starting. */
    @Override
    public void start() {
        synchronized (this) {
            isOpen = true;
            starts.forEach(Runnable::run);
        }
        try {
            byGroup.forEach(this::awaitStart);
            isRunning = true;
            // One that has ended during the wait for another has caused no exit.
            byGroup.forEach(this::awaitStart);
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    private void run(PenstockClient found, Listener listener) {
        ConsumeOptions options = listener.options();
        Consumer<GroupInfo> check = group -> {
            listener.check(group);
            options.onGroup().accept(group);
            LOG.info(listener.name() + " consumes the group '" + listener.group() + "' with a concurrency of "
                    + options.concurrency());
            List<String> missing = listener.actions().missingIn(group);
            if (!missing.isEmpty()) {
                LOG.warn(
                        listener.name() + " gets no " + missing + " until the filter of its group names these actions");
            }
        };
        GroupConsumer consumer = found.consumer(listener.group(), listener.handler(), options.onGroup(check));
        byGroup.put(listener.group(), consumer);
        Thread.ofPlatform()
                .name("penstock-" + listener.group())
                .daemon(false)
                .uncaughtExceptionHandler((_, cause) -> ended(listener.group(), cause))
                .start(consumer);
    }

    private void ended(String group, Throwable cause) {
        // The client has logged all that there is to say of a refused request.
        if (!(cause instanceof PenstockException)) {
            LOG.error("the consumer of the group '" + group + "' has ended", cause);
        }
        try {
            AvailabilityChangeEvent.publish(events, cause, LivenessState.BROKEN);
        } finally {
            if (isRunning) {
                exit.after(group);
            }
        }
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
        synchronized (this) {
            isOpen = false;
        }
        isRunning = false;
        byGroup.values().forEach(GroupConsumer::stop);
        byGroup.values().forEach(GroupConsumer::close);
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
