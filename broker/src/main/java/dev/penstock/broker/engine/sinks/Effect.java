package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.sinks.log.Checkpoint;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.storage.model.Failure;
import java.util.List;

/** Something that a {@link LogSinkStateMachine} or a {@link WebhookDispatcher} wants its runner to do. */
sealed interface Effect {

    record Read(Run run, BatchClaim claim) implements Effect {}

    record Write(Run run, Run.Batch batch) implements Effect {}

    /** Shows the end of a batch among the attempts and in the metrics. */
    record Report(Run.Batch batch, BatchOutcome batchOutcome) implements Effect {}

    record Store(Checkpoint checkpoint) implements Effect {}

    /** Makes the destination roll back a transaction whose rest will not be sent. */
    record CloseSink() implements Effect {}

    record ShowCaughtUp() implements Effect {}

    /** @param retries how many of the events may have failed before */
    record Receive(
            SinkSpec spec,
            PushMemory.Claim memory,
            int events,
            int retries,
            long bytes,
            long waitMillis,
            boolean forProbe)
            implements Effect {}

    record CancelReceives() implements Effect {}

    record Send(SinkBatch batch, Leases leases) implements Effect {}

    /** @param waiting messages that may be sent when the acknowledgements are stored */
    record Ack(List<String> receipts, List<Leases> waiting) implements Effect {}

    /** Counts a failed delivery of each message, which comes again after the delay. */
    record Nack(List<String> receipts, long delayMillis, String error) implements Effect {}

    /** Makes dead letters of the messages, whatever their number of deliveries is. */
    record Reject(List<String> receipts, String error) implements Effect {}

    /** Makes the messages available again without counting a delivery. */
    record Release(ReceiveResult messages) implements Effect {}

    record StepAt(long millis) implements Effect {}

    record ShowPause(long untilWallMillis) implements Effect {}

    /** Shows that the last failure is not that of the destination. */
    record BlameEvents() implements Effect {}

    record RecordFailingSince(SinkSpec spec, long wallMillis) implements Effect {}

    record Disable(SinkSpec spec, Failure reason) implements Effect {}
}
