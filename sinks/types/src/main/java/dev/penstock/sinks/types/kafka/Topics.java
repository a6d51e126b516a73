package dev.penstock.sinks.types.kafka;

import dev.penstock.sinks.types.kafka.KafkaSettings.NewTopics;
import dev.penstock.storage.model.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Makes sure that topics exist, and remembers their limits. For one thread. */
final class Topics {

    /** An expression can name any number of topics. */
    private static final int MAX_REMEMBERED = 10_000;

    /** A lookup can take the client 100 ms, so a batch with hundreds of new topics would never end within its timeout. */
    static final int MAX_LOOKUPS_PER_TRANSACTION = 10;

    private final GuardedClients clients;
    private final Admin admin;
    private final Producer<byte[], byte[]> producer;
    private final Optional<NewTopics> newTopics;
    private final Compression compression;
    private final Map<String, TopicLimits> known = new HashMap<>();
    private final List<String> lookedUp = new ArrayList<>();

    Topics(GuardedClients clients, Admin admin, Producer<byte[], byte[]> producer, KafkaSettings settings) {
        this.clients = clients;
        this.admin = admin;
        this.producer = producer;
        this.newTopics = settings.newTopics();
        this.compression = Compression.of(settings.compression()).build();
    }

    void beginTransaction() {
        lookedUp.clear();
    }

    /** Returns whether further events must wait for the next transaction. */
    boolean hasUsedUpLookups() {
        return lookedUp.size() >= MAX_LOOKUPS_PER_TRANSACTION;
    }

    /** Returns why the record's topic does not take it. If this is empty, the topic exists. */
    Optional<String> refusalOf(ProducerRecord<byte[], byte[]> record) throws ExecutionException, InterruptedException {
        String topic = record.topic();
        TopicLimits limits = known.get(topic);
        if (limits != null) {
            Optional<String> refusal = limits.refusalOf(record, compression);
            // Before it refuses a record, it reads the limits again, because an operator may have raised them.
            if (refusal.isEmpty() || lookedUp.contains(topic)) {
                return refusal;
            }
        }
        lookedUp.add(topic);
        if (limits == null) {
            try {
                ensureExists(topic, record.key() != null);
            } catch (InvalidTopicException e) {
                return Optional.of("Kafka refuses the topic " + topic
                        + ", which may differ from an existing one only in dots and underscores");
            }
        }
        if (known.size() >= MAX_REMEMBERED) {
            known.clear();
        }
        limits = limitsOf(topic);
        known.put(topic, limits);
        return limits.refusalOf(record, compression);
    }

    /** Creates no topic. One whose configuration is hidden counts as compacted if the sink creates such topics. */
    boolean isCompacted(String topic) throws ExecutionException, InterruptedException {
        lookedUp.add(topic);
        TopicLimits limits = limitsOf(topic);
        return limits.equals(TopicLimits.UNKNOWN)
                ? newTopics.filter(NewTopics::compact).isPresent() && exists(topic)
                : limits.compacted();
    }

    /** Answers for a topic that {@link #refusalOf} has just looked at. */
    boolean isKnownAsCompacted(String topic) {
        return known.getOrDefault(topic, TopicLimits.UNKNOWN).compacted();
    }

    /** Returns whether a topic that has got records is compacted, or a new one would be. */
    boolean isAnyCompacted() {
        return newTopics.filter(NewTopics::compact).isPresent()
                || known.values().stream().anyMatch(TopicLimits::compacted);
    }

    private void ensureExists(String topic, boolean hasKeys) throws ExecutionException, InterruptedException {
        if (newTopics.isPresent() && !exists(topic)) {
            create(topic, newTopics.get(), hasKeys, false);
        }
        try {
            // This request lets a broker create the topic, if its auto.create.topics.enable says so.
            producer.partitionsFor(topic);
        } catch (TimeoutException e) {
            if (newTopics.isEmpty() && !exists(topic)) {
                throw missing(topic);
            }
            throw e;
        }
    }

