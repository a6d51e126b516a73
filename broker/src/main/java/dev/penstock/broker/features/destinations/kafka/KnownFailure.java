package dev.penstock.broker.features.destinations.kafka;

import dev.penstock.sinks.Outcome;

/** A failure that the sink can explain better than Kafka's client does. Its message is the whole reason, with what to do. */
final class KnownFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean needsOperator;

    private KnownFailure(String reason, boolean needsOperator) {
        super(reason, null, false, false);
        this.needsOperator = needsOperator;
    }

    static KnownFailure misconfigured(String reason) {
        return new KnownFailure(reason, true);
    }

    static KnownFailure unavailable(String reason) {
        return new KnownFailure(reason, false);
    }

    Outcome outcome() {
        String reason = String.valueOf(getMessage());
        return needsOperator ? Outcome.misconfigured(reason) : Outcome.unavailable(reason);
    }
}
