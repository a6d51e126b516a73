package dev.penstock.broker.cli.node;

import dev.penstock.base.config.Address;
import dev.penstock.base.config.ConfigLoader;
import dev.penstock.base.config.ConfigRefused;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.setup.CertificateFiles;
import dev.penstock.broker.cli.setup.ClusterPlan;
import dev.penstock.broker.cli.setup.NodeAddresses;
import dev.penstock.broker.node.Node;
import dev.penstock.client.ClientOptions;
import dev.penstock.client.PenstockClient;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.disk.StartRefused;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Starts a cluster of three nodes in this process, without Postgres, sends some requests, and ends. The launcher runs
 * it once for each build with {@code -XX:ArchiveClassesAtExit}, to record the classes of a node: loading them from jars
 * takes more than half of the time of a start. It also runs the {@link RehearsedCommands}, over TLS. For the profile of
 * {@code --train} the nodes get a {@link TrainingLoad} instead.
 */
@Command(
        name = "rehearse",
        hidden = true,
        mixinStandardHelpOptions = true,
        description = "Runs three nodes in this process for a moment, to record the classes that a node needs.")
public final class RehearseCommand implements Callable<Integer> {

    private static final Logger LOG = LoggerFactory.getLogger(RehearseCommand.class);

    private static final int NODES = 3;
    private static final int TRIES = 20;
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /**
     * Ports from which {@link #freePorts} draws: below the usual ephemeral ones, which others may take at any moment.
     */
    private static final int LOWEST_PORT = 20_000;

    private static final int PORT_RANGE = 10_000;
    private static final String OWN_JARS = "penstock-";

    private final SecureRandom random = new SecureRandom();
    private final RehearsedCommands.Program program;

    @Option(
            names = "--messages",
            paramLabel = "N",
            description = "Messages to deliver, to record the profile of a busy node.")
    private int messages;

    public RehearseCommand(RehearsedCommands.Program program) {
        this.program = program;
    }