    /** Fails as the first record of the topic would, but creates nothing. */
    void check(String topic) throws ExecutionException, InterruptedException {
        if (exists(topic)) {
            return;
        }
        if (newTopics.isPresent()) {
            create(topic, newTopics.get(), true, true);
        } else if (!mayBeCreatedByBrokers()) {
            throw missing(topic);
        }
    }

    private boolean mayBeCreatedByBrokers() throws ExecutionException, InterruptedException {
        String id =
                clients.await(admin.describeCluster().nodes()).iterator().next().idString();
        try {
            return clients
                    .await(admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.BROKER, id)))
                            .all())
                    .values()
                    .stream()
                    .noneMatch(config ->
                            valueOf(config, "auto.create.topics.enable").equals(Optional.of("false")));
        } catch (ExecutionException hidden) {
            // Many users may not read the settings of brokers.
            return true;
        }
    }

    private static KnownFailure missing(String topic) {
        return KnownFailure.needsRepair(Failure.of("the topic")
                .quoting(" " + topic)
                .then(" does not exist, and Kafka does not create it; create it, or set 'create_topics'"));
    }

    private boolean exists(String topic) throws ExecutionException, InterruptedException {
        try {
            clients.await(admin.describeTopics(List.of(topic)).allTopicNames());
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return false;
            }
            if (e.getCause() instanceof AuthorizationException) {
                throw KnownFailure.needsRepair(Failure.of("Kafka does not let this user see the topic")
                        .quoting(" " + topic)
                        .then("; grant Write and Create on it"));
            }
            throw e;
        }
    }

    private void create(String topic, NewTopics rules, boolean hasKeys, boolean onlyValidates)
            throws ExecutionException, InterruptedException {
        NewTopic request = new NewTopic(
                topic,
                Optional.of(rules.partitions()).filter(n -> n > 0),
                Optional.of((short) rules.replicationFactor()).filter(n -> n > 0));
        if (rules.compact() && hasKeys) {
            request.configs(Map.of("cleanup.policy", "compact"));
        }
        try {
            clients.await(admin.createTopics(List.of(request), new CreateTopicsOptions().validateOnly(onlyValidates))
                    .all());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AuthorizationException) {
                throw KnownFailure.needsRepair(Failure.of("Kafka does not let this user create the topic")
                        .quoting(" " + topic)
                        .then("; create it, or grant Create on it"));
            }
            if (e.getCause() instanceof InvalidReplicationFactorException) {
                throw KnownFailure.needsRepair(Failure.of("Kafka has too few brokers to create the topic")
                        .quoting(" " + topic)
                        .then("; start the others, or lower replication_factor"));
            }
            if (e.getCause() instanceof InvalidTopicException invalid) {
                throw invalid;
            }
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }

    private TopicLimits limitsOf(String topic) throws ExecutionException, InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            Config config = clients.await(
                            admin.describeConfigs(List.of(resource)).all())
                    .getOrDefault(resource, new Config(List.of()));
            return new TopicLimits(
                    valueOf(config, "max.message.bytes").map(Integer::parseInt).orElse(Integer.MAX_VALUE),
                    valueOf(config, "cleanup.policy").orElse("").contains("compact"),
                    valueOf(config, "compression.type").orElse("").equals("uncompressed"));
        } catch (ExecutionException e) {
            // The broker that responds may not have heard of a new topic yet, and some services describe no topics.
            if (Failures.isUnsupported(e)
                    || e.getCause() instanceof InvalidRequestException
                    || e.getCause() instanceof InvalidTopicException
                    || e.getCause() instanceof AuthorizationException
                    || e.getCause() instanceof UnknownTopicOrPartitionException) {
                return TopicLimits.UNKNOWN;
            }
            throw e;
        }
    }

    private static Optional<String> valueOf(Config config, String name) {
        return Optional.ofNullable(config.get(name)).map(ConfigEntry::value);
    }
}
