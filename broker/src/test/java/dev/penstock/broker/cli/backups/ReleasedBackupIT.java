package dev.penstock.broker.cli.backups;

import static dev.penstock.broker.cli.backups.BackupNodes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.config.ConfigLoader;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.ClusterInfo;
import dev.penstock.client.Event;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.raft.disk.DataDirectory;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This version restores the backups that the programs of releases wrote. The README beside the files describes what they have. */
@Tag("slow")
class ReleasedBackupIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path RELEASES = Path.of("src/test/resources/released").toAbsolutePath();
    private static final Map<String, String> SECRETS = Map.of(
            "HOOK_SECRET", "whsec_" + "h".repeat(32),
            "COPY_PASSWORD", "c".repeat(16),
            "SINK_SECRET", "k".repeat(16),
            "VIEWER_SECRET", "v".repeat(16));

    @TempDir
    Path directory;

    @Test
    void shouldRestoreABackupWithoutAHistory() throws Exception {
        assertRestored(
                "56aa7724",
                6,
                client -> assertThat(client.cluster().history().ancestors())
                        .singleElement()
                        .matches(parent -> parent.id() == null));
    }

    @Test
    void shouldRestoreABackupWithAHistoryTableVersionsAndDocuments() throws Exception {
        assertRestored("ecf96aaf", 6, client -> {
            assertThat(client.cluster().history().ancestors())
                    .extracting(ClusterInfo.Ancestor::id)
                    .containsExactly("2369e045-849a-4b91-bc40-421bcb8d4a03");
            assertThat(receive(client, "documents"))
                    .as("the documents from before and after the migration")
                    .extracting(Event::action)
                    .containsExactly("insert", "insert", "insert", "insert", "read", "read", "read", "delete");
            assertThat(receive(client, "masked"))
                    .filteredOn(event -> event.action().equals("update"))
                    .as("the masked column under the name that the migration gave it")
                    .extracting(event -> event.row().path("remark").asText())
                    .containsExactly("***");
        });
    }

    @Test
    void shouldRestoreABackupWithAMirrorLogicalMessagesAndOrderedLeases() throws Exception {
        assertRestored(
                "0070a35a",
                7,
                client -> assertThat(receive(client, "ordered"))
                        .as("only the update, because the delete waits for the leased insert of its row")
                        .extracting(Event::action)
                        .containsExactly("update"));
    }

    @Test
    void shouldRestoreABackupWithATimerAPacedBackfillAndLimits() throws Exception {
        assertRestored("0308c177", 8, client -> {
            assertThat(receive(client, "reminders"))
                    .as("the firing of the only row that was due and matched")
                    .extracting(event -> event.row().path("_due_at").asText())
                    .containsExactly("2020-01-06T23:00:00+00:00");
            assertThat(receive(client, "limited"))
                    .as("as many as may be in flight, without the row that waits for its backoff")
                    .extracting(event -> event.row().path("id").asInt())
                    .containsExactly(2, 3);
            assertThat(receive(client, "paced"))
                    .as("the first chunk of the backfill")
                    .extracting(Event::action)
                    .hasSize(10)
                    .containsOnly("read");
        });
    }

    @Test
    void shouldRestoreABackupWithHeldRowsAnSqlConditionAndAnExpiredLease() throws Exception {
        assertRestored("96ef670a", 9, client -> {
            assertThat(receive(client, "dunning"))
                    .as("the only invoice that is neither paid, dismissed nor held back")
                    .extracting(event -> event.row().path("id").asInt())
                    .containsExactly(4);
            ReceiveOptions options = ReceiveOptions.upTo(10)
                    .visibleAfter(Duration.ofMinutes(1))
                    .withholdingAbove(1)
                    .withholdingOnlyExpired();
            assertThat(client.receive("crashed", options).messages())
                    .as("the message that has failed, without the next one, whose lease has run out")
                    .extracting(message -> message.event().row().path("id").asInt())
                    .containsExactly(1);
        });
    }

    @Test
    void shouldRestoreABackupWithAnEndAnArchiveAndAFilledStream() throws Exception {
        assertRestored("de9ee5fe", 10, client -> {
            assertThat(receive(client, "bounded"))
                    .as("the orders before the end of the group")
                    .extracting(event -> event.row().path("id").asInt())
                    .containsExactly(1, 2, 3);
            assertThat(receive(client, "replayed"))
                    .as("the range of the fill, without the column that the archive excludes")
                    .noneMatch(event -> event.row().has("amount"))
                    .extracting(Event::action)
                    .containsExactly("insert", "insert", "update", "delete");
        });
    }

    @Test
    void shouldRestoreABackupWithAReplayALaterRetryAndAnUnclaimedMessage() throws Exception {
        assertRestored("8da2b9e5", 11, client -> {
            assertThat(receive(client, "again"))
                    .as("the rest of the replay, without the first order, which was acknowledged")
                    .filteredOn(event -> event.action().equals("insert"))
                    .extracting(event -> event.row().path("id").asInt())
                    .containsExactlyInAnyOrder(2, 3, 4);

            client.retryNow("patient", OptionalLong.empty());
            assertThat(client.receive("patient", ReceiveOptions.upTo(10)).messages())
                    .as(
                            "the order that has waited, whose delivery was not counted, and those that were never delivered")
                    .extracting(message -> message.event().row().path("id") + " " + message.deliveryCount())
                    .containsExactlyInAnyOrder("1 1", "3 1", "4 1");

            ObjectNode file = JSON.createObjectNode();
            file.putArray("queues").addObject().put("name", "letters").put("stream", "main");
            client.resources().apply(file, false, false);
            assertThat(receive(client, "letters"))
                    .as("the message that was sent before its queue existed")
                    .extracting(event -> event.row().path("content").asText())
                    .containsExactly("invitation");
        });
    }

    /** Restores the backup of a release and starts one node. Checks what all these backups have, and then {@code further}. */
    private void assertRestored(String release, int restoredLevel, Consumer<PenstockClient> further) throws Exception {
        // given
        Path files = RELEASES.resolve(release);
        BackupNodes nodes = new BackupNodes(directory);
        String config = nodes.configure("new", "new", BackupNodes.MASTER_KEY);
        JsonNode responses =
                JSON.readTree(files.resolve("backup-responses.json").toFile());

        // when
        succeed(CliRun.of(
                directory, "backup", "restore", files.resolve("backup").toString(), "--config", config));

        // then
        Path data = ConfigLoader.load(directory.resolve(config), Map.of())
                .config()
                .node()
                .dataDir();
        try (DataDirectory restored = DataDirectory.open(data)) {
            assertThat(restored.restored().orElseThrow().featureLevel()).isEqualTo(restoredLevel);
        }
        nodes.withNode(config, cli -> {
            PenstockClient client =
                    new PenstockClient(URI.create(cli.environment().get("PENSTOCK_URL")), BackupNodes.TOKEN);
            responses.forEachEntry((path, released) -> assertKept(path, released, get(client, path)));
            assertSameSettingsAndSecrets(
                    cli, files.resolve("backup-resources.yaml").toString());
            assertThat(receive(client, "workers"))
                    .as("the events that are neither acknowledged nor leased")
                    .extracting(Event::action)
                    .containsExactly("update", "delete");
            assertThat(receive(client, "failed"))
                    .as("the dead letter of the group with a mask")
                    .extracting(event -> event.row().path("note").asText())
                    .containsExactly("***");
            further.accept(client);
        });
    }

    private void assertSameSettingsAndSecrets(CliEnvironment cli, String file) {
        Map<String, String> variables = new HashMap<>(cli.environment());
        variables.putAll(SECRETS);

        CliRun plan = CliRun.of(
                new CliEnvironment(variables, directory), "plan", "-f", file, "--prune", "--detailed-exitcode");

        assertThat(plan.exitCode()).as(plan.out() + plan.err()).isZero();
    }

    /** Objects may have gained members. */
    private static void assertKept(String path, JsonNode released, JsonNode today) {
        if (released.isObject() && today.isObject()) {
            released.forEachEntry((name, value) -> assertKept(path + "." + name, value, today.path(name)));
        } else if (released.isArray() && today.isArray() && released.size() == today.size()) {
            for (int i = 0; i < released.size(); i++) {
                assertKept(path + "[" + i + "]", released.get(i), today.get(i));
            }
        } else {
            assertThat(today).as(path).isEqualTo(released);
        }
    }

    private static JsonNode get(PenstockClient client, String path) {
        try {
            return JSON.readTree(client.json(path));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Event> receive(PenstockClient client, String group) {
        return client.receive(group, ReceiveOptions.upTo(10)).messages().stream()
                .map(Message::event)
                .toList();
    }
}
