package dev.penstock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.StartAt;
import dev.penstock.client.Webhooks;
import dev.penstock.cluster.machines.Shell;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Real consumers of {@link NumberedChanges}, each with an ordered group or a stream of its own. They outlive the faults, and measure the
 * latest row of each. Confined to one thread; the output of each program is read by a thread of its own.
 */
final class Audience implements AutoCloseable {
    /** Of the loops. Nobody waits this long, so a row is missing if its lease has to run out. */
    private static final Duration LEASE = Duration.ofMinutes(5);

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final MachineCluster cluster;
    private final NumberedChanges changes;
    private final Balancer balancer;
    private final HttpServer endpoint;
    private final Map<Listener, Arrivals> arrivals = new EnumMap<>(Listener.class);
    private final Map<Listener, Process> programs = new EnumMap<>(Listener.class);
    private final Set<Listener> moving = ConcurrentHashMap.newKeySet();
    private long firstOffset;

    /** Creates the groups, which must not exist, and starts the programs. */
    Audience(MachineCluster cluster, List<Listener> listeners, long rowsPerSecond) throws IOException {
        this.cluster = cluster;
        this.changes = new NumberedChanges(cluster.rig().postgres().jdbcUrl(), rowsPerSecond);
        this.balancer = new Balancer(cluster.sandbox());
        this.endpoint =
                HttpServer.create(new InetSocketAddress(cluster.network().bridgeAddress(), 0), 0);
        listeners.forEach(listener -> arrivals.put(listener, new Arrivals(listener.rows())));
        endpoint.createContext("/", this::accept);
        endpoint.start();
        for (Listener listener : listeners) {
            createGroup(listener);
            if (!listener.command().isEmpty()) {
                startProgram(listener);
            }
        }
    }

    private void createGroup(Listener listener) {
        GroupSpec group = GroupSpec.named(listener.id())
                .on(ClusterRig.STREAM)
                .from(StartAt.latest())
                .ofTables(List.of(NumberedChanges.TABLE_WITH_SCHEMA))
                .inOrder();
        String url = "http://" + cluster.network().bridgeAddress() + ":"
                + endpoint.getAddress().getPort();
        switch (listener.role()) {
            case LOOP -> cluster.client().createGroup(group.visibleAfter(LEASE));
            case SQS -> cluster.client().createGroup(group.matching("record.id < " + listener.rows()));
            case WEBHOOK ->
                cluster.client()
                        .webhooks()
                        .create(group, new Webhooks.Settings(url, null, null, null, null, null, Map.of(), null, null));
            case STREAM -> {}
        }
    }

    private void accept(HttpExchange exchange) throws IOException {
        try (exchange) {
            long change =
                    JSON.readTree(exchange.getRequestBody()).at("/record/v").asLong();
            arrivals.get(Listener.WEBHOOK).add(change, 1, System.nanoTime());
            exchange.sendResponseHeaders(204, -1);
        }
    }

