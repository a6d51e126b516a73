package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import java.util.Optional;

/** Errors about receipt handles; empty where AWS responds 200. Stateless. */
final class ReceiptHandleErrors {

    private ReceiptHandleErrors() {}

    /** Standard queues take any handle, also of a message that is gone or purged; FIFO queues fence. */
    static Optional<SqsFailure> ofDelete(ItemOutcome outcome, String handle, Queues.Queue queue) {
        return switch (outcome) {
            case OK, SETTLED -> Optional.empty();
            case PASSED_BY_SEEK -> queue.fifo() ? Optional.of(lost(handle, true)) : Optional.empty();
            case LEASE_LOST -> Optional.of(lost(handle, queue.fifo()));
            case INVALID -> Optional.of(SqsFailure.invalidHandle(handle));
            case TOO_LONG -> throw new IllegalStateException("expected no timeout of a deletion");
        };
    }

    static Optional<SqsFailure> ofChange(ItemOutcome outcome, String handle, int seconds, boolean fifo) {
        return switch (outcome) {
            case OK -> Optional.empty();
            case SETTLED, PASSED_BY_SEEK ->
                Optional.of(SqsFailure.invalidValue(
                        handle,
                        "ReceiptHandle",
                        "Message does not exist or is not available for visibility timeout change."));
            case LEASE_LOST -> Optional.of(lost(handle, fifo));
            case INVALID -> Optional.of(SqsFailure.invalidHandle(handle));
            case TOO_LONG ->
                Optional.of(SqsFailure.invalidValue(
                        Integer.toString(seconds),
                        "VisibilityTimeout",
                        "Total VisibilityTimeout for the message is beyond the limit [43200 seconds]"));
        };
    }

    /** A standard queue has no expired handles. It loses those from before a seek back. */
    private static SqsFailure lost(String handle, boolean fifo) {
        return fifo
                ? SqsFailure.invalidValue(handle, "ReceiptHandle", "The receipt handle has expired.")
                : SqsFailure.invalidHandle(handle);
    }
}
