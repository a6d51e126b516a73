package dev.penstock.broker.features.verification;

import dev.penstock.broker.features.destinations.Rewinds;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.storage.model.ForeignText;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the destinations now and then whether they have gone back in time, because a sink without events would not notice. One thread calls it. */
final class RewindWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RewindWatch.class);
    private static final long PERIOD_MILLIS = 15_000;

    private record Check(long wallMillis, CompletableFuture<?> done) {}

    private final Rewinds rewinds;
    private final Executor threads;
    private final Map<Integer, Check> last = new HashMap<>();

    RewindWatch(Rewinds rewinds, Executor threads) {
        this.rewinds = rewinds;
        this.threads = threads;
    }

    void look(Map<Integer, StoredSink> sinks, long wallMillis) {
        last.keySet().retainAll(sinks.keySet());
        sinks.forEach((id, sink) -> {
            Check check = last.get(id);
            if (!sink.isWebhook()
                    && !sink.group().paused()
                    && (check == null
                            || (check.done.isDone() && Math.abs(wallMillis - check.wallMillis) >= PERIOD_MILLIS))) {
                last.put(id, new Check(wallMillis, CompletableFuture.runAsync(() -> check(sink), threads)));
            }
        });
    }

    private void check(StoredSink sink) {
        try {
            rewinds.check(sink);
        } catch (RuntimeException e) {
            LOG.debug("Cannot read the position of sink {} at its destination", sink.name(), ForeignText.forLog(e));
        }
    }
}
