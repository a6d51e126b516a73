package dev.penstock.broker.engine.sinks;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.archive.ArchiveFile;
import java.util.List;
import java.util.Optional;

/**
 * A batch that was sent, and what came of it.
 *
 * @param wallMillis when it began
 * @param events the ids of its events; none for the file of an archive
 * @param offsets the offsets of the same events
 * @param deliveries how often the first event has been delivered, including this time
 * @param accepted how many events the destination has confirmed
 * @param rejected how many events have used up a delivery
 * @param failed how many events are not acknowledged; in an ordered group these are all from the first failure on
 * @param outcome the first outcome that is a failure, or else the first one
 * @param file what an archive has written
 */
public record Attempt(
        long wallMillis,
        long millis,
        List<String> events,
        List<Long> offsets,
        int deliveries,
        int accepted,
        int rejected,
        int failed,
        Outcome outcome,
        Optional<ArchiveFile> file) {

    public Attempt(
            long wallMillis,
            long millis,
            List<String> events,
            List<Long> offsets,
            int deliveries,
            int accepted,
            int rejected,
            int failed,
            Outcome outcome) {
        this(wallMillis, millis, events, offsets, deliveries, accepted, rejected, failed, outcome, Optional.empty());
    }

    /** A batch in flight. It keeps no event, so that their memory is free as soon as the sink has dropped them. */
    record Begun(long wallMillis, List<String> events, List<Long> offsets, int deliveries) {

        Begun(SinkBatch batch, long wallMillis) {
            this(
                    wallMillis,
                    batch.events().stream().map(SinkEvent::id).toList(),
                    batch.events().stream().map(SinkEvent::offset).toList(),
                    batch.deliveries());
        }

        Attempt ended(List<Outcome> outcomes, boolean ordered, long millis) {
            int accepted = 0;
            int rejected = 0;
            int beforeFailure = 0;
            for (int i = 0; i < outcomes.size(); i++) {
                accepted += outcomes.get(i).isAccepted() ? 1 : 0;
                rejected += outcomes.get(i).counts() ? 1 : 0;
                beforeFailure = accepted > i ? accepted : beforeFailure;
            }
            Outcome shown = outcomes.get(beforeFailure < outcomes.size() ? beforeFailure : 0);
            int failed = events.size() - (ordered ? beforeFailure : accepted);
            long took = shown.response().map(Outcome.Response::millis).orElse(millis);
            return new Attempt(wallMillis, took, events, offsets, deliveries, accepted, rejected, failed, shown);
        }
    }

    /** Returns whether an event has left the group, by an acknowledgement or as a dead letter. */
    public boolean hasSettledAny() {
        return failed < events.size()
                || (events.isEmpty() && accepted > 0)
                || outcome.fault() == Outcome.Fault.INVALID_EVENT;
    }
}
