package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.config.ConfigLoader;
import dev.penstock.broker.cli.PenstockCommand;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.node.Node;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.postgres.DemoDatabase;
import dev.penstock.local.postgres.GivenServer;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A node that cannot work says why in one sentence, with the remedy, and changes nothing. All but one start in this JVM. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class BadStartClusterIT {
    private static final String PASSWORD = "a password";

    @TempDir
    Path directory;

    private TestPostgres postgres;
    private int counter;

    @BeforeAll
    void startPostgres() throws Exception {
        postgres = TestPostgres.started();
        DemoDatabase.Names names = new DemoDatabase.Names("bad_start", "bad_start", "bad_start");
        new DemoDatabase(new GivenServer(postgres.url()), names)
                .prepare(
                        PASSWORD,
                        List.of("bad_rows"),
                        List.of("create table if not exists bad_rows (id int primary key, writer int)"));
    }

    @AfterAll
    void stopPostgres() throws Exception {
        postgres.close();
    }

    @AfterEach
    void checkPostgres() throws Exception {
        List<String> slots = postgres.query("select slot_name from pg_replication_slots");
        assertThat(slots).as("nothing was made in Postgres").isEmpty();
    }

    /** A cluster of one node: what is wrong with its start does not depend on others. */
    private NodeSpec node(String url) throws Exception {
        Path home = directory.resolve("node-" + counter++);
        List<Integer> ports = FreePorts.several(2);
        return node(home, ports.get(0), ports.get(1), url, "cluster-" + counter);
    }

    private static NodeSpec node(Path home, int http, int raft, String url, String clusterId) throws Exception {
        NodeSpec spec = ClusterPlan.node("n1", http, raft, home, BrokerProgram.command());
        ClusterPlan.Source source = new ClusterPlan.Source(ClusterRig.STREAM, url, PASSWORD, "bad_start", "bad_start");
        new ClusterPlan(
                        clusterId,
                        "0123456789abcdef0123456789abcdef",
                        "fedcba9876543210fedcba9876543210",
                        source,
                        new ClusterPlan.Key("KEY", "0123456789abcdef"),
                        List.of(spec),
                        List.of())
                .write();
        return spec;
    }

    private String goodUrl() {
        return postgres.url("bad_start", TestPostgres.DATABASE);
    }

    private static Node open(NodeSpec spec) throws Exception {
        return Node.open(ConfigLoader.load(spec.config(), Map.of()).config());
    }

    /** Returns the reason of the refusal. */
    private static String refused(NodeSpec spec) {
        String thread = Thread.currentThread().getName();
        try (CapturedLog log = CapturedLog.of(event -> event.getThreadName().equals(thread))) {
            String reason = assertThatThrownBy(() -> open(spec).close())
                    .isInstanceOf(StartRefused.class)
                    .actual()
                    .getMessage();
            assertPlain(log.text() + reason);
            return String.valueOf(reason);
        }
    }

    /** Returns all that the process has printed. */
    private static String refusedAsAProcess(NodeSpec spec) throws Exception {
        ManagedProcess process = ManagedProcess.start(spec.id(), spec.command(), spec.directory(), spec.log());
        try {
            assertThat(process.awaitExit(TestCluster.TIMEOUT))
                    .as("it gives up; log: %s", process.logTail())
                    .isTrue();
        } finally {
            process.kill();
        }
        assertThat(process.exitCode()).isNotZero();
        assertPlain(process.logTail());
        return process.logTail();
    }

    private static void assertPlain(String said) {
        assertThat(said).doesNotContain("\tat dev.penstock").doesNotContain(PASSWORD);
    }

    private static boolean isEmpty(Path path) throws Exception {
        if (!Files.exists(path)) {
            return true;
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.findAny().isEmpty();
        }
    }

    @Test
    void shouldRefuseAPostgresThatDoesNotAnswer() throws Exception {
        int port = FreePorts.one();
        NodeSpec spec = node("postgresql://bad_start@127.0.0.1:" + port + "/shop");

        assertThat(refused(spec)).contains("127.0.0.1:" + port);
        assertThat(isEmpty(spec.dataDirectory())).isTrue();
    }

    @Test
    void shouldRefuseAWalLevelThatCannotBeStreamed() throws Exception {
        try (TestPostgres replica = TestPostgres.started("wal_level=replica")) {
            replica.execute("create role bad_start login replication password '" + PASSWORD + "'");
            NodeSpec spec = node(replica.url("bad_start", TestPostgres.DATABASE));

            assertThat(refused(spec)).contains("wal_level").contains("logical").contains("ALTER SYSTEM");
        }
    }

    @Test
    void shouldRefuseARoleWithoutReplication() throws Exception {
        postgres.execute("create role mere login password '" + PASSWORD + "'");
        try {
            assertThat(refused(node(postgres.url("mere", TestPostgres.DATABASE))))
                    .containsIgnoringCase("replication")
                    .containsIgnoringCase("ALTER ROLE");
        } finally {
            postgres.execute("drop role mere");
        }
    }

    @Test
    void shouldRefuseASlotThatSomebodyElseUses() throws Exception {
        postgres.query("select pg_create_logical_replication_slot('bad_start', 'test_decoding')");
        try {
            assertThat(refused(node(goodUrl()))).contains("slot").contains("bad_start");
        } finally {
            postgres.query("select pg_drop_replication_slot('bad_start')");
        }
    }

    @Test
    void shouldRefuseAPortThatIsTaken() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            NodeSpec spec =
                    node(directory.resolve("port"), socket.getLocalPort(), FreePorts.one(), goodUrl(), "cluster-port");

            assertThat(refused(spec))
                    .contains(Integer.toString(socket.getLocalPort()))
                    .contains("http.bind");
        }
    }

    /** This refusal comes last, when most threads run, so it shows best that the process ends. */
    @Test
    void shouldRefuseARaftPortThatIsTaken() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            NodeSpec spec =
                    node(directory.resolve("raft"), FreePorts.one(), socket.getLocalPort(), goodUrl(), "cluster-raft");

            assertThat(refusedAsAProcess(spec)).contains("already in use", "raft.bind");
        }
    }

    @Test
    void shouldRefuseADirectoryThatCannotBeWritten() throws Exception {
        NodeSpec spec = node(goodUrl());
        Files.writeString(spec.dataDirectory(), "a file");

        assertThat(refused(spec)).contains(spec.dataDirectory().toString());
        assertThat(spec.dataDirectory()).hasContent("a file");
    }

    @Test
    void shouldRefuseTheDirectoryOfAnotherCluster() throws Exception {
        NodeSpec mine = node(goodUrl());
        try (Node _ = open(mine)) {
            await().until(() -> !postgres.query("select 1 from pg_replication_slots where active")
                    .isEmpty());
        }
        try {
            NodeSpec foreign = node(mine.directory(), mine.httpPort(), mine.raftPort(), goodUrl(), "cluster-other");

            assertThat(refused(foreign))
                    .contains("cluster-other")
                    .contains(mine.dataDirectory().toString());
        } finally {
            await().until(() -> postgres.query("select 1 from pg_replication_slots where active")
                    .isEmpty());
            postgres.query("select pg_drop_replication_slot(slot_name) from pg_replication_slots");
        }
    }

    @Test
    void shouldNameEveryProblemOfAConfiguration() throws Exception {
        NodeSpec spec = node(goodUrl());
        Files.writeString(
                spec.config(), Files.readString(spec.config()) + "storge:\n  block_cache: 1MiB\ninsecure: perhaps\n");
        StringWriter said = new StringWriter();
        PrintWriter output = new PrintWriter(said, true);

        int exitCode = PenstockCommand.execute(
                new CliEnvironment(Map.of(), directory),
                output,
                output,
                "start",
                "--config",
                spec.config().toString());

        assertThat(exitCode).isNotZero();
        assertThat(said.toString()).contains("storge", "storage", "insecure");
        assertPlain(said.toString());
    }
}
