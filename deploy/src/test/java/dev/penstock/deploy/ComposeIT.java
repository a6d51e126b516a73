package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.deploy.Containers.Container;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the services of the compose file as Compose resolves them, with an embedded Postgres in place of that image. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class ComposeIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    @TempDir
    Path directory;

    private JsonNode services;

    @BeforeEach
    void resolve() throws Exception {
        try (Shell shell = new Shell(directory)) {
            shell.assumeInstalled("docker-compose");
            shell.export("DOCKER_HOST", "unix://" + directory.resolve("no-engine"));
            shell.export("DOCKER_CONFIG", directory);
            shell.run(
                    "PENSTOCK_DB_PASSWORD=first POSTGRES_PASSWORD=second docker-compose -f \"$DEPLOY/compose.yaml\" config >resolved.yaml");
        }
        services = new YAMLMapper()
                .readTree(directory.resolve("resolved.yaml").toFile())
                .get("services");
    }

    @Test
    void shouldBuildTheImageOnceAndNeverPullIt() {
        assertThat(services.findParents("build")).containsExactly(services.get("init"));
        assertThat(NODES).map(services::get).allSatisfy(node -> {
            assertThat(node.path("image").asText())
                    .isEqualTo(services.at("/init/image").asText());
            assertThat(node.path("pull_policy").asText()).isEqualTo("never");
            assertThat(node.at("/depends_on/init/condition").asText()).isEqualTo("service_completed_successfully");
        });
    }

    @Test
    void shouldDeliverAChange() throws Exception {
        List<String> settings =
                command("postgres").stream().filter(word -> word.contains("=")).toList();
        String password =
                services.at("/postgres/environment/PENSTOCK_DB_PASSWORD").asText();
        try (ShopDatabase database = new ShopDatabase(settings, password);
                Containers containers = new Containers(directory, NODES)) {
            // given
            List<String> init = command("init").stream()
                    .map(word -> word.replace("postgres:5432", database.address()))
                    .toList();
            containers.run(container("init"), init);
            assertThat(containers.run(container("init"), init))
                    .as("the second run")
                    .isEmpty();
            Map<String, Shell.Job> nodes = new HashMap<>();
            for (String node : NODES) {
                nodes.put(node, containers.start(container(node), command(node)));
            }
            for (String node : NODES) {
                containers.awaitReady(node, nodes.get(node));
            }

            // when
            database.awaitReader();
            database.addOrder("composed");

            // then
            String tail = "set -a; . /etc/penstock/client.env; exec penstock tail main --at earliest --limit 1";
            assertThat(containers.run(container("n1").withEntrypoint(List.of("sh", "-c")), List.of(tail)))
                    .contains("composed");
        }
    }

    private List<String> command(String service) {
        return Containers.texts(services.get(service).get("command"));
    }

    private Container container(String name) throws IOException {
        JsonNode service = services.get(name);
        Map<String, String> environment = new HashMap<>();
        service.path("environment").forEachEntry((variable, value) -> environment.put(variable, value.asText()));
        Map<String, Path> mounts = new HashMap<>();
        for (JsonNode volume : service.get("volumes")) {
            mounts.put(
                    volume.get("target").asText(),
                    Files.createDirectories(
                            directory.resolve(volume.get("source").asText())));
        }
        return new Container(name, Containers.texts(service.path("entrypoint")), environment, mounts);
    }
}
