package dev.penstock.broker.features.destinations.webhook;

import dev.penstock.base.httpclient.EndpointClient;
import dev.penstock.base.httpclient.EndpointRequest;
import dev.penstock.base.httpclient.EndpointResponse;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.sinks.SinkParts;
import dev.penstock.broker.engine.sinks.SinkTask;
import dev.penstock.broker.features.destinations.ServedSinks;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.sinks.types.spi.TestPorts;
import dev.penstock.storage.model.Failure;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** Webhooks over a log of their own, with stream {@code main}. No request leaves the process: each is kept and answered. */
public final class ServedWebhooks implements AutoCloseable, EndpointClient {

    public final LocalLog log = new LocalLog();
    public final Events events = Events.open(log);
    public final Queue<EndpointRequest> requests = new ConcurrentLinkedQueue<>();

    /** Status of the responses. */
    public volatile int status = 200;

    /** Header fields of the responses. */
    public volatile Map<String, String> headers = Map.of();

    public final GroupService groups = ServedGroups.over(log, 1_000);
    public final ServedSinks served = withKey(ServedSinks.MASTER_KEY);
    public final SinkService service = served.service;
    public final StoredSinks sinks = served.stored;
    private final SinkTask task;

    public ServedWebhooks() {
        this(TimeUnit.DAYS.toMillis(5));
    }

    /** @param disableAfterMillis how long an endpoint may fail */
    ServedWebhooks(long disableAfterMillis) {

        SinkParts parts = new SinkParts(
                groups.delivery(),
                log,
                disableAfterMillis,
                Clock.systemUTC(),
                () -> 0.5,
                SinkTask.newThread("penstock-sinks"),
                SinkTask::newThread);
        task = new SinkTask(parts, log, sinks, new ResponseMemory(Long.MAX_VALUE, () -> {}), 2_000);
        task.start();
    }

    /** Returns the sinks of a node with this master key. */
    ServedSinks withKey(String masterKey) {
        return new ServedSinks(groups, TestPorts.of(this, Clock.systemUTC(), log), masterKey);
    }

    @Override
    public CompletableFuture<EndpointResponse> send(EndpointRequest request) {
        requests.add(request);
        return CompletableFuture.completedFuture(new EndpointResponse(
                status, Failure.NONE, OptionalLong.empty(), headers, "answer".getBytes(StandardCharsets.UTF_8), 3));
    }

    @Override
    public void close() {
        task.close();
        groups.close();
    }
}
