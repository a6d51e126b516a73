package dev.penstock.broker.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.base.config.ConfigLoader;
import dev.penstock.broker.node.Node;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Sources;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code penstock dev} does with its node, which here runs in this process. */
@Tag("slow")
class CaptureIT {
    private static final String CLUSTER = "dev-abcdefghijkl";
    private static final String TOKEN = "ADMIN." + "s".repeat(16);

    private TestPostgres postgres;
    private Node node;
    private PenstockClient client;
    private DevDatabase database;
    private Capture capture;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        postgres = TestPostgres.started();
        URI url = URI.create("http://127.0.0.1:" + FreePorts.one());
        Path file = Files.writeString(directory.resolve("node.yaml"), """
                cluster: { id: %s, secret: %s, master_key: %s }
                node: { id: n1, data_dir: data }
                http: { bind: '%s' }
                raft: { bind: '127.0.0.1:%d' }
                keys: [{ id: ADMIN, secret: ssssssssssssssss, scopes: [admin] }]
                """.formatted(
                        CLUSTER, "c".repeat(32), "m".repeat(32), url.getAuthority(), FreePorts.one()));
        node = Node.open(ConfigLoader.load(file, TestCluster.LONG_WAITS).config());
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> node.raft().leaderView().leadership().leads()
                        && node.raft().history().isPresent());
        client = new PenstockClient(url, TOKEN);
        client.finalizeUpgrade();
        database = new DevDatabase(DatabaseLogin.parse(postgres.url()), "penstock_dev_aaaaaa", false, false);
        capture = new Capture(
                client.sources(),
                new ColumnRequests(url, TOKEN),
                database,
                new Capture.Choices(CLUSTER, "shop", List.of(), Map.of(), false),
                Optional.empty(),
                line -> {});
    }

    @AfterEach
    void stop() throws Exception {
        capture.stop();
        database.disconnect();
        node.close();
        postgres.close();
    }

    private static Declared excluding(String columns) throws IOException {
        ObjectNode source = (ObjectNode) new YAMLMapper().readTree("{name: shop, excluded_columns: " + columns + "}");
        return new Declared(
                List.of(new Declared.Resource("sources", "resources.yaml:1", source)), List.of(), List.of());
    }

    private List<String> rows() {
        return client.events("shop", null, 100, Duration.ZERO).events().stream()
                .filter(event -> event.action().equals("insert"))
                .map(event -> event.table() + " " + event.row())
                .toList();
    }

    @Test
    void shouldStoreNoValueOfAnExcludedColumnAndStopWhereItCannot() throws Exception {
        postgres.execute("create table users (id int primary key, hash text)");
        Declared file = excluding("{public.users: [hash, token], public.cards: [number], public.codes: [code]}");
        capture.prepare(file);

        assertThatThrownBy(() -> capture.start(excluding("{public.users: [id]}")))
                .hasMessageContaining("id belongs to the key");
        assertThatThrownBy(() -> capture.start(excluding("unknown"))).hasMessageContaining("list the columns");
        assertThat(client.sources().list()).isEmpty();

        capture.start(file);
        postgres.execute("""
                begin;
                alter table users add token text;
                insert into users values (1, 'secret', 'secret');
                create table cards (id int primary key, number text, holder text);
                insert into cards values (1, 'secret', 'Ann');
                commit""");

        assertThat(await().atMost(TestCluster.TIMEOUT).until(this::rows, rows -> rows.size() == 2))
                .containsExactly("users {\"id\":1}", "cards {\"id\":1,\"holder\":\"Ann\"}");

        postgres.execute(
                "begin; create table codes (code text primary key, n int); insert into codes values ('secret', 1); commit");

        await().atMost(TestCluster.TIMEOUT)
                .until(() -> client.sources().show("shop").code().equals(Capture.KEY_EXCLUDED));
        assertThat(rows()).hasSize(2);
        client.sources().databases().includeColumns("shop", "public.codes", List.of("code"), null, false);
        await().atMost(TestCluster.TIMEOUT).until(() -> rows().size() == 3);
    }

    @Test
    void shouldFollowTheExclusionsOfAChangedFile() throws Exception {
        postgres.execute(
                "create table visits (id int primary key, address text, page text) partition by hash (id)",
                "create table visits_0 partition of visits for values with (modulus 1, remainder 0)",
                "create publication penstock with (publish_via_partition_root = true)");
        Declared file = excluding("{public.visits: [address]}");
        capture.prepare(file);
        capture.start(file);

        capture.update(excluding("{public.visits: [address, page]}"));
        postgres.execute("insert into visits values (1, 'secret', 'secret')");

        assertThat(await().atMost(TestCluster.TIMEOUT).until(this::rows, rows -> !rows.isEmpty()))
                .containsExactly("visits {\"id\":1}");
    }

    @Test
    void shouldEndWhenAClusterComesToReadTheDatabase() throws Exception {
        postgres.execute("create table users (id int primary key)");
        capture.prepare(Declared.NOTHING);
        capture.start(Declared.NOTHING);
        capture.requireFollowing();

        client.sources()
                .add(new Sources.NewSource(
                        "real", postgres.url(), null, null, null, null, List.of("public.users"), null));

        await().atMost(TestCluster.TIMEOUT)
                .untilAsserted(() ->
                        assertThatThrownBy(capture::requireFollowing).hasMessageContaining("slot penstock_real,"));
    }
}
