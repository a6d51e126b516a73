package dev.penstock.sinks.types.kafka;

import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.sinks.types.spi.AssumedVersions;
import dev.penstock.sinks.types.spi.Leadership;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.RowIdentity;
import dev.penstock.storage.model.TableName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
import org.apache.kafka.common.protocol.ApiKeys;

/** One producer with its admin client. It is for one thread, and must be closed after any failure. */
final class KafkaConnection implements AutoCloseable {

    private static final Outcome DEFERRED = Outcome.deferred("the event waits for its topic");

    private static final int MAX_REMEMBERED_VERSIONS = 10_000;

    private final KafkaSettings settings;
    private final Guarantee guarantee;
    private final GuardedClients clients;
    private final Admin admin;
    private final Producer<byte[], byte[]> producer;
    private final EventRecords records;
    private final Topics topics;
    /** By the number of a table's version. */
    private final Map<Integer, Boolean> hasIdentity = new HashMap<>();

    private long writes;

    private KafkaConnection(KafkaSettings settings, Guarantee guarantee, GuardedClients clients, Admin admin) {
        this.settings = settings;
        this.guarantee = guarantee;
        this.clients = clients;
        this.admin = admin;
        this.producer = clients.newProducer(
                guarantee == Guarantee.AT_LEAST_ONCE
                        ? ClientProperties.ofProducer(settings, clients.brokersKnow(ApiKeys.INIT_PRODUCER_ID))
                        : ClientProperties.ofTransactionalProducer(settings));
        this.records = new EventRecords(settings.records());
        this.topics = new Topics(clients, admin, producer, settings);
    }

    /** Reaches a broker, which tests the addresses and the login. It fences nobody. */
    static KafkaConnection open(KafkaSettings settings, Guarantee guarantee)
            throws ExecutionException, InterruptedException {
        GuardedClients clients = new GuardedClients(settings);
        Admin admin = clients.newAdmin();
        try {
            clients.await(admin.describeCluster().nodes());
            if (guarantee != Guarantee.AT_LEAST_ONCE && !clients.brokersKnow(ApiKeys.END_TXN)) {
                throw Guarantee.Refused.noTransactions();
            }
            return new KafkaConnection(settings, guarantee, clients, admin);
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            admin.close(Duration.ZERO);
            if (e.getCause() instanceof TimeoutException) {
                throw KnownFailure.unavailable(Failure.of("no broker responded within " + settings.clientTimeoutMillis()
                        + " ms; check that Kafka runs, that 'brokers', 'tls' and 'sasl' match its listener, and that"
                        + " its advertised.listeners can be reached from this node"));
            }
            throw e;
        }
    }