    private void startProgram(Listener listener) throws IOException {
        Path log = cluster.sandbox().directory().resolve(listener.id() + ".log");
        ProcessBuilder builder =
                new ProcessBuilder(listener.command()).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.matches("(?i)AWS_.*|.*_proxy"));
        builder.environment()
                .putAll(Map.of(
                        "PENSTOCK_TOKEN", cluster.rig().plan().key().token(),
                        "PYTHONPATH", "../client/python",
                        "AWS_ENDPOINT_URL_SQS", Balancer.URL,
                        "AWS_ACCESS_KEY_ID", cluster.rig().plan().key().id(),
                        "AWS_SECRET_ACCESS_KEY", cluster.rig().plan().key().secret(),
                        "AWS_DEFAULT_REGION", "us-east-1",
                        "AWS_EC2_METADATA_DISABLED", "true",
                        "AWS_CONFIG_FILE", "/dev/null",
                        "AWS_SHARED_CREDENTIALS_FILE", "/dev/null"));
        Process program = builder.start();
        programs.put(listener, program);
        Thread.ofPlatform()
                .daemon()
                .name(listener.id())
                .start(() -> program.inputReader().lines().forEach(line -> note(listener, line)));
    }

    private void note(Listener listener, String line) {
        String[] words = line.split(" ", -1);
        if (line.equals("moved")) {
            moving.remove(listener);
        } else {
            arrivals.get(listener).add(Long.parseLong(words[0]), Integer.parseInt(words[1]), System.nanoTime());
        }
    }

    /** Starts the changes, and takes the consumers to this node. The measurement begins when they all keep up there. */
    void begin(Machine at) throws IOException, InterruptedException {
        firstOffset = cluster.rig().logEnd();
        changes.start();
        long start = System.nanoTime();
        List<Listener> elsewhere;
        // A client leaves a node that is silent for a second, as a node is whose code is still being compiled.
        do {
            settleAt(at);
            elsewhere = streamsNotAt(at);
        } while (!elsewhere.isEmpty() && StatusCheck.since(start).compareTo(PATIENCE) < 0);
        assertThat(elsewhere).as("the streams that do not stay at %s", at).isEmpty();
        changes.forget();
    }

    private void settleAt(Machine at) throws IOException, InterruptedException {
        moveTo(at);
        await(moving::isEmpty);
        assertThat(moving).as("the consumers that have not moved to %s", at).isEmpty();
        // After the first change they have no backlog from their start.
        assertThat(awaitChanges(1) && awaitChanges(20))
                .as("the consumers get rows before the fault: %s", outcomes())
                .isTrue();
    }

    private List<Listener> streamsNotAt(Machine at) throws IOException, InterruptedException {
        String connections = Shell.run(
                "ss", "--tcp", "--numeric", "--processes", "dst", at.spec().host());
        return programs.keySet().stream()
                .filter(listener -> listener.role() == Listener.Role.STREAM)
                .filter(listener ->
                        !connections.contains("pid=" + programs.get(listener).pid() + ","))
                .toList();
    }

    /** Gives the consumers the addresses of the present members, with this one first. */
    void moveTo(Machine first) throws IOException {
        if (programs.containsKey(Listener.BOTO3)) {
            balancer.serve(cluster.members());
        }
        String urls = Stream.concat(Stream.of(first), cluster.members().stream())
                .distinct()
                .map(machine -> machine.spec().http())
                .collect(Collectors.joining(","));
        moving.addAll(programs.keySet());
        for (Process program : programs.values()) {
            Writer input = program.outputWriter();
            input.write(urls + " " + firstOffset + " " + first.id() + "\n");
            input.flush();
        }
    }

    /** Waits for this many further commits, and until each consumer has all changes up to them. Returns false if one has not. */
    boolean awaitChanges(int more) throws InterruptedException {
        int goal = changes.committed().size() + more;
        if (!await(() -> changes.committed().size() >= goal)) {
            return false;
        }
        Map<Long, Long> due = changes.committed();
        return await(() ->
                arrivals.values().stream().allMatch(got -> got.of(due, 0).missing() == 0));
    }

    /** Stops the changes, and waits for the last ones. */
    Map<Listener, Arrivals.Outcome> end() throws InterruptedException {
        changes.stop();
        awaitChanges(0);
        return outcomes();
    }

    /** Since the measurement began. */
    Map<Listener, Arrivals.Outcome> outcomes() {
        Map<Long, Long> committed = changes.committed();
        Map<Listener, Arrivals.Outcome> outcomes = new EnumMap<>(Listener.class);
        arrivals.forEach((listener, got) -> outcomes.put(listener, got.of(committed, System.nanoTime())));
        return outcomes;
    }

    private boolean await(BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            programs.forEach((listener, program) -> assertThat(program.isAlive())
                    .as("%s runs; see %s.log", listener, listener.id())
                    .isTrue());
            if (StatusCheck.since(start).compareTo(PATIENCE) > 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
        }
        return true;
    }

    @Override
    public void close() {
        try {
            changes.stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        programs.values().forEach(program -> program.destroyForcibly().onExit().join());
        balancer.close();
        endpoint.stop(0);
    }
}
