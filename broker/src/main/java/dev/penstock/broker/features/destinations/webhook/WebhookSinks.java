package dev.penstock.broker.features.destinations.webhook;

import dev.penstock.broker.base.httpclient.EndpointClient;
import dev.penstock.broker.base.httpclient.EndpointResponse;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.engine.sinks.SinkCatalog;
import dev.penstock.broker.engine.sinks.SinkSpec;
import dev.penstock.storage.model.Webhook;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Presents the webhooks to the runner as sinks, and keeps their recent attempts. All methods are thread-safe. */
public final class WebhookSinks implements SinkCatalog {

    /** This is the default limit of nginx for a body. */
    static final long MAX_BATCH_BYTES = 1 << 20;

    private final WebhookService service;
    private final EndpointClient client;
    private final WebhookObserver observer;
    private final Clock wallClock;
    private final Map<String, RecentAttempts> attempts = new ConcurrentHashMap<>();

    public WebhookSinks(WebhookService service, EndpointClient client, WebhookObserver observer, Clock wallClock) {
        this.service = service;
        this.client = client;
        this.observer = observer;
        this.wallClock = wallClock;
    }

    @Override
    public List<SinkSpec> active(boolean leads) {
        WebhookService.Current now = leads ? service.current() : WebhookService.Current.NONE;
        attempts.keySet().retainAll(now.names());
        observer.disabled(now.disabled());
        if (leads) {
            observer.existing(now.names());
        }
        return now.active().stream().map(this::spec).toList();
    }

    private SinkSpec spec(Endpoint to) {
        Webhook hook = to.webhook();
        SinkSpec.Limits limits = new SinkSpec.Limits(
                hook.batchSize(),
                MAX_BATCH_BYTES - WebhookBody.DATA_BYTES,
                to::bytesInBatch,
                hook.concurrency(),
                hook.timeoutMillis(),
                false,
                to.routes()::of,
                /* copies= */ 1);
        long failingSince = hook.failingSinceWallMillis();
        return new SinkSpec(to.group(), to.revision(), to.url(), to.ordered(), failingSince, limits, () -> sink(to));
    }

    private WebhookSink sink(Endpoint to) {
        return new WebhookSink(to, client, wallClock, attempt -> {
            attempts.computeIfAbsent(to.group(), name -> new RecentAttempts()).add(attempt);
            observer.answered(to.group(), attempt.status(), attempt.failed(), attempt.millis());
        });
    }

    @Override
    public void onChange(Runnable listener) {
        service.listeners.add(listener);
    }

    @Override
    public CompletableFuture<?> disable(SinkSpec sink, String reason) {
        String shown = reason.endsWith("status 410") ? "the endpoint answered 410 Gone" : reason;
        return service.disable(sink.group(), sink.revision(), shown);
    }

    @Override
    public CompletableFuture<?> recordFailingSince(SinkSpec sink, long wallMillis) {
        return service.failingSince(sink.group(), sink.revision(), wallMillis);
    }

    @Override
    public void showPause(String group, long untilWallMillis) {
        service.pauses.compute(group, (name, before) -> untilWallMillis == 0 ? null : untilWallMillis);
    }

    /** Returns the latest requests since this node has become the leader, newest first. */
    public List<Attempt> attempts(String webhook) {
        return attempts.getOrDefault(webhook, new RecentAttempts()).all();
    }

    /** Sends one signed event that is in no stream. */
    public CompletableFuture<EndpointResponse> test(String webhook) {
        return test(() -> service.endpoint(webhook));
    }

    /** Sends the test event to an endpoint that is not saved. */
    public CompletableFuture<EndpointResponse> test(WebhookChange settings) {
        return test(() -> service.endpoint(settings));
    }

    private CompletableFuture<EndpointResponse> test(Supplier<Endpoint> endpoint) {
        try {
            return sink(endpoint.get()).test();
        } catch (Refused refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }
}
