package dev.penstock.sinks.types.queues;

import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.spi.Leadership;
import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Writes batches to a queue in {@link Rounds}, and connects again after each failure. Its methods block. */
public final class QueueSink implements Sink {

    /** The outcome of a message whose turn has not come. */
    public static final Outcome NOT_SENT = Outcome.deferred("the event waits for other events of its batch");

    /** An election takes longer, so a leader that was frozen asks again before it sends anything more. */
    private static final long LEADS_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final QueueMessages messages;
    private final QueueOptions options;
    private final LongFunction<CompletableFuture<?>> confirmLeader;
    private final Publisher.Connector connector;

    /** The ids of messages that were confirmed while an earlier one was not. They come again, and are not sent twice. */
    private final Set<String> confirmedAhead = new HashSet<>();

    private @Nullable Publisher publisher;
    private List<String> warnings = List.of();
    private boolean hasFailed;
    private long term;
    private long leadsUntilNanos = System.nanoTime();

    public QueueSink(
            QueueMessages messages,
            QueueOptions options,
            LongFunction<CompletableFuture<?>> confirmLeader,
            Publisher.Connector connector) {
        this.confirmLeader = confirmLeader;
        this.messages = messages;
        this.options = options;
        this.connector = connector;
    }

    @Override
    public Outcome open(long leaderTerm) {
        term = leaderTerm;
        return Outcome.ACCEPTED;
    }

    @Override
    public CompletableFuture<Outcome> check() throws InterruptedException {
        return check(List.of());
    }

    @Override
    public CompletableFuture<Outcome> check(List<SinkEvent> samples) throws InterruptedException {
        try (Publisher tested = connector.connect()) {
            tested.check(messages.routing().ofSamples(samples));
            warnings = tested.warnings();
            return CompletableFuture.completedFuture(Outcome.ACCEPTED);
        } catch (SinkFailure failure) {
            return CompletableFuture.completedFuture(failure.outcome());
        }
    }

    @Override
    public CompletableFuture<List<Outcome>> send(SinkBatch batch) throws InterruptedException {
        List<Outcome> outcomes;
        try {
            outcomes = write(batch);
        } catch (SinkFailure failure) {
            outcomes = List.of(failure.outcome());
        }
        hasFailed = isFailure(outcomes.get(outcomes.size() - 1));
        if (hasFailed) {
            close();
        }
        return CompletableFuture.completedFuture(outcomes);
    }

    @Override
    public List<String> warnings() {
        return warnings;
    }

    private List<Outcome> write(SinkBatch batch) throws InterruptedException {
        long deadlineNanos = options.deadlineNanos();
        Publisher connected = connected();
        Function<SinkEvent, QueueMessage> toMessage = messages.in(batch);
        Map<Long, QueueMessage> admitted = new LinkedHashMap<>();
        Map<Long, Outcome> failures = new HashMap<>();
        Set<String> disorder = new LinkedHashSet<>();
        for (SinkEvent event : batch.events()) {
            try {
                if (event.action() != Action.GAP && failures.isEmpty()) {
                    QueueMessage message = toMessage.apply(event);
                    connected.admit(message);
                    if (connected.ordersByGroup()) {
                        messages.disorderOf(event).ifPresent(disorder::add);
                    }
                    admitted.put(event.offset(), message);
                }
            } catch (InvalidEventException e) {
                failures.put(event.offset(), Outcome.invalid(String.valueOf(e.getMessage())));
            } catch (SinkFailure failure) {
                failures.put(event.offset(), failure.outcome());
            }
        }
        disorder.forEach(batch.tables()::reportStale);
        for (List<QueueMessage> round : rounds(admitted.values(), messages.isOrdered() && connected.keepsOrder())) {
            requireLeadership();
            if (!publish(connected, round, failures) || System.nanoTime() - deadlineNanos > 0) {
                break;
            }
        }
        return outcomes(batch, admitted, failures);
    }

    /** No queue can refuse a former leader, whose messages would arrive after later changes of their rows. */
    private void requireLeadership() throws InterruptedException {
        if (System.nanoTime() - leadsUntilNanos >= 0) {
            if (!new Leadership(confirmLeader, term, options.waitMillis()).isConfirmed()) {
                throw new SinkFailure(Leadership.UNCONFIRMED);
            }
            leadsUntilNanos = System.nanoTime() + LEADS_NANOS;
        }
    }

    private Publisher connected() throws InterruptedException {
        if (publisher == null || !publisher.isOpen()) {
            close();
            publisher = connector.connect();
        }
        return publisher;
    }

    /** After a failure the first message goes alone, so that the attempts of a held sink repeat no other. */
    private List<List<QueueMessage>> rounds(Collection<QueueMessage> admitted, boolean isOrdered) {
        List<QueueMessage> unsent = new ArrayList<>(admitted);
        unsent.removeIf(message -> confirmedAhead.contains(message.id()));
        List<List<QueueMessage>> rounds = new ArrayList<>();
        if (hasFailed && !unsent.isEmpty()) {
            rounds.add(List.of(unsent.remove(0)));
        }
        if (!unsent.isEmpty()) {
            rounds.addAll(isOrdered ? Rounds.of(unsent) : List.of(unsent));
        }
        return rounds;
    }

    /** Returns whether the whole round is confirmed. */
    private boolean publish(Publisher connected, List<QueueMessage> round, Map<Long, Outcome> failures)
            throws InterruptedException {
        List<Outcome> outcomes = connected.publish(round);
        for (int i = 0; i < round.size(); i++) {
            if (outcomes.get(i).isAccepted()) {
                confirmedAhead.add(round.get(i).id());
            } else {
                failures.put(round.get(i).event().offset(), outcomes.get(i));
            }
        }
        return outcomes.stream().allMatch(Outcome::isAccepted);
    }

    /** Accepts the events before the first one that is not confirmed, and ends with the first failure. */
    private List<Outcome> outcomes(SinkBatch batch, Map<Long, QueueMessage> admitted, Map<Long, Outcome> failures) {
        List<Outcome> outcomes = new ArrayList<>();
        boolean isWritten = true;
        for (SinkEvent event : batch.events()) {
            QueueMessage message = admitted.get(event.offset());
            isWritten =
                    isWritten && (message == null ? event.action() == Action.GAP : confirmedAhead.remove(message.id()));
            Outcome outcome = isWritten ? Outcome.ACCEPTED : failures.getOrDefault(event.offset(), NOT_SENT);
            outcomes.add(outcome);
            if (isFailure(outcome)) {
                break;
            }
        }
        return outcomes;
    }

    private static boolean isFailure(Outcome outcome) {
        return !outcome.isAccepted() && !outcome.equals(NOT_SENT);
    }

    @Override
    public void close() {
        if (publisher != null) {
            publisher.close();
            publisher = null;
        }
    }
}
