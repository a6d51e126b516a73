package dev.penstock.broker.protocols.sqs.send;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Emitted;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamState;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends messages to queues: into the source's database, from which they return through the slot. On a ready leader
 * only, which sees them arrive. Thread-safe, never blocks; futures complete exceptionally with {@link Refused} only.
 */
public final class SendService {

    /** Wait for the arrival, so that a receive after the response finds the message. */
    private static final long MAX_ARRIVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Part of the request's time reserved for returning the response; of a short time a quarter. */
    private static final long WAY_BACK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final MessageWriter source;
    private final LeaderView leader;
    private final AppliedState state;
    private final LogArrivals arrivals;
    private final RepeatedMessages repeated;
    private final Deadlines deadlines = new Deadlines();

    public SendService(
            MessageWriter source,
            LeaderView leader,
            AppliedState state,
            LogArrivals arrivals,
            RepeatedMessages repeated) {
        this.source = source;
        this.leader = leader;
        this.state = state;
        this.arrivals = arrivals;
        this.repeated = repeated;
    }

    /**
     * @param offsets of the messages, in their order; empty if they were not in the log within a second
     * @param originals the earlier message that a duplicate repeats, by the duplicate's place; it is delivered instead
     */
    public record Sent(List<Long> offsets, Map<Integer, RenderedEvent> originals) {
        public Sent {
            offsets = List.copyOf(offsets);
            originals = Map.copyOf(originals);
        }

        public Sent(List<Long> offsets) {
            this(offsets, Map.of());
        }
    }

    /** Stream, prefix and order for one send. */
    private record Way(String stream, String prefix, boolean ordered, LogArrivals.Ticket ticket) {}

    /**
     * Completes once Postgres has committed all of them, in one transaction.
     *
     * @param envelopes each the content of one message
     * @param deadlineNanos {@link System#nanoTime()} by which a response is due
     */
    public CompletableFuture<Sent> send(String group, List<byte[]> envelopes, long deadlineNanos) {
        Way way;
        try {
            way = way(group);
        } catch (Refused e) {
            return CompletableFuture.failedFuture(e);
        }
        long leftNanos = Math.max(0, deadlineNanos - System.nanoTime());
        long untilNanos = deadlineNanos - Math.min(WAY_BACK_NANOS, leftNanos / 4);
        return inTime(source.emit(way.stream(), way.prefix(), envelopes, untilNanos), untilNanos)
                .thenCompose(emitted -> arrived(way.ticket(), emitted, envelopes.size(), untilNanos))
                .whenComplete((offsets, failure) -> way.ticket().close())
                .thenCompose(offsets -> way.ordered() && !offsets.isEmpty()
                        ? repeated.originals(group, offsets).thenApply(originals -> new Sent(offsets, originals))
                        : CompletableFuture.completedFuture(new Sent(offsets)));
    }

    private Way way(String name) {
        if (!leader.leadership().leads()) {
            throw Refused.notLeading();
        }
        try (MachineView view = state.openView()) {
            GroupState group = GroupCommandExecutor.named(view, name);
            ConsumerKind.of(view, group).require(Ability.SEND, name);
            StreamState stream = view.stream(group.streamId()).orElseThrow();
            requireReading(view, stream);
            boolean ordered = group.config().ordering() == GroupConfig.Ordering.KEY;
            String prefix = QueueConfig.envelopePrefix(name, ordered);
            return new Way(stream.name(), prefix, ordered, arrivals.open(stream.id(), stream.end()));
        }
    }

    /**
     * A message that is committed before the slot exists, or after it was lost, never arrives: it must not be reported
     * as sent.
     */
    private static void requireReading(MachineView view, StreamState stream) {
        boolean ready = view.source(stream.id())
                .filter(source -> source.phase() == SourceState.Phase.READY)
                .isPresent();
        if (!ready) {
            throw new Refused(
                    ErrorCode.SOURCE_UNAVAILABLE,
                    "the source '" + stream.name() + "' is not read (see /health/sources): what would be sent now might"
                            + " never arrive; nothing was sent");
        }
    }

    /** A send that is still running at the deadline may yet be committed. */
    private CompletableFuture<Emitted> inTime(CompletableFuture<Emitted> emitted, long untilNanos) {
        CompletableFuture<Emitted> inTime = emitted.copy();
        deadlines.unlessDone(
                inTime, untilNanos - System.nanoTime(), () -> inTime.completeExceptionally(new TimeoutException()));
        return inTime.exceptionallyCompose(failure -> CompletableFuture.failedFuture(refusalOf(failure)));
    }

    private static Refused refusalOf(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof Refused refused
                ? refused
                : new Refused(
                        ErrorCode.OUTCOME_UNKNOWN,
                        "Postgres did not answer in time; whether the messages were committed is not known");
    }

    private CompletableFuture<List<Long>> arrived(
            LogArrivals.Ticket ticket, Emitted emitted, int count, long untilNanos) {
        CompletableFuture<List<Long>> arrived = ticket.arrived(emitted, count);
        deadlines.unlessDone(
                arrived,
                Math.min(MAX_ARRIVAL_NANOS, untilNanos - System.nanoTime()),
                () -> arrived.complete(List.of()));
        return arrived;
    }
}
