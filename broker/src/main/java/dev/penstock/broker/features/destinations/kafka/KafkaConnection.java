package dev.penstock.broker.features.destinations.kafka;

import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.model.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** One producer with its admin client. It is for one thread, and must be closed after any failure. */
final class KafkaConnection implements AutoCloseable {

    private static final Outcome DEFERRED = Outcome.deferred("the event waits for its topic");

    private final KafkaSettings settings;
    private final GuardedClients clients;
    private final Admin admin;
    private final Producer<byte[], byte[]> producer;
    private final EventRecords records;
    private final Topics topics;

    KafkaConnection(KafkaSettings settings) {
        this.settings = settings;
        this.clients = new GuardedClients(settings);
        this.admin = clients.newAdmin();
        try {
            this.producer = clients.newProducer();
        } catch (RuntimeException e) {
            admin.close(Duration.ZERO);
            throw e;
        }
        this.records = new EventRecords(settings.records());
        this.topics = new Topics(clients, admin, producer, settings.newTopics());
    }

    /** Tests the addresses, the login and the right to use the transactional id. It fences nobody. */
    void check() throws ExecutionException, InterruptedException {
        reachCluster();
        try {
            clients.await(admin.describeTransactions(List.of(settings.transactionalId()))
                    .all());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw noCoordinator();
            }
            // Kafka describes transactions from version 3.0 on.
            if (!(e.getCause() instanceof TransactionalIdNotFoundException
                    || e.getCause() instanceof UnsupportedVersionException)) {
                throw e;
            }
        }
    }

    /** Tests that the topics of these events exist or would be created, as many as there is time for. */
    void checkTopics(List<SinkEvent> samples) throws ExecutionException, InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.clientTimeoutMillis());
        Set<String> checked = new HashSet<>();
        for (SinkEvent sample : samples) {
            try {
                String topic = records.topic(sample);
                if (checked.add(topic) && endNanos - System.nanoTime() > 0) {
                    topics.check(topic);
                }
            } catch (InvalidEventException needsValues) {
                // Only a real event tells which topic it goes to.
            }
        }
    }

    /** From here on Kafka refuses every earlier producer of this sink, and its open transaction is aborted. */
    void fence() throws ExecutionException, InterruptedException {
        reachCluster();
        try {
            producer.initTransactions();
        } catch (TimeoutException e) {
            throw noCoordinator();
        }
    }

    private void reachCluster() throws ExecutionException, InterruptedException {
        try {
            clients.await(admin.describeCluster().nodes());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw KnownFailure.unavailable("no broker responded within " + settings.clientTimeoutMillis()
                        + " ms; check that Kafka runs, that 'brokers', 'tls' and 'sasl' match its listener, and that"
                        + " its advertised.listeners can be reached from this node");
            }
            throw e;
        }
    }

    private static KnownFailure noCoordinator() {
        return KnownFailure.unavailable(
                "Kafka has no coordinator for transactions; check that at least as many brokers run as its"
                        + " transaction.state.log.replication.factor demands");
    }

    /** Writes the batches in one transaction, and returns the outcomes of each when it is committed. */
    List<List<Outcome>> write(List<List<SinkEvent>> batches) throws ExecutionException, InterruptedException {
        List<ProducerRecord<byte[], byte[]>> all = new ArrayList<>();
        List<List<Outcome>> outcomes = new ArrayList<>();
        topics.beginTransaction();
        for (List<SinkEvent> batch : batches) {
            outcomes.add(addRecords(batch, all));
        }
        if (!all.isEmpty()) {
            producer.beginTransaction();
            for (ProducerRecord<byte[], byte[]> record : all) {
                // The commit fails unless Kafka has confirmed every record.
                var unused = producer.send(record);
            }
            producer.commitTransaction();
        }
        return outcomes;
    }

    /** Takes no valid event after an invalid one, because the runner sends it again and Kafka would have it twice. */
    private List<Outcome> addRecords(List<SinkEvent> batch, List<ProducerRecord<byte[], byte[]>> all)
            throws ExecutionException, InterruptedException {
        List<Outcome> outcomes = new ArrayList<>();
        boolean refused = false;
        for (SinkEvent event : batch) {
            if (topics.hasUsedUpLookups()) {
                outcomes.add(DEFERRED);
                break;
            }
            try {
                List<ProducerRecord<byte[], byte[]>> own = recordsOf(event);
                if (refused) {
                    break;
                }
                all.addAll(own);
                outcomes.add(Outcome.ACCEPTED);
            } catch (InvalidEventException e) {
                outcomes.add(Outcome.invalid(String.valueOf(e.getMessage())));
                refused = true;
            }
        }
        return outcomes;
    }

    private List<ProducerRecord<byte[], byte[]>> recordsOf(SinkEvent event)
            throws ExecutionException, InterruptedException {
        List<ProducerRecord<byte[], byte[]>> own = records.of(event);
        for (ProducerRecord<byte[], byte[]> record : own) {
            Optional<String> refusal = topics.refusalOf(record);
            if (refusal.isPresent()) {
                throw new InvalidEventException(refusal.get());
            }
        }
        boolean isBarrier = event.action() == Action.TRUNCATE || event.action() == Action.SCHEMA;
        return isBarrier && !own.isEmpty() ? inEachPartition(own.get(0)) : own;
    }

    /** Kafka keeps order only within a partition, and a truncate or a change of a table must follow every earlier row. */
    private List<ProducerRecord<byte[], byte[]>> inEachPartition(ProducerRecord<byte[], byte[]> record) {
        return producer.partitionsFor(record.topic()).stream()
                .map(PartitionInfo::partition)
                .map(partition ->
                        new ProducerRecord<>(record.topic(), partition, record.key(), record.value(), record.headers()))
                .toList();
    }

    Throwable causeOf(Throwable failure) {
        return clients.causeOf(failure);
    }

    /** Sends nothing more. The next {@link #fence} aborts an open transaction, or else its timeout does. */
    @Override
    public void close() {
        try {
            producer.close(Duration.ZERO);
        } finally {
            admin.close(Duration.ZERO);
        }
    }
}
