package dev.penstock.cluster.faults;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.load.Tables;
import dev.penstock.cluster.machines.LoopDisk;
import dev.penstock.cluster.machines.Namespaces;
import dev.penstock.cluster.machines.Sandbox;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.postgres.DemoDatabase;
import dev.penstock.local.postgres.GivenServer;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Three nodes, each on a {@link Machine} of its own, and a Postgres. Nodes that end are not started again. Confined to one
 * thread, but for {@link #penstock}.
 */
final class MachineCluster implements AutoCloseable {
    private static final int HTTP_PORT = 7800;
    private static final int RAFT_PORT = 7900;
    private static final DemoDatabase.Names NAMES = new DemoDatabase.Names("penstock", "penstock", "penstock");
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(2);
    private static final ClientOptions ONE_ATTEMPT =
            new ClientOptions(Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ZERO, null);

    private final Sandbox sandbox;
    private final Namespaces network;
    private final TestPostgres postgres;
    private final ClusterRig rig;
    private final Map<String, Machine> machines = new LinkedHashMap<>();
    private final Map<Machine, PenstockClient> clients = new HashMap<>();
    private final Ballast ballast;
    private PenstockClient client;

    /** How a command ended, and all that it printed. */
    record Output(int exitCode, String text) {}

    private MachineCluster(Sandbox sandbox, List<String> extra) throws Exception {
        this.sandbox = sandbox;
        this.network = Namespaces.create(sandbox, 3);
        this.postgres = network.startPostgres(sandbox);
        List<String> lines = new ArrayList<>(
                List.of("insecure: true", "webhooks:", "  allowed_networks: [" + network.network() + "]"));
        lines.addAll(extra);
        ClusterRig.Settings settings = new ClusterRig.Settings(
                sandbox.directory(),
                new GivenServer(postgres.url()),
                NAMES,
                List.of(),
                Stream.concat(
                                Arrays.stream(Tables.values()).map(Tables::table),
                                Stream.of(Ballast.TABLE, NumberedChanges.TABLE))
                        .toList(),
                Stream.concat(
                                Tables.createStatements().stream(),
                                Stream.of(Ballast.CREATE_TABLE, NumberedChanges.CREATE_TABLE))
                        .toList(),
                lines,
                false);
        String source = "postgresql://%s@%s:%d/%s"
                .formatted(NAMES.role(), network.bridgeAddress(), postgres.port(), TestPostgres.DATABASE);
        this.rig = ClusterRig.prepare(settings, List.of(spec(1), spec(2), spec(3)), source, sandbox.watchdog());
        this.client = clientOfAll();
        this.ballast = new Ballast(rig, this::client);
    }

    private PenstockClient clientOfAll() {
        List<URI> urls =
                rig.nodes().stream().map(node -> URI.create(node.url())).toList();
        return new PenstockClient(urls, rig.plan().key().token(), ClientOptions.defaults());
    }

    /**
     * Returns when all nodes are ready and changes flow.
     *
     * @param extra further lines of each node's configuration
     */
    static MachineCluster start(Sandbox sandbox, String... extra) throws Exception {
        MachineCluster cluster = new MachineCluster(sandbox, List.of(extra));
        for (int number = 1; number <= 3; number++) {
            cluster.install(number);
        }
        cluster.rig.start();
        return cluster;
    }

    private NodeSpec spec(int number) throws IOException {
        String id = "n" + number;
        Path directory = sandbox.directory().resolve(id);
        List<String> command = ClusterPlan.node(id, HTTP_PORT, RAFT_PORT, directory, BrokerProgram.command())
                .command();
        return new NodeSpec(
                id,
                network.address(number),
                HTTP_PORT,
                RAFT_PORT,
                directory,
                directory.resolve("disk/data"),
                network.inside(number, command));
    }

    private Machine install(int number) throws IOException, InterruptedException {
        NodeSpec spec = spec(number);
        LoopDisk disk = LoopDisk.create(sandbox, spec.id(), spec.dataDirectory().getParent());
        Machine machine = new Machine(number, spec, disk, rig.cluster());
        machines.put(spec.id(), machine);
        clients.put(
                machine,
                new PenstockClient(
                        List.of(URI.create(spec.http())), rig.plan().key().token(), ONE_ATTEMPT));
        return machine;
    }

    /** A further machine, whose node is not started and has no configuration. */
    Machine addMachine() throws IOException, InterruptedException {
        return install(network.add());
    }

    /** Writes the configuration of these nodes with each other as peers, and makes them the nodes of the rig. */
    void configure(List<Machine> members) throws IOException {
        rig.configure(members.stream().map(Machine::spec).toList());
        client = clientOfAll();
    }

    /** A client with the addresses of all members. */
    PenstockClient client() {
        return client;
    }

    /** A client that asks only this node, and only once. */
    PenstockClient client(Machine machine) {
        return clients.get(machine);
    }

    NodeView view(Machine machine) {
        return NodeView.ask(client(machine));
    }

    /** @param probe such as {@code ready} */
    boolean isHealthy(Machine machine, String probe) throws InterruptedException {
        try {
            return rig.node(machine.id()).health(probe).ok();
        } catch (IOException e) {
            return false; // It does not listen yet.
        }
    }

    /** Returns how far each member says that it has applied the Raft log; empty for one that is not ready. */
    List<OptionalLong> appliedIndexes() throws InterruptedException {
        List<OptionalLong> indexes = new ArrayList<>();
        for (Machine machine : members()) {
            indexes.add(isHealthy(machine, "ready") ? appliedIndex(machine) : OptionalLong.empty());
        }
        return indexes;
    }

    private OptionalLong appliedIndex(Machine machine) throws InterruptedException {
        try {
            return rig.node(machine.id()).cluster().nodes().stream()
                    .filter(node -> node.id().equals(machine.id()))
                    .mapToLong(BrokerApi.Node::appliedIndex)
                    .findFirst();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    long term() {
        return client().cluster().term();
    }

    /** Returns the id of the leader that this node knows; empty if it knows none or does not respond. */
    String leaderKnownTo(Machine machine) throws InterruptedException {
        try {
            return rig.node(machine.id()).cluster().leader();
        } catch (IOException e) {
            return "";
        }
    }

    /** The machine is gone without closing its sockets, until the network is healed and its node is started. */
    void vanish(Machine machine) throws IOException, InterruptedException {
        network.unplug(machine.number());
        machine.kill();
    }

    Sandbox sandbox() {
        return sandbox;
    }

    Ballast ballast() {
        return ballast;
    }

    ClusterRig rig() {
        return rig;
    }

    TestPostgres postgres() {
        return postgres;
    }

    Namespaces network() {
        return network;
    }

    Machine machine(String id) {
        return machines.get(id);
    }

    /** The machines of the present configuration. */
    List<Machine> members() {
        return rig.plan().nodes().stream().map(spec -> machine(spec.id())).toList();
    }

    /** Runs the command line with the addresses of these nodes, and a key of the scope admin. */
    Output penstock(List<Machine> asked, String... arguments) throws IOException, InterruptedException {
        String urls = asked.stream().map(machine -> machine.spec().http()).collect(Collectors.joining(","));
        List<String> command = new ArrayList<>(List.of(
                "env",
                "PENSTOCK_URL=" + urls,
                "PENSTOCK_TOKEN=" + rig.plan().key().token()));
        command.addAll(BrokerProgram.command());
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile(sandbox.scratch(), "command-", ".txt");
        ManagedProcess process = ManagedProcess.start("penstock", command, sandbox.scratch(), output);
        sandbox.watchdog().watchNode(process.pid());
        if (!process.awaitExit(COMMAND_TIMEOUT.plus(ballast.copyTimeout()))) {
            process.kill();
        }
        sandbox.watchdog().forgetNode(process.pid());
        return new Output(process.exitCode(), Files.readString(output));
    }

    /** Ends whatever an aborted script has left of its fault, and waits until the members are ready. */
    void endFaults() throws IOException, InterruptedException {
        network.heal();
        for (Machine machine : members()) {
            machine.disk().thaw();
            machine.disk().speedUp();
            machine.disk().unfill();
            machine.kill();
        }
        rig.start();
    }

    /** Ends the processes. The sandbox removes the rest. */
    @Override
    public void close() throws IOException {
        try {
            for (Machine machine : machines.values()) {
                machine.disk().thaw();
                machine.disk().speedUp();
            }
            rig.cluster().killAll();
            rig.cluster().close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Files.copy(postgres.log(), sandbox.directory().resolve("postgres.log"));
        postgres.close();
    }
}
