package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.local.process.FileTrees;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sinks of each type that the node lists, with their destinations on loopback, which the node must allow. Postgres,
 * Kafka and the queues are real, so a test that uses this has the tag {@code sinks}. The others are an {@link AcceptingServer}.
 */
final class EverySink implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final PenstockClient client;
    private final AcceptingServer server = new AcceptingServer();
    private final List<Closeable> destinations = new ArrayList<>(List.of(server));
    private final List<String> groups = new ArrayList<>();

    private EverySink(PenstockClient client) throws IOException {
        this.client = client;
    }

    /** Starts the destinations and creates the sinks, which get the events that come afterwards. */
    static EverySink start(PenstockClient client, String stream) throws Exception {
        EverySink all = new EverySink(client);
        try {
            all.create(stream);
            return all;
        } catch (Exception | AssertionError e) {
            all.close();
            throw e;
        }
    }

    private void create(String stream) throws Exception {
        for (JsonNode type : JSON.readTree(client.json("/v1/sink-types")).required("types")) {
            for (SinkDestination.Sink sink : sinksOf(type.required("name").asText())) {
                Map<String, Object> settings = new HashMap<>(sink.settings());
                settings.put("timeout", "2m");
                if (!List.of("webhook", "archive").contains(sink.type())) {
                    // An event beyond the limits of a destination would otherwise hold its sink.
                    settings.putIfAbsent("max_deliveries", 10);
                }
                groups.add("every-" + sink.name());
                client.sinks()
                        .create(
                                GroupSpec.named("every-" + sink.name())
                                        .ofTables(List.of("*.*"))
                                        .on(stream),
                                sink.type(),
                                settings);
            }
        }
    }

    private List<SinkDestination.Sink> sinksOf(String type) throws Exception {
        return switch (type) {
            case "postgres" -> closedLater(new PostgresDestination()).sinks();
            case "kafka" -> {
                KafkaDestination kafka = closedLater(new KafkaDestination());
                kafka.allowLargestRecords();
                yield kafka.sinks().subList(0, 1);
            }
            case "elasticsearch", "opensearch", "meilisearch", "typesense" ->
                List.of(new SinkDestination.Sink(
                        type,
                        type,
                        Map.of(
                                "endpoint",
                                server.url(),
                                "api_key",
                                "any-key",
                                "accept",
                                List.of("unordered_destination"))));
            case "sqs", "sns", "redis", "rabbitmq", "nats" -> queueSinks(type);
            case "archive" -> {
                Path directory = Files.createTempDirectory("penstock-archive-");
                destinations.add(() -> FileTrees.delete(directory));
                yield List.of(new SinkDestination.Sink(
                        type, type, Map.of("target", directory.toString(), "file_age", "1s", "backfill_every", "0")));
            }
            case "webhook" ->
                List.of(new SinkDestination.Sink(
                        type, type, Map.of("url", server.url() + "/hook", "format", "cloudevents", "batch_size", 10)));
            default -> throw new AssertionError("EverySink needs a destination for the type of sink " + type);
        };
    }

    private List<SinkDestination.Sink> queueSinks(String type) throws Exception {
        Path directory = Files.createTempDirectory("penstock-queue-");
        QueueDestination queue = QueueDestination.start(type, directory, false);
        destinations.add(queue);
        destinations.add(() -> FileTrees.delete(directory));
        SinkDestination.Sink sink = new SinkDestination.Sink(type, type, queue.settings());
        return queue instanceof RedisQueue redis
                ? List.of(sink, new SinkDestination.Sink("cache", type, redis.cacheSettings()))
                : List.of(sink);
    }

    private <T extends SinkDestination> T closedLater(T destination) {
        destinations.add(destination::close);
        return destination;
    }

    /** Returns the names of the sinks , which are those of their groups. */
    List<String> groups() {
        return List.copyOf(groups);
    }

    /** Waits until each event below the offset is delivered or a dead letter. It fails at once if a sink is disabled. */
    void awaitSettled(long endOffset, Duration timeout) {
        for (String group : groups) {
            String path = "/v1/sinks/" + group;
            await(group)
                    .atMost(timeout)
                    .pollInterval(Duration.ofMillis(500))
                    .failFast(() -> assertThat(client.group(group).state())
                            .as(() -> client.json(path))
                            .isEqualTo("active"))
                    .untilAsserted(
                            () -> assertThat(Long.parseLong(client.group(group).floor()))
                                    .as(() -> client.json(path))
                                    .isGreaterThanOrEqualTo(endOffset));
        }
    }

    /** Returns the JSON of each dead letter, without its event, after the name of its group. */
    List<String> deadLetters() throws IOException {
        List<String> all = new ArrayList<>();
        for (String group : groups) {
            JSON.readTree(client.json("/v1/groups/" + group + "/dead-letters"))
                    .required("dead_letters")
                    .forEach(letter -> all.add(group + ": " + letter));
        }
        return all;
    }

    @Override
    public void close() throws IOException {
        for (Closeable destination : destinations) {
            destination.close();
        }
    }
}