    /** Tests the right to use the transactional id, where Kafka can tell it, which is from version 3.0 on. */
    void checkTransactions() throws ExecutionException, InterruptedException {
        if (guarantee == Guarantee.AT_LEAST_ONCE || !clients.brokersKnow(ApiKeys.DESCRIBE_TRANSACTIONS)) {
            return;
        }
        try {
            clients.await(admin.describeTransactions(List.of(settings.transactionalId()))
                    .all());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw KnownFailure.noCoordinator();
            }
            if (!(e.getCause() instanceof TransactionalIdNotFoundException || Failures.isUnsupported(e))) {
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

    /**
     * Makes this connection the one that writes. Kafka accepts only the producer that began last with a transactional id. That may be
     * a former leader which was frozen, so the leadership is confirmed after the others are fenced. A successor can then only begin later,
     * and fence this one. A former leader that begins late writes nothing, and its successor begins again.
     */
    RecordWriter takeOver(Leadership leadership) throws ExecutionException, InterruptedException {
        if (guarantee == Guarantee.AT_LEAST_ONCE) {
            return new PlainWriter(producer, leadership);
        }
        TransactionalWriter writer = new TransactionalWriter(producer, settings.transactionalId());
        writer.fence();
        if (!leadership.isConfirmed()) {
            throw new KnownFailure(Leadership.UNCONFIRMED);
        }
        if (guarantee == Guarantee.EXACTLY_ONCE) {
            writer.keepPosition(clients, admin);
        }
        return writer;
    }

    /** Writes the batches together, up to the first event that cannot be written. Returns the outcomes of the batches up to that event. */
    List<List<Outcome>> write(List<SinkBatch> batches, RecordWriter writer)
            throws ExecutionException, InterruptedException {
        List<ProducerRecord<byte[], byte[]>> all = new ArrayList<>();
        List<List<Outcome>> outcomes = new ArrayList<>();
        Optional<Position> position = Optional.empty();
        topics.beginTransaction();
        for (SinkBatch batch : batches) {
            boolean redriven = batch.sequence().redriven();
            List<Outcome> own = addRecords(batch, redriven ? 0 : writer.writtenBelow(batch), all);
            outcomes.add(own);
            int accepted = own.lastIndexOf(Outcome.ACCEPTED) + 1;
            if (!redriven && accepted > 0 && batch.events().get(accepted - 1).offset() >= writer.writtenBelow(batch)) {
                position = Optional.of(Position.after(batch.events().get(accepted - 1), batch));
            }
            if (accepted < own.size()) {
                break;
            }
        }
        if (!all.isEmpty()) {
            writer.write(all, position);
            writes++;
        }
        return outcomes;
    }

    /**
     * Returns whether a commit was sent more than once, so that one of its requests can still be in flight. Before version 2 of Kafka's
     * transactions that request would end whichever transaction this producer has open when it arrives (KAFKA-17754). So this connection
     * must write no more. The next {@link #takeOver} makes Kafka refuse the request.
     */
    boolean hasRepeatedCommit() {
        return clients.commitsSent() > writes;
    }

    private List<Outcome> addRecords(SinkBatch batch, long writtenBelow, List<ProducerRecord<byte[], byte[]>> all)
            throws ExecutionException, InterruptedException {
        // The schema is a part of the key, and so chooses the partition, which must be the same for all events of a
        // row.
        boolean hasSchema = settings.records().envelope() == RecordRules.Envelope.DEBEZIUM_SCHEMA;
        List<Outcome> outcomes = new ArrayList<>(batch.events().size());
        for (SinkEvent event : hasSchema ? AssumedVersions.eventsOf(batch) : batch.events()) {
            Outcome outcome = event.offset() < writtenBelow ? Outcome.ACCEPTED : add(event, batch.tables(), all);
            outcomes.add(outcome);
            if (!outcome.isAccepted()) {
                break;
            }
        }
        return outcomes;
    }

    private Outcome add(SinkEvent event, SourceTables tables, List<ProducerRecord<byte[], byte[]>> all)
            throws ExecutionException, InterruptedException {
        if (topics.hasUsedUpLookups()) {
            return DEFERRED;
        }
        try {
            all.addAll(recordsOf(event, tables));
            return Outcome.ACCEPTED;
        } catch (InvalidEventException e) {
            return Outcome.invalid(String.valueOf(e.getMessage()));
        } catch (KnownFailure e) {
            if (e.outcome().fault() != Outcome.Fault.NEEDS_REPAIR) {
                throw e;
            }
            return e.outcome();
        }
    }

    private List<ProducerRecord<byte[], byte[]>> recordsOf(SinkEvent event, SourceTables tables)
            throws ExecutionException, InterruptedException {
        List<ProducerRecord<byte[], byte[]>> own = records.of(event);
        for (ProducerRecord<byte[], byte[]> record : own) {
            Optional<String> refusal = topics.refusalOf(record);
            if (refusal.isPresent()) {
                throw new InvalidEventException(refusal.get());
            }
            if (settings.lacksDeletes() && !event.table().isEmpty() && topics.isKnownAsCompacted(record.topic())) {
                throw KnownFailure.needsRepair(Failure.of("the topic")
                        .quoting(" " + record.topic())
                        .then(
                                " is compacted, and would keep deleted rows, because the sink gets no deletes; add the action"
                                        + " delete to its filter, or add missed_events to its setting accept"));
            }
        }
        if (own.isEmpty()) {
            if (event.action() == Action.TRUNCATE && isCompacted(event)) {
                holdOrReport(event, tables);
            }
            return own;
        }
        return switch (event.action()) {
            case TRUNCATE, SCHEMA -> inEachPartition(own.get(0));
            case INSERT, UPDATE, DELETE, READ ->
                own.get(0).key() == null && mayChangeRows(event, tables) ? inPartitionOfTable(event, own.get(0)) : own;
            case MESSAGE, GAP -> own;
        };
    }

    private void holdOrReport(SinkEvent truncate, SourceTables tables) {
        String cause = TableName.text(truncate.schema(), truncate.table())
                + " was truncated, and its former rows stay in a compacted topic; ";
        if (settings.isStrict()) {
            throw new KnownFailure(Outcome.needsRepair(Failure.of(cause
                    + "empty the topic, run penstock sinks skip, and backfill any other tables of that topic,"
                    + " or keep the rows by leaving the action truncate out of the sink's filter")));
        }
        tables.reportStale(cause
                + "pause the sink, delete the topic's records, resume the sink, and backfill the tables of that topic");
    }

    private boolean isCompacted(SinkEvent truncate) throws ExecutionException, InterruptedException {
        try {
            return topics.isCompacted(records.topic(truncate));
        } catch (InvalidEventException needsValues) {
            return topics.isAnyCompacted();
        }
    }

    /** It asks the stored version, because the transform may hide the replica identity in that of the event. */
    private boolean mayChangeRows(SinkEvent event, SourceTables tables) {
        if (hasIdentity.size() >= MAX_REMEMBERED_VERSIONS) {
            hasIdentity.clear();
        }
        return event.version()
                .map(shown -> hasIdentity.computeIfAbsent(
                        shown.number(),
                        number -> tables.versions()
                                .version(number)
                                .map(RowIdentity::mayChangeRows)
                                .orElse(true)))
                .orElse(true);
    }

    /** Without a key, the changes of a row keep their order only if all rows of the table share a partition. */
    private List<ProducerRecord<byte[], byte[]>> inPartitionOfTable(
            SinkEvent event, ProducerRecord<byte[], byte[]> record) {
        int partition = Math.floorMod(
                (event.schema() + '.' + event.table()).hashCode(),
                producer.partitionsFor(record.topic()).size());
        return List.of(new ProducerRecord<>(record.topic(), partition, record.key(), record.value(), record.headers()));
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

    /** Sends nothing more. The next {@link #takeOver} aborts an open transaction, or else its timeout does. */
    @Override
    public void close() {
        try {
            producer.close(Duration.ZERO);
        } finally {
            admin.close(Duration.ZERO);
        }
    }
}
