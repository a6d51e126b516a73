package dev.penstock.broker.engine.sinks;

import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.broker.engine.delivery.HeldEvent;
import dev.penstock.broker.engine.sinks.log.Checkpoint;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The part of a {@link LogSinkStateMachine} that decides when a refused event is sent again, and when it becomes a dead letter. */
final class Hold {

    /** A sink notices a repair within the longest of these delays. */
    private static final ExponentialBackoff BACKOFF = ExponentialBackoff.doubling(500, 4_000);

    /** Deliveries that count are further apart, so that ten of them leave some minutes for a repair. */
    private static final ExponentialBackoff COUNTED_BACKOFF = ExponentialBackoff.doubling(500, 60_000);

    private static final int MAX_KEY_BYTES = 200;

    private Optional<HeldEvent> held = Optional.empty();
    private long message = -1;
    private int counted;
    /** The events below this stored offset have waited together with one that has used up its deliveries. */
    private long waitedBelow;

    Optional<HeldEvent> event() {
        return held;
    }

    long message() {
        return message;
    }

    /** Returns how often the event is delivered if it is sent now. */
    int deliveries(long next) {
        return next == message ? counted + 1 : 1;
    }

    void end() {
        held = Optional.empty();
        message = -1;
        counted = 0;
    }

    void refused(long refused, SinkEvent event, Outcome outcome, long wallMillis) {
        if (refused != message) {
            end();
        }
        message = refused;
        counted += outcome.counts() ? 1 : 0;
        int keyBytes = Math.min(event.key().length, MAX_KEY_BYTES);
        held = Optional.of(new HeldEvent(
                event.offset(),
                event.id(),
                event.action(),
                event.table().isEmpty() ? "" : TableName.text(event.schema(), event.table()),
                new String(event.key(), 0, keyBytes, StandardCharsets.UTF_8)
                        + (keyBytes < event.key().length ? "..." : ""),
                outcome.reason().isBlank()
                        ? Failure.of("the destination does not accept the event")
                        : outcome.failure().map(ErrorText::cut),
                held.map(HeldEvent::deliveries).orElse(0) + 1,
                held.map(HeldEvent::sinceWallMillis).orElse(wallMillis)));
    }

    /** A redriven dead letter that is refused goes back at once, so that it does not hold the newer events. */
    boolean isLastDelivery(Outcome outcome, int maxDeliveries) {
        boolean usedUp =
                maxDeliveries > 0 && (counted >= maxDeliveries || outcome.fault() == Outcome.Fault.INVALID_EVENT);
        return outcome.counts() && (usedUp || RedrivenOffset.isRedriven(message));
    }

    /** Ends the hold, and returns the dead letter of its event. */
    Checkpoint.Dead giveUp(String kind, long streamEnd) {
        Checkpoint.Dead dead =
                new Checkpoint.Dead(message, kind, held.orElseThrow().reason().whole(), counted);
        if (counted > 1 && message >= waitedBelow) {
            waitedBelow = streamEnd;
        }
        end();
        return dead;
    }

    /** Events that have waited together are not delayed again, or else a thousand bad rows would hold the sink for days. */
    long retryMillis(Outcome outcome, int maxDeliveries) {
        boolean counts = outcome.counts() && maxDeliveries > 0;
        if (counts && message < waitedBelow) {
            return 0;
        }
        return counts
                ? COUNTED_BACKOFF.delayMillis(counted)
                : BACKOFF.delayMillis(held.orElseThrow().deliveries());
    }
}
