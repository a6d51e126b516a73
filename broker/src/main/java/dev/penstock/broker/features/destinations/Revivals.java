package dev.penstock.broker.features.destinations;

import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.base.net.Ignored;
import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.base.ports.SourceView;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupParts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests the disabled sinks now and then, and resumes those that pass. A webhook stays disabled, because its test is a request. Thread-safe. */
final class Revivals {
    private static final Logger LOG = LoggerFactory.getLogger(Revivals.class);
    private static final ExponentialBackoff BACKOFF = new ExponentialBackoff(20_000, 1.5, 900_000);

    /** The pause also grows while a sink passes its test and is disabled again. */
    private record Attempt(int number, long dueMillis) {
        static Attempt scheduled(int number, long wallMillis) {
            return new Attempt(number, wallMillis + BACKOFF.delayMillis(number));
        }
    }

    private final SinkService service;
    private final Map<Integer, Attempt> next = new ConcurrentHashMap<>();

    Revivals(SinkService service) {
        this.service = service;
    }

    void look(List<StoredSink> sinks, long wallMillis) {
        next.values().removeIf(attempt -> wallMillis > attempt.dueMillis + BACKOFF.maxMillis());
        for (StoredSink sink : sinks) {
            if (!hasHarmlessTest(sink) || sink.disabled().isEmpty() || SinkPositions.needsDecision(sink.disabled())) {
                continue;
            }
            Attempt attempt = next.computeIfAbsent(sink.group().id(), first -> Attempt.scheduled(1, wallMillis));
            if (wallMillis >= attempt.dueMillis) {
                next.put(sink.group().id(), Attempt.scheduled(attempt.number + 1, wallMillis));
                Ignored.outcome(CompletableFuture.completedFuture(sink).thenCompose(this::revive));
            }
        }
    }

    private static boolean hasHarmlessTest(StoredSink sink) {
        return sink.kind().delivery() == GroupDelivery.SINK;
    }

    private CompletableFuture<?> revive(StoredSink sink) {
        return service.test(
                        sink,
                        new SinkService.Change(sink.group().id(), SinkService.NO_CHANGE, SettingValues.NONE),
                        SourceView.Published.UNKNOWN)
                .thenAccept(tested -> {
                    if (tested.outcome().isAccepted()) {
                        LOG.info("Sink {} passes its test again, and is resumed", sink.name());
                        Ignored.outcome(service.write(
                                sink.name(),
                                now -> now.revision() == sink.revision()
                                        ? SinkHealth.edit(
                                                now,
                                                new GroupChange.Builder()
                                                        .paused(false)
                                                        .build(),
                                                Optional.empty(),
                                                0)
                                        : new GroupWriter.Edit(SinkService.NO_CHANGE, GroupParts.NONE)));
                    }
                });
    }
}
