package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.config.ConfigLoader;
import dev.penstock.base.config.ConfigRefused;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.documents.DocumentRequest;
import dev.penstock.broker.features.documents.DocumentSettings;
import dev.penstock.broker.node.Node;
import dev.penstock.broker.node.NodeSettings;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The process of {@link MadeUpSettingsIT}, which runs a node and uses the settings {@code made_up} and {@code made_up_pin}. */
record MadeUpSettings(Path home, URI node) {
    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    private static final String CONFIGURATION = """
            cluster: { id: c1, secret: { value: %1$s }, master_key: { value: key-%1$s } }
            node: { id: n1, data_dir: data }
            http: { bind: '127.0.0.1:%2$d' }
            raft: { bind: '127.0.0.1:%3$d' }
            keys: [{ id: admin, secret: %1$s, scopes: [admin] }, { id: view, secret: %1$s, scopes: [view] }]
            """;

    private static final String RESOURCES = """
            sources: [{ name: sources, url: '%s', tables: [public.notes], made_up: 41, made_up_pin: 4711 }]
            groups: [{ name: groups, made_up: 41, made_up_pin: 4711 }]
            timers: [{ name: timers, table: notes, due: at, made_up: 41, made_up_pin: 4711 }]
            documents: [{ name: documents, root: notes, made_up: 41, made_up_pin: 4711 }]
            """;

    public static void main(String[] arguments) throws Exception {
        Path home = Path.of(arguments[0]);
        int port = Integer.parseInt(arguments[1]);
        Path file = Files.writeString(home.resolve("penstock.yaml"), CONFIGURATION.formatted(SECRET, port, port + 100));
        checkConfiguration(file, arguments[2]);
        checkLevel();
        Node node = Node.open(ConfigLoader.load(file, TestCluster.LONG_WAITS).config());
        try (node) {
            new MadeUpSettings(home, URI.create("http://127.0.0.1:" + port)).check(arguments[2]);
        }
    }

    private static void checkConfiguration(Path file, String database) throws ConfigRefused {
        NodeConfig config = ConfigLoader.load(
                        file, Map.of("PENSTOCK_SOURCE__URL", database, "PENSTOCK_SOURCE__MADE_UP", "40"))
                .config();
        Setting<?> madeUp = CaptureSettings.ALL.stream()
                .filter(setting -> setting.name().equals("made_up"))
                .findFirst()
                .orElseThrow();

        Object value = NodeSettings.sources(config).get(0).options().getOrDefault(madeUp);

        assertThat(value).isEqualTo(40);
    }

    private static void checkLevel() {
        DocumentRequest usual =
                DocumentRequest.ofDocuments(SettingValues.of(DocumentSettings.ALL, Map.of("root", "notes")));
        DocumentRequest newer = usual.changedBy(SettingValues.of(DocumentSettings.ALL, Map.of("made_up", 4)));

        usual.requireLevels(() -> 8);
        assertThatThrownBy(() -> newer.requireLevels(() -> 8)).hasMessageContaining("'made_up' can be set when");
    }

    private void check(String database) throws IOException {
        Path file = Files.writeString(home.resolve("resources.yaml"), RESOURCES.formatted(database));
        run("apply", "-f", file.toString());
        assertThat(get("admin", "/v1/audit").findValuesAsText("made_up")).containsExactly("41", "41", "41", "41");
        JsonNode openApi = get("admin", "/openapi.json");

        for (String kind : List.of("groups", "timers", "documents", "sources")) {
            String body = openApi.path("paths")
                    .path("/v1/" + kind)
                    .at("/post/requestBody")
                    .findValue("$ref")
                    .asText();
            assertThat(openApi.at(body.substring(1) + "/properties/made_up/description")
                            .asText())
                    .as(kind)
                    .isEqualTo("Is made up. Default: 3.");
            checkChange(kind);
        }

        assertThat(run("export").lines().map(String::strip))
                .filteredOn("made_up: 42"::equals)
                .hasSize(4);
        assertThat(get("admin", "/v1/audit").findValuesAsText("made_up_pin")).containsOnly("(not recorded)");
    }

    private void checkChange(String kind) throws IOException {
        String path = "/v1/" + kind + "/" + kind;
        assertThat(get("admin", path).toString()).contains("\"made_up\":41");

        run(kind, "update", kind, "--made-up", "42");

        assertThat(get("admin", path).toString()).contains("\"made_up\":42", "\"made_up_pin\":4711");
        assertThat(get("view", path).toString()).contains("\"made_up\":42").doesNotContain("\"made_up_pin\":");
        assertThat(get("admin", "/v1/audit?limit=1").toString()).contains("PATCH /v1/" + kind, "\"made_up\":\"42\"");
    }

    private JsonNode get(String key, String path) throws IOException {
        return new ObjectMapper().readTree(new PenstockClient(node, key + "." + SECRET).json(path));
    }

    private String run(String... command) {
        CliRun run = CliRun.of(
                home,
                Stream.concat(Stream.of(command), Stream.of("--url", node.toString(), "--token", "admin." + SECRET))
                        .toArray(String[]::new));
        assertThat(run.exitCode()).as("%s", run).isZero();
        return run.out();
    }
}
