package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual for Kubernetes with real nodes, which get their files and variables from the rendered chart. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class PodsIT {
    private static final String RESTORE = """
            restore: {target: /backups}
            extraVolumes: [{name: backups, persistentVolumeClaim: {claimName: backups}}]
            extraVolumeMounts: [{name: backups, mountPath: /backups}]
            """;

    @TempDir
    Path directory;

    private final Map<Integer, Pod> pods = new TreeMap<>();
    private Containers containers;
    private Shell shell;

    @BeforeEach
    void createNetwork() throws Exception {
        containers = new Containers(
                directory,
                IntStream.rangeClosed(1, 4)
                        .mapToObj(n -> "shop-" + n + ".shop-nodes")
                        .toList());
        shell = containers.shell();
    }

    @AfterEach
    void stop() {
        containers.close();
    }

    @Test
    void shouldGiveAPodOnlyItsOwnFiles() throws Exception {
        shell.run("""
                for n in 1 2; do
                    mkdir -p secrets/shop-$n
                    for file in penstock.yaml raft.key source.password extra.pem; do echo "private $n $file" >secrets/shop-$n/$file; done
                done
                """);
        Pod pod = pod("nodeFiles: [raft.key, extra.pem]", 2);

        pod.initialize();

        assertThat(shell.run("grep -rh ^private "
                                + pod.mounted().stream().map(Shell::quoted).collect(Collectors.joining(" ")))
                        .lines())
                .containsOnly(
                        "private 2 penstock.yaml",
                        "private 2 raft.key",
                        "private 2 source.password",
                        "private 2 extra.pem");
        assertThatThrownBy(pod("", 3)::initialize).hasMessageContaining("Create the Secret shop-3");
    }

    @Test
    void shouldRunAClusterFromItsInstallationToItsRestore() throws Exception {
        try (ShopDatabase database = new ShopDatabase(List.of("wal_level=logical"), "first")) {
            install(database);
            restoreAfterTheLossOfAllVolumes();
            replaceALostVolumeDuringARollout();
            addAMember();
        }
    }

    private void install(ShopDatabase database) throws Exception {
        shell.run("penstock init --nodes shop-1.shop-nodes,shop-2.shop-nodes,shop-3.shop-nodes --dir cluster"
                + " --database-url postgresql://penstock:first@" + database.address() + "/shop");
        shell.run("mkdir secrets; for n in 1 2 3; do cp -R cluster/shop-$n.shop-nodes secrets/shop-$n; done");

        startThreePods("env: {PENSTOCK_LIMITS__GROUPS: 1000000}");
        database.awaitReader();
        database.addOrder("backed up");

        awaitTheOrderOn(1);
    }

    private void restoreAfterTheLossOfAllVolumes() throws Exception {
        client("penstock backup create claims/backups");
        for (int n : pods.keySet()) {
            loseVolume(n);
        }
        shell.run("""
                sed -i "s/^  id: 'c-.*/  id: restored/; s/^  secret: .*/  secret: { value: a-new-secret-of-at-least-32-characters }/" cluster/*/penstock.yaml
                for n in 1 2 3; do cp cluster/shop-$n.shop-nodes/* secrets/shop-$n; done
                """);

        startThreePods(RESTORE);

        awaitTheOrderOn(2);
        assertThat(pod(RESTORE, 2).initialize()).contains("has data");
    }

    private void replaceALostVolumeDuringARollout() throws Exception {
        loseVolume(1);
        // Until the others have noticed the loss of a leader, they are ready too.
        await().atMost(Shell.TIMEOUT)
                .untilAsserted(() -> assertThat(get(3, "/v1/cluster/nodes")).containsPattern("\"leader\":\"n[23]\""));
        pods.get(3).awaitReady();

        Shell.Job hook = pods.get(3).startPreStopHook();
        hook.awaitThat(() -> hook.output().contains("keeps running"));
        assertThat(pod(RESTORE, 1).initialize()).contains("the cluster is running");
        assertThat(directory.resolve("claims/data-shop-1")).isEmptyDirectory();

        Shell.Job node = pod(RESTORE + "extraArgs: [--join]", 1).start().node();
        node.awaitThat(() -> node.output().contains("Joined the cluster"));
        assertThat(hook.exitCode()).isZero();
        awaitTheOrderOn(1);
    }

    private void addAMember() throws Exception {
        client("penstock cluster prepare-node n4 --address shop-4.shop-nodes --dir cluster");
        shell.run("cp -R cluster/shop-4.shop-nodes secrets/shop-4");
        Shell.Job node = pod(RESTORE + "replicas: 4", 4).start().node();
        node.awaitThat(() -> node.output().contains("waits to be added"));

        client("penstock cluster add-node n4 --address shop-4.shop-nodes");

        awaitTheOrderOn(4);
    }

    private Pod pod(String values, int number) throws Exception {
        return new Pod(containers, directory, Release.of(shell, values), "shop-" + number);
    }

    private void startThreePods(String values) throws Exception {
        for (int n = 1; n <= 3; n++) {
            pods.put(n, pod(values, n).start());
        }
        for (Pod pod : pods.values()) {
            pod.awaitReady();
        }
    }

    private void loseVolume(int number) throws Exception {
        pods.get(number).node().process().destroyForcibly().waitFor();
        shell.run("rm -r claims/data-shop-" + number);
    }

    private void awaitTheOrderOn(int number) {
        await().atMost(Shell.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(get(number, "/v1/streams/main/events")).contains("backed up"));
    }

    private String get(int number, String path) throws Exception {
        return client(
                "curl -s --cacert \"$PENSTOCK_CA_FILE\" -H \"Authorization: Bearer $PENSTOCK_TOKEN\" 'https://shop-"
                        + number + ".shop-nodes:7800" + path + "'");
    }

    private String client(String command) throws Exception {
        return shell.run("set -a; . cluster/client.env; exec " + command);
    }
}
