package dev.penstock.broker.features.verification;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.net.Ignored;
import dev.penstock.broker.features.destinations.Rewinds;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.model.ForeignText;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the destinations whether they have gone back in time, which a sink without events would not notice. It does so now and then, and for each
 * wait. Thread-safe.
 */
final class RewindWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RewindWatch.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(0);

    /** @param before the check after which this one begins */
    private record Check(long nanos, CompletableFuture<?> before, CompletableFuture<?> done) {}

    private final SinkService sinks;
    private final Executor threads;
    private final Map<String, Check> last = new ConcurrentHashMap<>();

    RewindWatch(SinkService sinks, Executor threads) {
        this.sinks = sinks;
        this.threads = threads;
    }

    void look(Collection<StoredSink> all) {
        Set<String> names = all.stream()
                .filter(sink -> !sink.kind().can(Ability.LEASE))
                .map(StoredSink::name)
                .collect(Collectors.toSet());
        last.keySet().retainAll(names);
        for (String name : names) {
            Check check = last.get(name);
            if (check == null || System.nanoTime() - check.nanos >= PERIOD_NANOS) {
                Ignored.outcome(confirm(name));
            }
        }
    }

    /** Completes after a check that begins later than this call. Calls that wait together share it. */
    CompletableFuture<?> confirm(String sink) {
        return last.compute(sink, (name, check) -> {
                    CompletableFuture<?> before = check == null ? DONE : check.done;
                    return check != null && !check.before.isDone()
                            ? check
                            : new Check(
                                    System.nanoTime(),
                                    before,
                                    before.whenCompleteAsync((any, failure) -> check(name), threads));
                })
                .done;
    }

    private void check(String name) {
        try {
            sinks.find(name).filter(sink -> !sink.group().paused()).ifPresent(new Rewinds(sinks)::check);
        } catch (RuntimeException e) {
            LOG.debug("Cannot read the position of sink {} at its destination", name, ForeignText.forLog(e));
        }
    }
}
