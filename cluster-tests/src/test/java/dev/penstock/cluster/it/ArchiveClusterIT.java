package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.text.TimeText;
import dev.penstock.client.Fills;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Sinks;
import dev.penstock.client.StartAt;
import dev.penstock.client.Transform;
import dev.penstock.testkit.SeaweedServer;
import java.net.URI;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** The archive is judged by a second slot, by DuckDB beside snapshots of Postgres, and by the bytes that a bucket was sent. */
@Tag("slow")
@Order(2)
class ArchiveClusterIT extends OnArchivingCluster {

    private static final Map<String, String> SMALL_FILES =
            Map.of("file_size", "32KiB", "file_age", "1s", "backfill_every", "0");

    private final List<ArchivedItems.Snapshot> snapshots = new ArrayList<>();

    /** Promise 12: An archive has each event exactly once, and the name of a file always means the same bytes. */
    @Test
    void shouldHaveEachEventOnceThroughCrashesLateUploadsAndAnOutageAndReplayIt() throws Exception {
        assumeTrue(
                SeaweedServer.isInstalled() && ArchivedItems.isInstalled("duckdb"),
                "weed and duckdb are not installed");
        SeaweedServer server = new SeaweedServer(Files.createDirectory(directory.resolve("weed")));
        try (BucketRelay bucket = new BucketRelay(server.endpoint.getPort())) {
            start(3, "0");
            Map<String, Object> lake = createLake(bucket);

            changeThroughCrashes(bucket);
            assertSameBytesAsTheLiveStream();
            changeWithoutTheBucket(bucket);

            assertThat(bucket.keptBack)
                    .hasSize(2)
                    .allSatisfy(late ->
                            assertThat(new String(bucket.deliver(late), UTF_8)).startsWith("HTTP/1.1 200"));
            assertThat(bucket.uploads.values())
                    .allSatisfy(digests -> assertThat(digests).hasSize(1));
            assertThat(bucket.methods).containsOnly("PUT", "GET");
            List<JsonNode> archived = eventsIn(lake);
            assertThat(ArchivedItems.changesIn(archived.stream())).isEqualTo(items.committed());
            assertThat(offsets(archived))
                    .isEqualTo(LongStream.range(0, cluster.logEnd()).boxed().toList());
            assertThat(archived).noneMatch(event -> event.toString().contains("secret-"));
            assertDuckDbKnowsThePast();
            assertALaterNameHidesAColumn();
            assertAnSdkGetsARangeOnce(bucket, lake, archived);
        } finally {
            server.stop();
        }
    }

    private Map<String, Object> createLake(BucketRelay bucket) {
        Map<String, Object> access = Map.of(
                "target",
                "s3://lake/shop",
                "endpoint",
                bucket.endpoint(),
                "access_key_id",
                SeaweedServer.KEY_ID,
                "secret_access_key",
                SeaweedServer.SECRET);
        Map<String, Object> settings = new HashMap<>(access);
        settings.putAll(SMALL_FILES);
        settings.put("start", "earliest");
        settings.put("transform", Transform.none().exclude("public.items", "card"));
        await().atMost(TIMEOUT)
                .until(() -> client().sinks().test(GroupSpec.named("lake"), "archive", settings), Sinks.Tested::ok);
        client().sinks().create(GroupSpec.named("lake").ofTables(List.of("*.*")), "archive", settings);
        return access;
    }

    /** Each leader dies while the bucket has not got its last upload. */
    private void changeThroughCrashes(BucketRelay bucket) throws Exception {
        items.change(5);
        awaitBackfills(1);
        items.change(3);
        snapshots.add(items.snapshot("card, note"));
        for (String folder : List.of("/events/", "/files/")) {
            cluster.crashLeader(() -> {
                int kept = bucket.keptBack.size();
                bucket.keepsBack =
                        line -> line.startsWith("PUT") && line.contains(folder) && bucket.keptBack.size() == kept;
                items.change(3);
                await().atMost(TIMEOUT).until(() -> bucket.keptBack.size() > kept);
            });
            items.change(3);
        }
        cluster.startStopped();
        awaitArchived("plain");
        postgres.execute(
                "alter table items rename card to pan",
                "alter table items add grade int default 7",
                "update items set note = 'new' where id % 4 = 0");
        items.change(3);
        snapshots.add(items.snapshot("pan, note, grade"));
        postgres.execute("truncate items");
        items.change(3);
        snapshots.add(items.snapshot("pan, note, grade"));
        items.insert(1);
        awaitArchived("plain");
    }

