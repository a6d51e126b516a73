package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.config.S3Settings;
import dev.penstock.base.config.Secret;
import dev.penstock.base.text.TimeText;
import dev.penstock.broker.features.backups.BackupTargets;
import dev.penstock.client.ClientOptions;
import dev.penstock.client.Fills;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Sinks;
import dev.penstock.client.StartAt;
import dev.penstock.client.StreamInfo;
import dev.penstock.client.Transform;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.DirectoryTarget;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.SeaweedServer;
import dev.penstock.testkit.TestPostgres;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** The archive is judged by a second slot, by DuckDB beside snapshots of Postgres, and by the bytes that a bucket was sent. */
@Tag("slow")
@Order(2)
class ArchiveClusterIT extends OnBackedUpCluster {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, String> SMALL_FILES =
            Map.of("file_size", "32KiB", "file_age", "1s", "backfill_every", "0");

    private final ArchivedItems items = new ArchivedItems();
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

    /** Promise 12: An archive has each event exactly once, and the name of a file always means the same bytes. */
    @Test
    void shouldBranchAfterARestoreAndRefuseWhatAGapHides() throws Exception {
        start(1, "30d");
        items.change(2);
        awaitArchived("plain");
        penstock("backup", "create", target());
        items.change(2);
        String inGap = items.snapshot("note").time();
        items.insert(1);
        awaitArchived("plain");
        List<Path> ofParent = filesIn(Path.of(plain()));
        List<JsonNode> lost = eventsIn(Map.of("target", plain()));
        await().atMost(TIMEOUT)
                .until(
                        () -> postgres.query("select count(*) from pg_logical_slot_peek_changes('second', null, null)"
                                + " where xid::text <> '0' and lsn > '" + slotPosition() + "'"),
                        List.of("0")::equals);

        restore(1);
        awaitAlerts(alerts -> alerts.contains("source_stopped"));
        penstock("sources", "resync", "main", "--yes", "--accept", "shared_backfill");
        awaitBackfills(2);
        items.change(1);
        awaitArchived("plain");

        String history = filesIn(Path.of(plain(), "events")).stream()
                .filter(file -> !ofParent.contains(file))
                .map(file -> file.getParent().getFileName().toString())
                .distinct()
                .collect(Collectors.joining());
        assertThat(eventsIn(Map.of("target", plain())).stream()
                        .map(event -> event.path("offset").asText()))
                .doesNotHaveDuplicates();
        assertThat(eventsIn(Map.of("target", plain()))).containsAll(lost);
        assertThat(refused("archive", "verify", plain())).contains("several histories", history);
        assertThat(penstock("archive", "verify", plain(), "--history", history))
                .contains(" with " + client().stream("main").events() + " events");
        assertSameBytesAsTheLiveStream();
        assertThat(refused("archive", "sql", plain(), "--history", history, "--table", "items", "--as-of", inGap))
                .contains("changes were lost in the gap");
        assertThat(Instant.parse(
                        client().sinks().tables("plain").at("/tables/0/from").asText()))
                .isAfter(TimeText.withZone(inGap).orElseThrow());
        assertThat(penstock("archive", "sql", plain(), "--history", history, "--table", "items", "--as-of", "latest"))
                .contains("read_csv");
        assertRefusals();
    }

