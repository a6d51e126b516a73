package dev.penstock.broker.features.destinations.webhook;

import dev.penstock.base.httpclient.EndpointClient;
import dev.penstock.broker.engine.sinks.SinkTask;
import dev.penstock.broker.engine.sinks.SteppedSinks;
import dev.penstock.broker.features.destinations.ServedSinks;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.sinks.types.spi.TestPorts;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.util.Map;
import java.util.function.DoubleSupplier;

/** Webhooks over a log of their own, in virtual time and without a thread. Their task is not started yet. */
final class SteppedWebhooks extends SteppedSinks {

    final ServedSinks served;
    final SinkService service;
    final StoredSinks sinks;
    final SinkTask task;

    SteppedWebhooks(EndpointClient client, DoubleSupplier random) {
        this(client, random, 2_000);
    }

    SteppedWebhooks(EndpointClient client, DoubleSupplier random, int maxConnections) {
        served = new ServedSinks(groups.service(), TestPorts.of(client, wallClock, log), ServedSinks.MASTER_KEY);
        service = served.service;
        sinks = served.stored;
        task = newTask(sinks, random, maxConnections, SinkTask::newThread);
    }

    /** Creates webhook {@code hook}, with a timeout of a second. */
    void create(GroupConfig config, int batchSize, int concurrency) {
        create("hook", config, change("https://example.com/", 1_000, batchSize, concurrency));
    }

    void create(String name, GroupConfig config, Map<String, ?> settings) {
        served.createWebhook(name, "main", new StartPosition.Earliest(), config, settings)
                .join();
    }

    static Map<String, ?> change(String url, long timeoutMillis, int batchSize, int concurrency) {
        return Map.of("url", url, "timeout", timeoutMillis + "ms", "batch_size", batchSize, "concurrency", concurrency);
    }
}
