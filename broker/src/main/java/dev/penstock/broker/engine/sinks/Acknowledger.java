package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.engine.delivery.ReceiptResults;
import dev.penstock.storage.model.DeadLetter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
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
    private final BiConsumer<List<Leases>, Boolean> acknowledged;
    private final List<Effect.Ack> waiting = new ArrayList<>();
    private boolean acknowledging;
    private int nacking;

    /** @param acknowledged is given the messages that have waited for acknowledgements, and whether all of these were stored */
    Acknowledger(SinkParts parts, String group, BiConsumer<List<Leases>, Boolean> acknowledged) {
        this.acknowledged = acknowledged;
        this.parts = parts;
        this.group = group;
    }

    boolean isIdle() {
        return !acknowledging && nacking == 0;
    }

    void ack(Effect.Ack ack) {
        waiting.add(ack);
        ackWaiting();
    }

    private void ackWaiting() {
        if (acknowledging || waiting.isEmpty()) {
            return;
        }
        List<String> receipts =
                waiting.stream().flatMap(ack -> ack.receipts().stream()).toList();
        List<Leases> next =
                waiting.stream().flatMap(ack -> ack.waiting().stream()).toList();
        waiting.clear();
        acknowledging = true;
        repeat(() -> parts.delivery().ack(group, receipts), 0, stored -> {
            acknowledging = false;
            if (!next.isEmpty()) {
                acknowledged.accept(next, stored);
            }
            ackWaiting();
        });
    }

    void nack(Effect.Nack nack) {
        nacking++;
        repeat(
                () -> parts.delivery().nack(group, nack.receipts(), nack.delayMillis(), nack.error()),
                0,
                stored -> nacking--);
    }

    void reject(Effect.Reject reject) {
        String error = reject.error().isEmpty() ? "the destination cannot accept the event" : reject.error();
        nacking++;
        repeat(
                () -> parts.delivery().reject(group, reject.receipts(), DeadLetter.REJECTED, error),
                0,
                stored -> nacking--);
    }

    private void repeat(Supplier<CompletableFuture<ReceiptResults>> command, int repeats, Consumer<Boolean> ended) {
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
                    ended.accept(failure == null && result.results().stream().allMatch(ItemOutcome.OK::equals));
                }));
    }
}
