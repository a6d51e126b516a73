package dev.penstock.broker.webhooks;

import dev.penstock.broker.ports.LeaderView;
import dev.penstock.broker.ports.Refused;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leader task that delivers the messages of all webhooks. One thread decides for all of them and never waits. A change of
 * leader loses nothing: leases and acknowledgements are replicated.
 */
public final class WebhookTask implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookTask.class);

    /** Notices groups that were paused or deleted by other means than the service, and stale messages. */
    private static final long LOOK_MILLIS = 1_000;

    /** Also time for a grant that was on its way to be released. */
    private static final long IDLE_MILLIS = 50;

    private final DeliveryParts parts;
    private final LeaderView leader;
    private final PushMemory memory;
    private final ConnectionLimit connections;
    private final Map<String, RecentAttempts> attempts = new ConcurrentHashMap<>();
    /** By group. Loop only. */
    private final Map<String, WebhookDelivery> deliveries = new HashMap<>();

    /** Loop only. */
    private boolean draining;

    /** The thread of a task. After its shutdown it drops what responses still bring. */
    public static ScheduledExecutorService newLoop() {
        ScheduledThreadPoolExecutor loop = new ScheduledThreadPoolExecutor(
                1,
                task -> {
                    Thread thread = new Thread(task, "penstock-webhooks");
                    thread.setDaemon(true);
                    return thread;
                },
                new ThreadPoolExecutor.DiscardPolicy());
        loop.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return loop;
    }

    public WebhookTask(DeliveryParts parts, LeaderView leader) {
        this.parts = parts;
        this.leader = leader;
        this.memory = new PushMemory(parts.memory());
        this.connections = new ConnectionLimit(parts.maxConnections());
    }

    public void start() {
        leader.onChange(this::changed);
        parts.service().onChange(this::changed);
        parts.groups().retries().onRetry(group -> parts.execute(group, () -> endPause(group)));
        ScheduledFuture<?> unused =
                parts.loop().scheduleWithFixedDelay(this::follow, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Before a handover: sends nothing more until {@link #resume}, and releases the messages that are not sent yet. Completes when
     * the requests on their way have ended and are acknowledged, so that the next leader does not send them again.
     */
    public CompletableFuture<Void> drain() {
        CompletableFuture<Void> idle = new CompletableFuture<>();
        parts.loop().execute(() -> {
            draining = true;
            completeIfIdle(idle);
        });
        return idle;
    }

    private void completeIfIdle(CompletableFuture<Void> idle) {
        if (deliveries.isEmpty() || !draining) {
            idle.complete(null);
        } else {
            follow();
            ScheduledFuture<?> unused =
                    parts.loop().schedule(() -> completeIfIdle(idle), IDLE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    public void resume() {
        parts.loop().execute(() -> {
            draining = false;
            follow();
        });
    }

    /** Requests since this node leads, newest first. */
    public List<Attempt> attempts(String webhook) {
        RecentAttempts recent = attempts.get(webhook);
        return recent == null ? List.of() : recent.all();
    }

    /** Sends one signed event that is in no stream. */
    public CompletableFuture<EndpointResponse> test(String webhook) {
        return test(() -> parts.service().endpoint(webhook));
    }

    /** Sends the test event to an endpoint that is not saved. */
    public CompletableFuture<EndpointResponse> test(WebhookChange settings) {
        return test(() -> parts.service().endpoint(settings));
    }

    private CompletableFuture<EndpointResponse> test(Supplier<Endpoint> target) {
        try {
            long wallMillis = parts.wallClock().millis();
            Endpoint endpoint = target.get();
            return parts.client()
                    .send(EndpointRequests.of(endpoint, List.of(EndpointRequests.test(wallMillis)), wallMillis));
        } catch (Refused refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    private void endPause(String group) {
        WebhookDelivery delivery = deliveries.get(group);
        if (delivery != null) {
            delivery.endPause();
        }
        follow();
    }

    private void changed() {
        if (!parts.loop().isShutdown()) {
            parts.loop().execute(this::follow);
        }
    }

    private void follow() {
        try {
            boolean leads = leader.leadership().leads();
            WebhookService.Current now = leads ? parts.service().current() : WebhookService.Current.NONE;
            memory.shareAmong(now.active().size());
            connections.shareAmong(now.active().stream()
                    .map(endpoint -> endpoint.webhook().concurrency())
                    .toList());
            Set<String> active = new HashSet<>();
            for (Endpoint endpoint : draining ? List.<Endpoint>of() : now.active()) {
                active.add(endpoint.group());
                DeliveryParts.run(endpoint.group(), () -> follow(endpoint));
            }
            deliveries.entrySet().removeIf(entry -> {
                if (active.contains(entry.getKey())) {
                    return false;
                }
                entry.getValue().close();
                // Else one that is resumed at once would have more requests than it may.
                return entry.getValue().isIdle();
            });
            attempts.keySet().retainAll(now.names());
            parts.observer().disabled(now.disabled());
            if (leads) {
                parts.observer().existing(now.names());
            }
        } catch (Refused replaced) {
            LOG.debug("No state to read the webhooks from: it is being replaced", replaced);
        } catch (RuntimeException | VirtualMachineError e) {
            LOG.error("Looking for webhooks failed; it is tried again in {} ms", LOOK_MILLIS, e);
        }
    }

    private void follow(Endpoint endpoint) {
        String name = endpoint.group();
        WebhookDelivery delivery = deliveries.computeIfAbsent(
                name, group -> new WebhookDelivery(parts, memory, connections, endpoint, this::add));
        if (delivery.isOpenFor(endpoint)) {
            delivery.step();
        } else {
            delivery.open(endpoint);
        }
    }

    /** A delivery may outlive its webhook, and go on for another of the same name. */
    private void add(String webhook, Attempt attempt) {
        attempts.computeIfAbsent(webhook, name -> new RecentAttempts()).add(attempt);
    }

    @Override
    public void close() {
        parts.loop().execute(() -> deliveries.values().forEach(WebhookDelivery::close));
        parts.loop().shutdown();
        try {
            if (!parts.loop().awaitTermination(2, TimeUnit.SECONDS)) {
                LOG.warn("Deliveries to webhooks did not end within 2 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
