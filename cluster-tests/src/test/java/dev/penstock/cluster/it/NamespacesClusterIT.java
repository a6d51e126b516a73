package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.api.ClientBrokerApi;
import dev.penstock.cluster.load.Tables;
import dev.penstock.cluster.machines.InSandbox;
import dev.penstock.cluster.machines.Namespaces;
import dev.penstock.cluster.machines.Sandbox;
import dev.penstock.local.postgres.DemoDatabase;
import dev.penstock.local.postgres.GivenServer;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.Watchdog;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three network namespaces in place of three machines, set up as the README says: init, then start on each. */
@Tag("slow")
@Weight(Weight.Kind.PROCESSES)
class NamespacesClusterIT {
    private static final int HTTP_PORT = 7800;

    private final List<ManagedProcess> nodes = new ArrayList<>();
    private final List<BrokerApi> apis = new ArrayList<>();

    @Test
    @InSandbox(programs = "ip")
    void shouldFormAClusterOfThreeMachinesFromWhatInitWrites(Sandbox sandbox) throws Exception {
        Path directory = Files.createDirectory(sandbox.directory().resolve("cluster"));
        Namespaces machines = Namespaces.create(sandbox, 3);
        try (TestPostgres postgres = machines.startPostgres(sandbox)) {
            preparePostgres(postgres);
            init(directory, machines, postgres.port());
            for (int i = 1; i <= 3; i++) {
                start(directory, machines, i, sandbox.watchdog());
            }
            try {
                assertThatChangesReachEveryMachine(postgres);
                assertThatAFollowerTakesPartAtAnotherAddress(directory, machines, postgres);
                assertThatTheClusterOutlivesItsLeader(postgres);
            } finally {
                for (ManagedProcess node : nodes) {
                    node.stop(Duration.ofSeconds(10));
                    sandbox.watchdog().forgetNode(node.pid());
                }
            }
        }
    }

    private static void preparePostgres(TestPostgres postgres) throws Exception {
        DemoDatabase.Names names = new DemoDatabase.Names("penstock", "penstock", "penstock");
        List<String> tables = Arrays.stream(Tables.values()).map(Tables::table).toList();
        new DemoDatabase(new GivenServer(postgres.url()), names)
                .prepare("it's a secret", tables, Tables.createStatements());
    }

    private static void init(Path directory, Namespaces machines, int postgresPort) throws Exception {
        List<String> command = new ArrayList<>(BrokerProgram.command());
        command.addAll(List.of(
                "init",
                "--nodes",
                machines.host(1) + "," + machines.host(2) + "," + machines.host(3),
                "--accept",
                "plain_http",
                "--dir",
                directory.toString(),
                "--database-url",
                "postgresql://penstock:it's%20a%20secret@" + machines.bridgeAddress() + ":" + postgresPort + "/"
                        + TestPostgres.DATABASE));
        ManagedProcess process = ManagedProcess.start("init", command, directory, directory.resolve("init.log"));
        assertThat(process.awaitExit(Duration.ofSeconds(30))).isTrue();
        assertThat(process.exitCode()).as(process.logTail()).isZero();
    }

    private void start(Path directory, Namespaces machines, int number, Watchdog watchdog) throws Exception {
        // The directory that is for this machine, as an operator would copy it there.
        Path home = directory.resolve(machines.host(number));
        List<String> command = new ArrayList<>(BrokerProgram.command());
        command.addAll(List.of("start", "--config", "penstock.yaml"));
        ManagedProcess process =
                ManagedProcess.start("n" + number, machines.inside(number, command), home, home.resolve("node.log"));
        watchdog.watchNode(process.pid());
        nodes.add(process);
        apis.add(api(directory, machines, number));
    }

    private static BrokerApi api(Path directory, Namespaces machines, int number) throws IOException {
        Properties client = new Properties();
        try (java.io.Reader reader = Files.newBufferedReader(directory.resolve("client.env"))) {
            client.load(reader);
        }
        return new ClientBrokerApi(
                "http://" + machines.address(number) + ":" + HTTP_PORT, client.getProperty("PENSTOCK_TOKEN"));
    }

    private void assertThatChangesReachEveryMachine(TestPostgres postgres) throws Exception {
        for (int i = 0; i < 3; i++) {
            BrokerApi api = apis.get(i);
            ManagedProcess node = nodes.get(i);
            Awaitility.await(api.url() + " is ready")
                    .atMost(Duration.ofSeconds(60))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> !node.isAlive() || api.health("ready").ok());
            assertThat(node.isAlive()).as(node.logTail()).isTrue();
        }
        Awaitility.await("changes flow")
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> apis.get(0).health("sources").ok());
        postgres.execute("insert into orders (status) select 'new' from generate_series(1, 500)");
        assertThatAllHold(500);
    }

    private void assertThatAllHold(long end) {
        for (BrokerApi api : apis) {
            Awaitility.await(api.url() + " holds " + end + " events")
                    .atMost(Duration.ofSeconds(60))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> !api.events("main", end - 1, 1, Duration.ofSeconds(1))
                            .events()
                            .isEmpty());
        }
    }

    /** And then is one of the two that are the majority. */
    private void assertThatAFollowerTakesPartAtAnotherAddress(
            Path directory, Namespaces machines, TestPostgres postgres) throws Exception {
        int follower = leaderIndex() == 0 ? 1 : 0;
        machines.move(follower + 1);
        apis.set(follower, api(directory, machines, follower + 1));
        postgres.execute("insert into orders (status) select 'new' from generate_series(1, 500)");
        assertThatAllHold(1_000);
    }

    private int leaderIndex() throws Exception {
        return Integer.parseInt(apis.get(0).cluster().leader().substring(1)) - 1;
    }

    private void assertThatTheClusterOutlivesItsLeader(TestPostgres postgres) throws Exception {
        int index = leaderIndex();
        nodes.get(index).kill();
        apis.remove(index);
        postgres.execute("insert into orders (status) select 'new' from generate_series(1, 500)");
        assertThatAllHold(1_500);
    }
}
