package dev.penstock.broker.engine.sinks;

import dev.penstock.storage.command.CommandType;
import dev.penstock.storage.model.DeadLetter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the outcomes of one sink's messages. Acknowledgements that come while others are in flight go together. */
final class Acknowledger {

    private static final Logger LOG = LoggerFactory.getLogger(Acknowledger.class);

    private static final long REPEAT_MILLIS = 200;

    /** After this many repeats the leases are nearly over, and the messages are sent again. */
    private static final int MAX_REPEATS = 20;

    private final SinkParts parts;
    private final String group;
    private final List<String> waiting = new ArrayList<>();
    private boolean acknowledging;
    private int nacking;

    Acknowledger(SinkParts parts, String group) {
        this.parts = parts;
        this.group = group;
    }

    boolean isIdle() {
        return !acknowledging && nacking == 0;
    }

    void ack(List<String> receipts) {
        waiting.addAll(receipts);
        if (!acknowledging && !waiting.isEmpty()) {
            List<String> next = List.copyOf(waiting);
            waiting.clear();
            acknowledging = true;
            repeat(() -> parts.delivery().ack(group, next), 0, () -> {
                acknowledging = false;
                ack(List.of());
            });
        }
    }

    void nack(Effect.Nack nack) {
        String error = parts.state().hasFeatureLevel(CommandType.NACK_WITH_ERROR.level()) ? nack.error() : "";
        nacking++;
        repeat(() -> parts.delivery().nack(group, nack.receipts(), nack.delayMillis(), error), 0, () -> nacking--);
    }

    void reject(Effect.Reject reject) {
        String error = reject.error().isEmpty() ? "the destination cannot accept the event" : reject.error();
        nacking++;
        repeat(() -> parts.delivery().reject(group, reject.receipts(), DeadLetter.REJECTED, error), 0, () -> nacking--);
    }

    private void repeat(Supplier<CompletableFuture<?>> command, int repeats, Runnable ended) {
        CompletableFuture<?> unused = CompletableFuture.completedFuture(command)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> parts.execute(group, () -> {
                    if (failure != null && repeats < MAX_REPEATS) {
                        parts.schedule(group, () -> repeat(command, repeats + 1, ended), REPEAT_MILLIS);
                        return;
                    }
                    if (failure != null) {
                        String cause = failure.getMessage();
                        LOG.warn("Cannot store outcomes of sink {}, so the messages are sent again: {}", group, cause);
                    }
                    ended.run();
                }));
    }
}