    @Override
    public Integer call() throws Exception {
        Path scratch = Files.createTempDirectory("penstock-rehearsal-");
        try {
            loadOwnClasses();
            for (int attempt = 1; !rehearse(freePorts(random), scratch.resolve("" + attempt)); attempt++) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new CommandFailed(ExitCode.FAILURE, "the cluster did not run; the log says why", "");
                }
            }
        } finally {
            deleteAll(scratch);
        }
        return ExitCode.OK;
    }

    private static List<NodeConfig> configs(ClusterPlan plan, Path scratch) throws IOException, ConfigRefused {
        List<NodeConfig> configs = new ArrayList<>();
        Map<String, String> files = plan.files(scratch);
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = scratch.resolve(file.getKey());
            Files.createDirectories(path.resolveSibling(""));
            Files.writeString(path, file.getValue());
        }
        for (String name : files.keySet()) {
            if (name.endsWith(ClusterPlan.CONFIG_FILE)) {
                configs.add(ConfigLoader.load(scratch.resolve(name), Map.of()).config());
            }
        }
        return configs;
    }

    /** False if a node did not start, for example because another program has taken its port, or if the leader changed. */
    boolean rehearse(List<Address> ports, Path directory)
            throws IOException, ConfigRefused, InterruptedException, StartRefused {
        List<URI> urls = ports.stream()
                .map(http -> URI.create((messages > 0 ? "http://" : "https://") + http))
                .toList();
        ClusterPlan plan = ClusterPlan.create(ports, Optional.of(urls.get(0)), false, "", Optional.empty(), random);
        List<NodeConfig> configs = configs(plan, directory);
        NodeLog.begin(configs.get(0).log());
        // At its first start each node waits for the others.
        ExecutorService starters = Executors.newFixedThreadPool(NODES);
        CompletionService<Boolean> starts = new ExecutorCompletionService<>(starters);
        Queue<Node> nodes = new ConcurrentLinkedQueue<>();
        configs.forEach(config -> starts.submit(() -> nodes.add(Node.open(config))));
        try {
            for (int started = 0; started < NODES; started++) {
                // In the order of completion: if one node fails, the others wait for it.
                Future<Boolean> ended = starts.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                if (ended == null) {
                    return false;
                }
                ended.get();
            }
            use(nodes, urls, plan.keyId() + "." + plan.keySecret(), directory);
            return true;
        } catch (ExecutionException e) {
            LOG.warn("A node did not start", e);
            return false;
        } catch (CompletionException e) {
            LOG.warn("The leader did not take the rows of the training", e);
            return false;
        } finally {
            // An interrupted start still closes what it opened. Libraries can swallow an interrupt, so it is repeated.
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            do {
                starters.shutdownNow();
            } while (!starters.awaitTermination(1, TimeUnit.SECONDS) && System.nanoTime() - deadline < 0);
            nodes.forEach(Node::close);
        }
    }

    private static RaftNode leader(Queue<Node> nodes) {
        return nodes.stream()
                .map(Node::raft)
                .filter(raft -> raft.leaderView().leadership().leads())
                .findAny()
                .orElseThrow(() -> new CommandFailed(ExitCode.FAILURE, "the cluster has lost its leader", ""));
    }

    private void use(Queue<Node> nodes, List<URI> urls, String token, Path directory)
            throws IOException, InterruptedException {
        Path authority = directory.resolve(CertificateFiles.AUTHORITY);
        ClientOptions options = ClientOptions.defaults().withRetryFor(PATIENCE).withCaFile(authority);
        List<PenstockClient> clients = urls.stream()
                .map(url -> new PenstockClient(List.of(url), token, options))
                .toList();
        clients.forEach(RehearseCommand::askForStatus);
        if (messages > 0) {
            TrainingLoad.run(leader(nodes), clients, messages);
        } else {
            RehearsedCommands.run(program, urls, token, authority);
        }
    }

    /** Called for each node, so that followers forward requests too. */
    private static void askForStatus(PenstockClient client) {
        client.cluster();
        client.streams();
        client.groups();
        client.isHealthy("ready");
        client.isHealthy("sources");
        client.json("/v1/groups");
    }

    // ---- classes that are not used without Postgres ----

    private static void loadOwnClasses() throws IOException {
        ClassLoader loader = RehearseCommand.class.getClassLoader();
        for (Path jar : ownJars()) {
            try (JarFile file = new JarFile(jar.toFile())) {
                List<String> classes = file.stream()
                        .map(entry -> entry.getName())
                        .filter(name -> name.endsWith(".class") && !name.endsWith("-info.class"))
                        .map(name -> name.substring(0, name.length() - ".class".length())
                                .replace('/', '.'))
                        .toList();
                for (String name : classes) {
                    try {
                        Class.forName(name, false, loader);
                    } catch (NoClassDefFoundError optional) {
                        // The client has classes for libraries that only its users bring, such as JUnit and Jackson 3.
                        LOG.debug("The record leaves out {}", name, optional);
                    }
                }
            } catch (ClassNotFoundException e) {
                throw new IOException(jar + " holds a class that cannot be loaded", e);
            }
        }
    }

    /** The started jar, and Penstock's other jars beside it. */
    private static List<Path> ownJars() throws IOException {
        Path started = Path.of(System.getProperty("java.class.path", ""));
        if (!Files.isRegularFile(started)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "expected to be run by java -jar penstock.jar, but the class path is " + started,
                    "");
        }
        List<Path> jars = new ArrayList<>(List.of(started));
        try (Stream<Path> libraries = Files.list(started.resolveSibling("lib"))) {
            libraries
                    .filter(library -> library.getFileName().toString().startsWith(OWN_JARS))
                    .forEach(jars::add);
        }
        return jars;
    }

    // ---- ports and files ----

    /** Returns ports in a row, so that no two nodes share one for HTTP or Raft. */
    static List<Address> freePorts(RandomGenerator random) {
        for (int tries = 0; tries < TRIES; tries++) {
            int first = LOWEST_PORT + random.nextInt(PORT_RANGE);
            List<Address> row = IntStream.range(first, first + NODES)
                    .mapToObj(port -> new Address("127.0.0.1", port))
                    .toList();
            if (row.stream().allMatch(http -> isFree(http) && isFree(NodeAddresses.raftOf(http)))) {
                return row;
            }
        }
        throw new CommandFailed(ExitCode.FAILURE, "found no free ports on 127.0.0.1", "");
    }

    private static boolean isFree(Address address) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(address.host(), address.port()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void deleteAll(Path directory) throws IOException {
        List<Path> deepestFirst;
        try (Stream<Path> files = Files.walk(directory)) {
            deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : deepestFirst) {
            Files.deleteIfExists(file);
        }
    }
}
