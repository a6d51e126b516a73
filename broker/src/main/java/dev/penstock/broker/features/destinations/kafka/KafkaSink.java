package dev.penstock.broker.features.destinations.kafka;

import dev.penstock.broker.features.destinations.types.AssumedVersions;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes events to Kafka in transactions. A producer has one transaction at a time, so a thread of this sink puts all batches
 * that wait into the next one.
 *
 * <p>Kafka accepts only the producer that began last with a transactional id. That may be a former leader which was frozen, so
 * each producer has its node's leadership confirmed after it has fenced the others, and before it writes. A successor can then
 * only begin later, and fence it. A former leader that begins late writes nothing, and its successor begins again.
 */
public final class KafkaSink implements Sink {

    private record Job(List<SinkEvent> events, CompletableFuture<List<Outcome>> outcomes) {}

    private final KafkaSettings settings;
    private final LongFunction<CompletableFuture<?>> confirmLeader;
    private final BlockingQueue<Job> waiting = new LinkedBlockingQueue<>();
    private final Thread writer;
    private volatile boolean closed;

    // These two belong to the caller until the writer is started, and to the writer afterwards.
    private long term;
    private @Nullable KafkaConnection connection;

    /** @param confirmLeader completes once a majority has confirmed that this node leads in the given term, or else fails */
    public KafkaSink(KafkaSettings settings, LongFunction<CompletableFuture<?>> confirmLeader) {
        this.settings = settings;
        this.confirmLeader = confirmLeader;
        this.writer = new Thread(this::writeUntilClosed, "penstock-kafka-" + settings.transactionalId());
        writer.setDaemon(true);
    }

    @Override
    public Outcome open(long leaderTerm) {
        term = leaderTerm;
        try {
            connect();
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            return disconnect(e);
        }
        writer.start();
        return Outcome.ACCEPTED;
    }

    @Override
    public CompletableFuture<Outcome> check() {
        return check(List.of());
    }

    @Override
    public CompletableFuture<Outcome> check(List<SinkEvent> samples) {
        Outcome outcome = Outcome.ACCEPTED;
        try (KafkaConnection checked = new KafkaConnection(settings)) {
            checked.check();
            checked.checkTopics(samples);
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            outcome = Failures.outcomeOf(e, settings);
        }
        return CompletableFuture.completedFuture(outcome);
    }

    @Override
    public CompletableFuture<List<Outcome>> send(SinkBatch batch) {
        // The schema is a part of the key, and so chooses the partition, which must be the same for all events of a
        // row.
        boolean hasSchema = settings.records().envelope() == RecordRules.Envelope.DEBEZIUM_SCHEMA;
        Job job = new Job(hasSchema ? AssumedVersions.eventsOf(batch) : batch.events(), new CompletableFuture<>());
        waiting.add(job);
        if (closed) {
            failWaiting();
        }
        return job.outcomes;
    }

    /** Returns when the producer is closed, so that it cannot fence the one that replaces it. */
    @Override
    public void close() throws InterruptedException {
        closed = true;
        writer.interrupt();
        writer.join();
    }

    private KafkaConnection connect() throws ExecutionException, InterruptedException {
        KafkaConnection opened = new KafkaConnection(settings);
        connection = opened;
        opened.fence();
        try {
            confirmLeader.apply(term).get(settings.clientTimeoutMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw KnownFailure.unavailable("this node cannot confirm that it is still the leader");
        }
        return opened;
    }

    /** Closes the connection, because most failures leave a producer unusable, and returns the outcome of this one. */
    private Outcome disconnect(Exception failure) {
        Outcome outcome = Failures.outcomeOf(connection == null ? failure : connection.causeOf(failure), settings);
        disconnect();
        return outcome;
    }

    private void disconnect() {
        KafkaConnection open = connection;
        connection = null;
        if (open != null) {
            // With a pending interrupt the client would not wait for its threads. The flag closed says the same.
            boolean unused = Thread.interrupted();
            open.close();
        }
    }

    private void writeUntilClosed() {
        List<Job> jobs = new ArrayList<>();
        try {
            while (!closed) {
                jobs.add(waiting.take());
                waiting.drainTo(jobs);
                write(jobs);
                jobs.clear();
            }
        } catch (InterruptedException e) {
            // Only close interrupts this thread.
        } finally {
            closed = true;
            waiting.addAll(jobs);
            try {
                disconnect();
            } finally {
                failWaiting();
            }
        }
    }

    /** Unlike an outcome, an exception makes the runner replace this sink, which matters if an error has ended its thread. */
    private void failWaiting() {
        for (Job job = waiting.poll(); job != null; job = waiting.poll()) {
            job.outcomes.completeExceptionally(new IllegalStateException("the producer is closed"));
        }
    }

    private void write(List<Job> jobs) {
        try {
            KafkaConnection open = connection == null ? connect() : connection;
            List<List<Outcome>> outcomes =
                    open.write(jobs.stream().map(Job::events).toList());
            for (int i = 0; i < jobs.size(); i++) {
                jobs.get(i).outcomes.complete(outcomes.get(i));
            }
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            Outcome outcome = disconnect(e);
            boolean ofRecord = outcome.fault() == Outcome.Fault.BATCH_SIZE;
            if (ofRecord && jobs.size() > 1) {
                // Only the batch with the refused record may be blamed.
                jobs.stream().takeWhile(job -> !closed).forEach(job -> write(List.of(job)));
            } else {
                jobs.forEach(job -> job.outcomes.complete(List.of(outcome)));
            }
        }
    }
}
