package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.ReceiptHandles;
import dev.penstock.broker.events.ResponseMemory;
import dev.penstock.broker.groups.SteppedGroups;
import dev.penstock.broker.keys.MasterKey;
import dev.penstock.broker.plan.BatchCache;
import dev.penstock.broker.ports.LocalLog;
import dev.penstock.broker.sim.VirtualScheduler;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.DoubleSupplier;

/** Webhooks over a log of their own, in virtual time and without a thread. Their task is not started yet. */
final class SteppedWebhooks implements WebhookObserver {

    final LocalLog log = new LocalLog(new Machine(new InMemoryStore()));
    /** As in a node with the default heap. */
    final ResponseMemory memory = new ResponseMemory(96 << 20, () -> {});

    final SteppedGroups groups;
    final WebhookService service;
    final DeliveryParts parts;
    final WebhookTask task;

    private final VirtualScheduler loop;
    private long millis = 1_000;

    SteppedWebhooks(EndpointClient client, DoubleSupplier random) {
        this(client, random, CommandCodec.FEATURE_LEVEL, 2_000);
    }

    SteppedWebhooks(EndpointClient client, DoubleSupplier random, int featureLevel, int maxConnections) {
        log.submit(List.of(new Command.RaiseFeatureLevel(featureLevel))).join();
        Clock wallClock = clock();
        groups = new SteppedGroups(
                log,
                log,
                log,
                new BatchCache(1 << 20),
                new ReceiptHandles("secret"),
                Runnable::run,
                wallClock,
                1_000,
                () -> millis * 1_000_000);
        loop = new VirtualScheduler(() -> millis * 1_000_000);
        service = new WebhookService(
                groups.service(),
                log,
                Optional.of(new MasterKey("a master key of 32 characters or more")),
                wallClock,
                "demo",
                Long.MAX_VALUE);
        parts = new DeliveryParts(
                groups.service(), service, log, client, memory, maxConnections, this, wallClock, random, loop);
        task = new WebhookTask(parts, log);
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
                Map.of());
    }

    GroupState group(String name) {
        return groups.service().state(name).orElseThrow();
    }

    /** Lets time pass in steps, and does all that can be done. */
    void pass(long millis) {
        for (long passed = 0; passed < millis; passed += 500) {
            advance(500);
            run();
        }
    }

    /** Does all that can be done now. */
    void run() {
        for (int i = 0; i < 20; i++) {
            while (loop.runOne()) {
                groups.round();
            }
            groups.round();
        }
    }

    void advance(long more) {
        millis += more;
        log.advance(more);
    }

    private Clock clock() {
        return new Clock() {
            @Override
            public ZoneOffset getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }

            @Override
            public Instant instant() {
                return Instant.ofEpochMilli(millis);
            }
        };
    }

    @Override
    public void answered(String webhook, int status, int failed, long took) {}

    @Override
    public void disabled(List<String> webhooks) {}
}