    private void start(int nodes, String backfillEvery) throws Exception {
        postgres = TestPostgres.started();
        cluster = InProcessCluster.own(nodes, postgres, items);
        cluster.awaitReady();
        items.createSecondSlot();
        penstock(
                "sinks",
                "add",
                "archive",
                "plain",
                "--target",
                plain(),
                "--file-age",
                "1s",
                "--backfill",
                "--backfill-every",
                backfillEvery);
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
        client().sinks().create(GroupSpec.named("lake"), "archive", settings);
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

    private void assertSameBytesAsTheLiveStream() throws Exception {
        penstock("archive", "fill", "--sink", "plain", "--name", "all");
        int leader = cluster.electedLeader();
        long end = Long.parseLong(client().stream("main").latest());
        for (String offset = "0"; Long.parseLong(offset) < end; ) {
            String page = "/events?limit=1000&offset=" + offset;
            String live = cluster.get(leader, "/v1/streams/main" + page);
            assertThat(cluster.get(leader, "/v1/streams/main.all" + page)).isEqualTo(live);
            offset = JSON.readTree(live).path("next").asText();
        }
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

    private void assertRefusals() throws Exception {
        assertThat(refused("sinks", "add", "archive", "other", "--target", plain()))
                .contains("archive of another cluster or sink");
        assertThat(refused("sinks", "add", "archive", "few", "--target", plain() + "2", "--table", "public.items"))
                .contains("cannot have a filter");
        assertThat(refused("groups", "seek", "plain", "--at", "earliest", "--yes"))
                .contains("cannot be moved");
        assertThat(refused("archive", "fill", "--sink", "plain", "--at", "1", "--name", "all"))
                .contains("has another range");
        assertThat(penstock(
                        "plan",
                        "--file",
                        Files.writeString(directory.resolve("all.yaml"), penstock("export"))
                                .toString(),
                        "--detailed-exitcode"))
                .doesNotContain("plain");

        String reader = client().createKey("reader", List.of("read:main")).token();
        PenstockClient asReader = new PenstockClient(cluster.urls(), reader, ClientOptions.defaults());
        assertThat(asReader.streams()).extracting(StreamInfo::name).containsExactly("main", "main.all");
        String token = asReader.streamTokens()
                .create("main", GroupSpec.named("any").ofTables(List.of("*.*")), Transform.none(), Duration.ofHours(1))
                .token();
        assertThat(HttpClient.newHttpClient()
                        .send(
                                HttpRequest.newBuilder(cluster.uri(0, "/v1/streams/main.all?offset=-1&token=" + token))
                                        .build(),
                                HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(403);

        Path first = filesIn(Path.of(plain(), "events")).stream()
                .filter(file -> file.toString().contains("/0000000000000000-"))
                .findFirst()
                .orElseThrow();
        try (RandomAccessFile sparse = new RandomAccessFile(first.toFile(), "rw")) {
            sparse.setLength(Files.getFileStore(first).getTotalSpace());
        }
        assertThat(refused("archive", "fill", "--sink", "plain")).contains("the smallest disk has room for");
        Files.delete(first);
        assertThat(refused("archive", "fill", "--sink", "plain")).contains(first.getFileName() + " is missing");
        penstock("streams", "rm", "main.all", "--yes");
        assertThat(client().fills().list()).isEmpty();
    }

    private void awaitBackfills(int done) {
        await().atMost(TIMEOUT)
                .until(() -> client().sources().backfills("main").stream()
                                .filter(one -> one.state().equals("done"))
                                .count()
                        >= done);
    }

    private void awaitArchived(String sink) {
        client().waitFor(sink, TIMEOUT);
    }

    private String plain() {
        return directory.resolve("plain").toString();
    }

    /** Reads all files of events as a warehouse does, which knows nothing of their descriptions. */
    private static List<JsonNode> eventsIn(Map<String, Object> access) throws IOException {
        List<JsonNode> events = new ArrayList<>();
        try (BackupTarget target =
                BackupTargets.open((String) access.get("target"), () -> server(access), Optional.empty())) {
            Stream<String> names = target instanceof DirectoryTarget local
                    ? filesIn(local.root().resolve("events")).stream()
                            .map(file -> local.root().relativize(file).toString())
                    : target.list("events/").keySet().stream();
            for (String name : names.toList()) {
                byte[] lines = new GZIPInputStream(
                                new ByteArrayInputStream(target.read(name).orElseThrow()))
                        .readAllBytes();
                new String(lines, UTF_8).lines().map(ArchiveClusterIT::parse).forEach(events::add);
            }
        }
        return events;
    }

    private static S3Settings server(Map<String, Object> access) {
        return new S3Settings(
                (String) access.get("endpoint"),
                Optional.empty(),
                Optional.of(SeaweedServer.KEY_ID),
                Optional.of(new Secret.Inline(SeaweedServer.SECRET)),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static List<Long> offsets(List<JsonNode> events) {
        return events.stream().map(event -> event.path("offset").asLong()).toList();
    }

    private static Instant commitOf(JsonNode event) {
        return Instant.parse(event.at("/metadata/commit_timestamp").asText());
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
