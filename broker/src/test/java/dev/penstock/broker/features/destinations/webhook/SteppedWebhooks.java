package dev.penstock.broker.features.destinations.webhook;

import dev.penstock.broker.base.httpclient.EndpointClient;
import dev.penstock.broker.base.secrets.MasterKey;
import dev.penstock.broker.engine.sinks.SinkTask;
import dev.penstock.broker.engine.sinks.SteppedSinks;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.DoubleSupplier;

/** Webhooks over a log of their own, in virtual time and without a thread. Their task is not started yet. */
final class SteppedWebhooks extends SteppedSinks implements WebhookObserver {

    final WebhookService service;
    final WebhookSinks sinks;
    final SinkTask task;

    SteppedWebhooks(EndpointClient client, DoubleSupplier random) {
        this(client, random, CommandCodec.FEATURE_LEVEL, 2_000);
    }

    SteppedWebhooks(EndpointClient client, DoubleSupplier random, int featureLevel, int maxConnections) {
        super(featureLevel);
        MasterKey key = new MasterKey("a master key of 32 characters or more");
        service = new WebhookService(groups.service(), log, Optional.of(key), wallClock, "demo");
        sinks = new WebhookSinks(service, client, this, wallClock);
        task = newTask(sinks, random, maxConnections, SinkTask::newThread);
    }

    /** Creates webhook {@code hook}, with a timeout of a second. */
    void create(GroupConfig config, int batchSize, int concurrency) {
        create("hook", config, change("https://example.com/", 1_000, batchSize, concurrency));
    }

    void create(String name, GroupConfig config, WebhookChange settings) {
        service.create(name, "main", new StartPosition.Earliest(), config, settings)
                .join();
    }

    static WebhookChange change(String url, long timeoutMillis, int batchSize, int concurrency) {
        return new WebhookChange(
                Optional.of(URI.create(url)),
                Optional.empty(),
                Optional.empty(),
                OptionalLong.of(timeoutMillis),
                OptionalInt.of(batchSize),
                OptionalInt.of(concurrency),
                Map.of(),
                Optional.empty(),
                Optional.empty());
    }

    @Override
    public void answered(String webhook, int status, int failed, long took) {}

    @Override
    public void disabled(List<String> webhooks) {}
}
