package dev.penstock.broker.cli.backups;

import static dev.penstock.broker.cli.backups.BackupNodes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.Event;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This version restores a backup that the program of a release wrote. The README beside the files describes what it has. */
@Tag("slow")
class ReleasedBackupIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path RELEASE =
            Path.of("src/test/resources/released/56aa7724").toAbsolutePath();
    private static final Map<String, String> SECRETS = Map.of(
            "HOOK_SECRET", "whsec_" + "h".repeat(32), "COPY_PASSWORD", "c".repeat(16), "VIEWER_SECRET", "v".repeat(16));

    @TempDir
    Path directory;

    @Test
    void shouldRestoreAllThatTheReleaseHad() throws Exception {
        // given
        BackupNodes nodes = new BackupNodes(directory);
        String config = nodes.configure("new", "new", BackupNodes.MASTER_KEY);
        JsonNode responses =
                JSON.readTree(RELEASE.resolve("backup-responses.json").toFile());

        // when
        succeed(CliRun.of(
                directory, "backup", "restore", RELEASE.resolve("backup").toString(), "--config", config));

        // then
        nodes.withNode(config, cli -> {
            PenstockClient client =
                    new PenstockClient(URI.create(cli.environment().get("PENSTOCK_URL")), BackupNodes.TOKEN);
            responses.forEachEntry((path, released) -> assertKept(path, released, get(client, path)));
            assertSameSettingsAndSecrets(cli);
            assertThat(client.cluster().history().ancestors()).singleElement().matches(parent -> parent.id() == null);
            assertThat(receive(client, "workers"))
                    .as("the events that are neither acknowledged nor leased")
                    .extracting(Event::action)
                    .containsExactly("update", "delete");
            assertThat(receive(client, "failed"))
                    .as("the dead letter of the group with a mask")
                    .extracting(event -> event.row().path("note").asText())
                    .containsExactly("***");
        });
    }

    private void assertSameSettingsAndSecrets(CliEnvironment cli) {
        Map<String, String> variables = new HashMap<>(cli.environment());
        variables.putAll(SECRETS);
        String file = RELEASE.resolve("backup-resources.yaml").toString();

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
