package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.deploy.Containers.Container;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lays out the volumes and variables of one pod as the kubelet does, and runs its containers. In the given directory, {@code
 * secrets/NAME} has the entries of a Secret and {@code claims/NAME} is a persistent volume. One thread.
 */
final class Pod {
    private final Containers containers;
    private final Path directory;
    private final Release release;
    private final String name;
    private final String host;
    private final JsonNode spec;
    private final Map<String, Path> volumes = new HashMap<>();
    private Shell.Job node;

    Pod(Containers containers, Path directory, Release release, String name) throws IOException {
        this.containers = containers;
        this.directory = directory;
        this.release = release;
        this.name = name;
        JsonNode set = release.object("StatefulSet", "shop").get("spec");
        host = name + "." + set.get("serviceName").asText();
        spec = set.at("/template/spec");
        for (JsonNode claim : set.get("volumeClaimTemplates")) {
            String volume = claim.at("/metadata/name").asText();
            volumes.put(volume, Files.createDirectories(directory.resolve("claims/" + volume + "-" + name)));
        }
        for (JsonNode volume : spec.get("volumes")) {
            volumes.put(volume.get("name").asText(), layOut(volume));
        }
    }

    /** Runs the init containers, and returns their output. */
    String initialize() throws Exception {
        StringBuilder output = new StringBuilder();
        for (JsonNode container : spec.get("initContainers")) {
            output.append(containers.run(container(container), Containers.texts(container.path("args"))));
        }
        return output.toString();
    }

    Pod start() throws Exception {
        initialize();
        node = containers.start(container(spec.at("/containers/0")), Containers.texts(spec.at("/containers/0/args")));
        return this;
    }

    Shell.Job node() {
        return node;
    }

    void awaitReady() throws IOException {
        containers.awaitReady(host, node);
    }

    Shell.Job startPreStopHook() throws IOException {
        List<String> hook = Containers.texts(spec.requiredAt("/containers/0/lifecycle/preStop/exec/command"));
        return containers.start(container(spec.at("/containers/0")).withEntrypoint(hook), List.of());
    }

    /** The directories that any of its containers can read. */
    List<Path> mounted() throws IOException {
        List<Path> all = new ArrayList<>();
        for (JsonNode container : spec.findParents("volumeMounts")) {
            all.addAll(container(container).mounts().values());
        }
        return all;
    }

    private Path layOut(JsonNode volume) throws IOException {
        if (volume.has("persistentVolumeClaim")) {
            return directory.resolve(
                    "claims/" + volume.at("/persistentVolumeClaim/claimName").asText());
        }
        Path root = Files.createTempDirectory(directory, name);
        if (volume.has("configMap")) {
            JsonNode files = release.object(
                            "ConfigMap", volume.at("/configMap/name").asText())
                    .required("data");
            for (Map.Entry<String, JsonNode> file : files.properties()) {
                write(root.resolve(file.getKey()), file.getValue().asText());
            }
        } else if (!volume.has("emptyDir")) {
            for (JsonNode source : volume.requiredAt("/projected/sources")) {
                project(source, root);
            }
        }
        return root;
    }

    private void project(JsonNode source, Path root) throws IOException {
        for (JsonNode item : source.at("/downwardAPI/items")) {
            write(root.resolve(item.get("path").asText()), field(item));
        }
        for (JsonNode item : source.at("/secret/items")) {
            String content = entries(source.get("secret")).get(item.get("key").asText());
            if (content == null) {
                assertThat(source.at("/secret/optional").asBoolean())
                        .as("%s is optional", item)
                        .isTrue();
            } else {
                write(root.resolve(item.get("path").asText()), content);
            }
        }
    }

    private Container container(JsonNode container) throws IOException {
        Map<String, String> environment = new HashMap<>();
        for (JsonNode source : container.path("envFrom")) {
            environment.putAll(entries(source.required("secretRef")));
        }
        for (JsonNode variable : container.path("env")) {
            environment.put(
                    variable.get("name").asText(),
                    variable.has("value") ? variable.get("value").asText() : field(variable.get("valueFrom")));
        }
        Map<String, Path> mounts = new HashMap<>();
        for (JsonNode mount : container.get("volumeMounts")) {
            String subPath = Pattern.compile("\\$\\((\\w+)\\)")
                    .matcher(mount.path("subPathExpr").asText())
                    .replaceAll(variable -> environment.get(variable.group(1)));
            mounts.put(
                    mount.get("mountPath").asText(),
                    volumes.get(mount.get("name").asText()).resolve(subPath));
        }
        return new Container(host, Containers.texts(container.path("command")), environment, mounts);
    }

    private String field(JsonNode source) {
        assertThat(source.at("/fieldRef/fieldPath").asText()).isEqualTo("metadata.name");
        return name;
    }

    private Map<String, String> entries(JsonNode reference) throws IOException {
        Path secret = directory.resolve("secrets/" + reference.get("name").asText());
        Map<String, String> entries = new HashMap<>();
        if (Files.exists(secret) || !reference.path("optional").asBoolean()) {
            try (Stream<Path> files = Files.list(secret)) {
                for (Path file : files.toList()) {
                    entries.put(file.getFileName().toString(), Files.readString(file));
                }
            }
        }
        return entries;
    }

    private static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }
}
