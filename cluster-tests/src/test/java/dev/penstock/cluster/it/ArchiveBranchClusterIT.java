package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.text.TimeText;
import dev.penstock.client.ClientOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StreamInfo;
import dev.penstock.client.Transform;
import java.io.RandomAccessFile;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The archive of a cluster that was restored from a backup, and what an archive refuses. */
@Tag("slow")
class ArchiveBranchClusterIT extends OnArchivingCluster {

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

    private void assertRefusals() throws Exception {
        assertThat(refused("sinks", "add", "archive", "other", "--table", "*.*", "--target", plain()))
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
}
