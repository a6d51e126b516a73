package dev.penstock.testkit;

import dev.penstock.local.process.FileTrees;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Nodes in this JVM, with their configuration files and their data. One thread starts and stops them. */
final class InProcessNodes implements AutoCloseable {
    private static final String IN_HTTP = "http.";

    private final Path directory = Files.createTempDirectory("penstock-nodes-");
    private final List<Integer> ports = new CopyOnWriteArrayList<>();
    private final Map<Integer, AutoCloseable> running = new ConcurrentHashMap<>();
    private final List<String> settings;
    private volatile int founders;
    private int restores;

    private interface NodeStep {
        void take(int node) throws Exception;
    }

    /**
     * Starts no node.
     *
     * @param settings further lines of each configuration. One that begins with {@code http.} goes into that section.
     */
    InProcessNodes(int founders, List<String> settings) throws IOException {
        this.settings = List.copyOf(settings);
        writeSecret(directory.resolve("source.password"), TestCluster.PASSWORD);
        place(FreePorts.several(founders));
    }

    List<URI> urls() {
        return ports.stream()
                .limit(founders)
                .map(port -> URI.create("http://127.0.0.1:" + port))
                .toList();
    }

    List<Integer> ports() {
        return List.copyOf(ports.subList(0, founders));
    }

    /** Makes the nodes with these ports the founders of the cluster, and writes their configurations. */
    void place(List<Integer> httpPorts) throws IOException {
        ports.addAll(0, httpPorts);
        founders = httpPorts.size();
        ports.subList(founders, ports.size()).clear();
        for (int node = 0; node < founders; node++) {
            configure(node);
        }
    }

    private void configure(int node) throws IOException {
        String peers = IntStream.range(0, ports.size())
                .filter(peer -> peer < founders || peer == node)
                .mapToObj(peer -> "{ id: n%d, http: '%s', raft: '%s' }".formatted(peer + 1, http(peer), raft(peer)))
                .collect(Collectors.joining(", "));
        String secret = InProcessCluster.SECRET;
        String suffix = restores == 0 ? "" : "-" + restores;
        List<String> lines = new ArrayList<>(List.of(
                "cluster:",
                "  id: c-queues" + suffix,
                "  secret: { value: a-secret-of-the-cluster-of-this-test-alone" + suffix + " }",
                "  master_key: { value: a-master-key-of-the-cluster-of-this-test-alone }",
                "node: { id: n%1$d, data_dir: n%1$d, join: %2$b }".formatted(node + 1, node >= founders),
                "raft: { bind: '" + raft(node) + "' }",
                "peers: [" + peers + "]",
                "keys:",
                "  - { id: ADMIN, secret: { value: " + secret + " }, scopes: [admin] }",
                "  - { id: STRANGER, secret: { value: " + secret + " }, scopes: ['send:nobody'] }",
                TestCluster.LOCAL_WEBHOOKS,
                TestCluster.LONG_TIMEOUTS));
        settings.stream().filter(line -> !line.startsWith(IN_HTTP)).forEach(lines::add);
        lines.addAll(List.of("http:", "  bind: '" + http(node) + "'"));
        settings.stream()
                .filter(line -> line.startsWith(IN_HTTP))
                .forEach(line -> lines.add("  " + line.substring(IN_HTTP.length())));
        writeSecret(configuration(node), String.join("\n", lines));
    }

    Path configuration(int node) {
        return directory.resolve(node + ".yaml");
    }

    private String http(int node) {
        return "127.0.0.1:" + ports.get(node);
    }

    private String raft(int node) {
        return "127.0.0.1:" + (ports.get(node) + 100);
    }

    private static void writeSecret(Path file, String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    boolean isRunning(int node) {
        return running.containsKey(node);
    }

    /** The nodes of a new cluster wait for each other, so they start at the same time. */
    void startStopped() {
        together(
                IntStream.range(0, founders)
                        .filter(node -> !isRunning(node))
                        .boxed()
                        .toList(),
                node -> start(node, false));
    }

    /** Starts a further node that waits to be added, and returns its HTTP address. */
    String startNewcomer() throws IOException, ReflectiveOperationException {
        int node = ports.size();
        ports.add(FreePorts.one());
        configure(node);
        start(node, false);
        return http(node);
    }

    /** Starts a cluster with another id and secret. No node may run, and the callback gets each configuration file before the start. */
    void restore(List<Integer> httpPorts, Consumer<Path> restore) throws IOException {
        restores++;
        place(httpPorts);
        for (int node = 0; node < founders; node++) {
            deleteData(node);
            restore.accept(configuration(node));
        }
        startStopped();
    }

    void deleteData(int node) throws IOException {
        FileTrees.delete(dataDirectory(node));
    }

    Path dataDirectory(int node) {
        return directory.resolve("n" + (node + 1));
    }

    /** The tests of the broker use this module, so it can reach the broker only by name. */
    void start(int node, boolean join) throws IOException, ReflectiveOperationException {
        Object loaded = Class.forName("dev.penstock.base.config.ConfigLoader")
                .getMethod("load", Path.class, Map.class)
                .invoke(null, configuration(node), Map.of());
        Object config = loaded.getClass().getMethod("config").invoke(loaded);
        running.put(node, (AutoCloseable) Class.forName("dev.penstock.broker.node.Node")
                .getMethod("open", config.getClass(), boolean.class)
                .invoke(null, config, join));
        TestRecords.addNodeStart();
    }

    void stop(int node) throws Exception {
        take(node).close();
    }

    void crash(int node) throws ReflectiveOperationException {
        AutoCloseable open = take(node);
        open.getClass().getMethod("crash").invoke(open);
    }

    private AutoCloseable take(int node) {
        return Objects.requireNonNull(running.remove(node), "the node does not run");
    }

    void stopAll() {
        together(List.copyOf(running.keySet()), this::stop);
    }

    void crashAll() {
        together(List.copyOf(running.keySet()), this::crash);
    }

    private static void together(Collection<Integer> nodes, NodeStep step) {
        List<CompletableFuture<?>> ends = new ArrayList<>();
        for (int node : nodes) {
            ends.add(CompletableFuture.runAsync(
                    () -> {
                        try {
                            step.take(node);
                        } catch (Exception e) {
                            throw new CompletionException(e);
                        }
                    },
                    run -> new Thread(run, "test-nodes").start()));
        }
        ends.forEach(CompletableFuture::join);
    }

    /** Stopped in order, the leader would look for a successor among nodes that stop too. */
    @Override
    public void close() throws IOException {
        crashAll();
        FileTrees.delete(directory);
    }
}
