package dev.penstock.broker.features.destinations.nats;

import dev.penstock.broker.features.destinations.queues.Publisher;
import dev.penstock.broker.features.destinations.queues.SinkFailure;
import dev.penstock.sinks.Outcome;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.DiscardPolicy;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the stream that stores a subject, and the ways in which it would drop a message. For one thread; blocks. */
final class JetStreams {

    /** @param kept patterns of the subjects whose messages it keeps */
    private record Known(StreamConfiguration config, List<String> kept) {}

    private static final List<String> ALL_SUBJECTS = List.of(">");
    private static final int MAX_REMEMBERED_SUBJECTS = 1_000;

    private final JetStreamManagement api;
    private final ServerErrors errors;
    private final NatsSettings settings;
    private final List<Known> streams = new ArrayList<>();
    private final Map<String, StreamConfiguration> bySubject = new HashMap<>();
    private long readNanos = System.nanoTime();

    JetStreams(JetStreamManagement api, ServerErrors errors, NatsSettings settings) {
        this.api = api;
        this.errors = errors;
        this.settings = settings;
    }

    /** Throws if the stream would keep a message at first, but might drop it before a consumer has it. */
    void checkDurability(StreamConfiguration stream) {
        if (stream.getStorageType() == StorageType.Memory && stream.getReplicas() < 2) {
            settings.options()
                    .refuseLoss("the stream " + stream.getName()
                            + " is in the memory of one server, and loses its messages in a restart; use file storage");
        }
        if (stream.getDiscardPolicy() != DiscardPolicy.New && (stream.getMaxMsgs() > 0 || stream.getMaxBytes() > 0)) {
            settings.options()
                    .refuseLoss("the stream " + stream.getName()
                            + " drops unread messages when it is full; give it 'discard: new'");
        }
        if (stream.getMaxMsgsPerSubject() > 0 && !stream.isDiscardNewPerSubject()) {
            settings.options()
                    .refuseLoss("the stream " + stream.getName()
                            + " drops unread messages beyond its max_msgs_per_subject; remove this limit");
        }
    }

    /** Throws unless a stream keeps this subject. Returns nothing if the user may not ask, and has accepted losses. */
    Optional<StreamConfiguration> of(String subject) {
        if (System.nanoTime() - readNanos > Publisher.INSPECTION_NANOS) {
            streams.clear();
            bySubject.clear();
            readNanos = System.nanoTime();
        }
        StreamConfiguration remembered = bySubject.get(subject);
        if (remembered != null || errors.deniedApi().isPresent()) {
            return Optional.ofNullable(remembered);
        }
        try {
            return Optional.of(find(subject));
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            errors.requireReplies();
            String denied = errors.deniedApi()
                    .orElseThrow(() -> new SinkFailure(
                            Outcome.unavailable("JetStream is not available (" + e.getMessage()
                                    + "); check that it is enabled for the server and the account"),
                            e));
            settings.options()
                    .refuseLoss(
                            "the sink cannot see whether the stream keeps its messages; permit the user to publish to "
                                    + denied);
            return Optional.empty();
        }
    }

    private StreamConfiguration find(String subject) throws IOException, JetStreamApiException {
        if (known(subject).isEmpty()) {
            for (StreamInfo info : api.getStreams(subject)) {
                streams.add(new Known(info.getConfiguration(), kept(info.getConfiguration())));
            }
        }
        String shown = settings.routing().shown(subject);
        Known stream = known(subject).orElseThrow(() -> new SinkFailure(missing(shown)));
        String name = stream.config.getName();
        if (stream.config.getNoAck() || stream.config.getSealed()) {
            throw new SinkFailure(Outcome.needsRepair("the stream " + name
                    + " confirms no messages, because it is sealed or has no_ack; use another stream"));
        }
        if (!anyMatches(stream.kept, subject)) {
            settings.options()
                    .refuseLoss("the stream " + name + " has interest retention and no consumer for the subject "
                            + shown + ", so it would confirm messages and drop them; add a consumer");
        }
        if (bySubject.size() < MAX_REMEMBERED_SUBJECTS) {
            bySubject.put(subject, stream.config);
        }
        return stream.config;
    }

    static Outcome missing(String shownSubject) {
        return Outcome.needsRepair("no stream of JetStream stores the subject " + shownSubject
                + "; create one with 'nats stream add', or add the subject to one");
    }

    private Optional<Known> known(String subject) {
        return streams.stream()
                .filter(stream -> anyMatches(stream.config.getSubjects(), subject))
                .findFirst();
    }

    /** The filters of consumers say nothing about our subjects if the stream transforms these. */
    private List<String> kept(StreamConfiguration stream) throws IOException, JetStreamApiException {
        if (stream.getRetentionPolicy() != RetentionPolicy.Interest) {
            return ALL_SUBJECTS;
        }
        return api.getConsumers(stream.getName()).stream()
                .flatMap(consumer -> {
                    List<String> filters = consumer.getConsumerConfiguration().getFilterSubjects();
                    return (filters == null || filters.isEmpty() || stream.getSubjectTransform() != null
                                    ? ALL_SUBJECTS
                                    : filters)
                            .stream();
                })
                .toList();
    }

    private static boolean anyMatches(List<String> patterns, String subject) {
        return patterns.stream().anyMatch(pattern -> Subjects.matches(pattern, subject));
    }
}
