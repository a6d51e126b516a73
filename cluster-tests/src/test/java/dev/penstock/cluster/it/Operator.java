package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.PenstockClient;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Runs nodes and commands in one directory, as a person does who follows the manual. Confined to one thread. */
final class Operator implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(2);

    /** How a command ended, and all that it printed. */
    record Output(int exitCode, String text) {}

    private final Path directory;
    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, Path> configurations = new HashMap<>();
    private final Map<String, ManagedProcess> nodes = new HashMap<>();
    private final List<String> environment = new ArrayList<>();
    private String token = "";
    private String scheme = "http://";
    private ClientOptions options = ClientOptions.defaults();

    Operator(Path directory) {
        this.directory = directory;
    }

    /** Gives the node a port on this host, and returns its address. */
    String place(String id, String host) {
        addresses.put(id, host + ":" + FreePorts.one());
        return address(id);
    }

    String address(String id) {
        return addresses.get(id);
    }

    /** Writes the files of a cluster of these nodes, which have their places. */
    void init(String databaseUrl, String tables, String... ids) throws Exception {
        String hosts = List.of(ids).stream().map(this::address).collect(Collectors.joining(","));
        List<Path> written =
                configurationsIn(succeed("init", "--nodes", hosts, "--database-url", databaseUrl, "--table", tables));
        for (int i = 0; i < ids.length; i++) {
            configurations.put(ids[i], written.get(i));
        }
        token = Files.readAllLines(directory.resolve("client.env")).stream()
                .filter(line -> line.contains("PENSTOCK_TOKEN="))
                .map(line -> line.substring(line.indexOf('=') + 1).replace("'", ""))
                .findFirst()
                .orElseThrow();
    }

    private List<Path> configurationsIn(String output) {
        return output.lines()
                .filter(line -> line.matches("\\S+/penstock.yaml"))
                .map(directory::resolve)
                .toList();
    }

    /** Clients use HTTPS from here on, and trust this certificate. */
    void trust(Path certificate) throws IOException {
        scheme = "https://";
        options = options.withCaFile(certificate);
        environment.add("PENSTOCK_CA_FILE=" + certificate);
    }

    /** Writes the files of a node that has its place, starts it, and returns when it waits to be added. */
    void startNew(String id, String... more) throws Exception {
        List<String> command = new ArrayList<>(List.of("cluster", "prepare-node", id, "--address", address(id)));
        command.addAll(List.of(more));
        configurations.put(
                id, configurationsIn(succeed(command.toArray(String[]::new))).get(0));
        start(id);
        await().atMost(PATIENCE).until(() -> node(id).logTail().contains("waits to be added"));
    }

    Path configuration(String id) {
        return configurations.get(id);
    }

    void edit(String id, UnaryOperator<String> change) throws IOException {
        Files.writeString(configuration(id), change.apply(Files.readString(configuration(id))));
    }

    /** The node has this host from here on, in its configuration too. */
    void rename(String id, String from, String to) throws IOException {
        addresses.put(id, address(id).replace(from, to));
        edit(id, text -> text.replace("'" + from + ":", "'" + to + ":"));
    }

    void start(String... ids) throws IOException {
        for (String id : ids) {
            List<String> command = new ArrayList<>(List.of("env"));
            TestCluster.LONG_WAITS.forEach((name, value) -> command.add(name + "=" + value));
            command.addAll(BrokerProgram.command());
            command.addAll(List.of("start", "--config", configuration(id).toString()));
            nodes.put(
                    id,
                    ManagedProcess.start(
                            id, ProcessCluster.optimizing(command), directory, directory.resolve(id + ".log")));
        }
    }

    ManagedProcess node(String id) {
        return nodes.get(id);
    }

    void awaitReady(String... ids) {
        for (String id : ids) {
            PenstockClient client = client(List.of(id));
            await(id + " is ready").atMost(PATIENCE).ignoreExceptions().until(() -> client.isHealthy("ready"));
        }
    }

    /** A client of all nodes that have a place, whether they run or not. */
    PenstockClient client() {
        return client(addresses.keySet());
    }

    PenstockClient client(Collection<String> ids) {
        return new PenstockClient(
                ids.stream().map(id -> URI.create(scheme + address(id))).toList(), token, options);
    }

    /** Runs the program with the URLs of the nodes that run. */
    Output run(String... arguments) throws Exception {
        String urls = addresses.keySet().stream()
                .filter(id -> nodes.containsKey(id) && node(id).isAlive())
                .map(id -> scheme + address(id))
                .collect(Collectors.joining(","));
        List<String> command = new ArrayList<>(List.of("env", "PENSTOCK_URL=" + urls, "PENSTOCK_TOKEN=" + token));
        command.addAll(environment);
        command.addAll(BrokerProgram.command());
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile(directory, "command-", ".txt");
        ManagedProcess process = ManagedProcess.start("penstock", command, directory, output);
        if (!process.awaitExit(PATIENCE)) {
            process.kill();
        }
        return new Output(process.exitCode(), Files.readString(output));
    }

    String succeed(String... arguments) throws Exception {
        Output output = run(arguments);
        assertThat(output.exitCode()).as(output.text()).isZero();
        return output.text();
    }

    @Override
    public void close() {
        nodes.values().forEach(ManagedProcess::destroy);
        for (ManagedProcess node : nodes.values()) {
            await().atMost(PATIENCE).until(() -> !node.isAlive());
        }
    }
}
