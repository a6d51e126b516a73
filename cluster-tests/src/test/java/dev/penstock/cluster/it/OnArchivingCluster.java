package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.config.S3Settings;
import dev.penstock.base.config.Secret;
import dev.penstock.broker.features.backups.BackupTargets;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.DirectoryTarget;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.SeaweedServer;
import dev.penstock.testkit.TestPostgres;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Nodes of their own, whose sink {@code plain} archives the {@link ArchivedItems} in a directory. */
abstract class OnArchivingCluster extends OnBackedUpCluster {
    private static final ObjectMapper JSON = new ObjectMapper();

    final ArchivedItems items = new ArchivedItems();

    void start(int nodes, String backfillEvery) throws Exception {
        postgres = TestPostgres.started();
        cluster = InProcessCluster.own(nodes, postgres, items);
        cluster.awaitReady();
        items.createSecondSlot();
        penstock(
                "sinks",
                "add",
                "archive",
                "plain",
                "--table",
                "*.*",
                "--target",
                plain(),
                "--file-age",
                "1s",
                "--backfill",
                "--backfill-every",
                backfillEvery);
    }

    void assertSameBytesAsTheLiveStream() throws Exception {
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

    void awaitBackfills(int done) {
        await().atMost(TIMEOUT)
                .until(() -> client().sources().backfills("main").stream()
                                .filter(one -> one.state().equals("done"))
                                .count()
                        >= done);
    }

    void awaitArchived(String sink) {
        client().waitFor(sink, TIMEOUT);
    }

    String plain() {
        return directory.resolve("plain").toString();
    }

    /** Reads all files of events as a warehouse does, which knows nothing of their descriptions. */
    static List<JsonNode> eventsIn(Map<String, Object> access) throws IOException {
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
                new String(lines, UTF_8).lines().map(OnArchivingCluster::parse).forEach(events::add);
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

    static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