    private void changeWithoutTheBucket(BucketRelay bucket) throws Exception {
        awaitArchived("lake");
        long archived = cluster.logEnd();
        bucket.showsAPage = line -> true;
        items.change(3);
        assertThat(cluster.send(0, "PATCH", "/v1/streams/main", "{\"retention\":{\"bytes\":1}}")
                        .statusCode())
                .isEqualTo(200);
        awaitAlerts(alerts -> alerts.contains("sink_failing"));
        await().atMost(TIMEOUT)
                .until(() -> Long.parseLong(client().stream("main").earliest()), Long.valueOf(archived)::equals);
        bucket.showsAPage = line -> false;
        awaitArchived("lake");
        awaitArchived("plain");
        assertThat(cluster.get(0, "/v1/streams/main/events?offset=17"))
                .contains("OFFSET_TRIMMED", "penstock archive fill --sink plain --at 0000000000000017");
    }

    private void assertDuckDbKnowsThePast() throws Exception {
        for (ArchivedItems.Snapshot snapshot : snapshots) {
            String query = penstock("archive", "sql", plain(), "--table", "public.items", "--as-of", snapshot.time());
            assertThat(ArchivedItems.rowsInDuckDb(snapshot, query)).isEqualTo(snapshot.rows());
        }
        String changes = penstock("archive", "sql", plain(), "--table", "items");
        assertThat(ArchivedItems.duckDb("select _action || ' ' || coalesce(id::text, '') from (" + changes
                        + ") where _action <> 'read' order by _offset;"))
                .isEqualTo(items.committed());
    }

    private void assertALaterNameHidesAColumn() {
        penstock(
                "archive",
                "fill",
                "--sink",
                "plain",
                "--name",
                "early",
                "--until",
                snapshots.get(0).time());
        penstock(
                "groups",
                "create",
                "careful",
                "--stream",
                "main.early",
                "--at",
                "earliest",
                "--ordering",
                "key",
                "--exclude",
                "public.items=pan");

        assertThat(client().receive("careful", ReceiveOptions.upTo(100)).messages())
                .isNotEmpty()
                .noneMatch(message -> message.event().toString().contains("secret-"));
    }

    private void assertAnSdkGetsARangeOnce(BucketRelay bucket, Map<String, Object> lake, List<JsonNode> archived)
            throws Exception {
        Instant from = TimeText.withZone(snapshots.get(0).time()).orElseThrow();
        Instant until = TimeText.withZone(snapshots.get(1).time()).orElseThrow();
        List<JsonNode> wanted = archived.stream()
                .filter(event -> !event.path("action").asText().equals("schema"))
                .filter(event ->
                        commitOf(event).isAfter(from) && commitOf(event).isBefore(until))
                .toList();
        AtomicInteger reads = new AtomicInteger();
        bucket.drops = line -> line.startsWith("GET /lake/shop/events/") && reads.incrementAndGet() > 1;
        client().fills().begin("hour", Map.of("archive", lake), StartAt.time(from), StartAt.time(until));
        cluster.crashLeader(() -> await().atMost(TIMEOUT).until(() -> reads.get() > 1));
        bucket.drops = line -> false;
        await().atMost(TIMEOUT).until(() -> client().fills().list().stream().allMatch(Fills.Fill::done));
        client().createGroup(
                        GroupSpec.named("again").inAnyOrder().on("main.hour").from(StartAt.earliest()));

        List<JsonNode> received = new ArrayList<>();
        URI node = cluster.urls().get(cluster.electedLeader());
        try (SqsClient sqs = SdkDrains.client(node, cluster)) {
            String queue = sqs.getQueueUrl(named -> named.queueName("again")).queueUrl();
            List<Message> got;
            do {
                got = sqs.receiveMessage(ask -> ask.queueUrl(queue)
                                .maxNumberOfMessages(10)
                                .visibilityTimeout(600)
                                .waitTimeSeconds(1))
                        .messages();
                got.forEach(message -> received.add(parse(message.body())));
            } while (!got.isEmpty());
        }
        assertThat(received).isEqualTo(wanted);
    }

    private static List<Long> offsets(List<JsonNode> events) {
        return events.stream().map(event -> event.path("offset").asLong()).toList();
    }

    private static Instant commitOf(JsonNode event) {
        return Instant.parse(event.at("/metadata/commit_timestamp").asText());
    }
}
