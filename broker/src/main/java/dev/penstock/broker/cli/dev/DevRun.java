package dev.penstock.broker.cli.dev;

import dev.penstock.client.Alert;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.local.DemoState;
import dev.penstock.local.LimitWarnings;
import dev.penstock.local.Screen;
import dev.penstock.local.SecretFile;
import dev.penstock.local.ShutdownSignal;
import dev.penstock.local.StoppedException;
import dev.penstock.local.Workspace;
import dev.penstock.local.process.Balancer;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.LocalCluster;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.local.process.Readiness;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Runs {@code penstock dev} from start to end. Confined to one thread. */
public final class DevRun {
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(DevRun.class);
    private static final int EXIT_OK = 0;
    private static final int EXIT_FAILURE = 1;
    private static final String NODE = "n1";
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final String ENV_FILE_HEADER = "# Written by penstock dev, which deletes this file when it ends.\n";

    private final DevOptions options;
    private final Screen screen;
    private final Workspace workspace;

    /** @param announce writes the file of {@code --env-file} */
    private record Running(
            ManagedProcess node,
            PenstockClient client,
            Capture capture,
            AppliedResources resources,
            Optional<FileFollower> file,
            IdentityOffer offer,
            Workspace.Step announce) {}

    public DevRun(DevOptions options, PrintStream out, PrintStream err) {
        this.options = options;
        this.screen = new Screen(out, err, false);
        this.workspace = new Workspace("dev", screen);
    }

    /** Returns the exit code. */
    public int run() {
        ShutdownSignal ending = new ShutdownSignal();
        ending.install();
        if (options.isThrowaway()) {
            ShutdownSignal.raiseAtEndOfInput();
        }
        try (workspace) {
            follow(start(), ending);
            return EXIT_OK;
        } catch (InterruptedException e) {
            return EXIT_OK; // asked to end
        } catch (StoppedException
                | DevException
                | IOException
                | SQLException
                | IllegalStateException
                | PenstockException e) {
            screen.error("penstock dev: " + e.getMessage());
            return EXIT_FAILURE;
        } finally {
            ending.ended();
        }
    }

    private Running start() throws IOException, SQLException, InterruptedException, StoppedException, DevException {
        DevPorts ports = DevPorts.choose(options);
        clearEnvFile();
        workspace.open(options.dataDir());
        DemoState state = state(ports);
        DatabaseLogin postgres = preparePostgres(ports);
        DevDatabase database = openDatabase(postgres, state);
        LocalCluster cluster = startNode(state, ports);
        Optional<WatchedFile> file = options.resourceFile().map(path -> new WatchedFile(path, options.destinations()));
        Declared declared = file.isPresent() ? file.get().read() : Declared.NOTHING;
        URI node = URI.create(cluster.spec(NODE).http());
        PenstockClient client = new PenstockClient(node, state.key().token());
        Optional<TestRequests> tests = options.isThrowaway()
                ? Optional.of(new TestRequests(node, state.key().token()))
                : Optional.empty();
        Capture capture = new Capture(
                client.sources(),
                new ColumnRequests(node, state.key().token()),
                database,
                choices(state, declared),
                tests,
                screen::error);
        workspace.atEnd(capture::stop);
        capture.prepare(declared);
        cluster.awaitReady(READY_TIMEOUT);
        // The node would do this by itself, but perhaps only after the first request that needs the newest feature
        // level.
        client.finalizeUpgrade();
        capture.start(declared);
        AppliedResources resources = apply(client, declared);
        openToClients(node, ports, state.key());
        Workspace.Step announce = () -> writeEnvFile(ports.url(), state.key(), postgres);
        if (resources.isComplete()) {
            announce.run();
        }
        screen.text(banner(ports.url(), state, postgres, declared.stream(), capture.tables()));
        Optional<FileFollower> follower =
                file.map(watched -> new FileFollower(watched, capture, resources, screen::error));
        // The end of the input ends a throw-away node, so another thread reads it.
        InputStream answers = options.isThrowaway() ? InputStream.nullInputStream() : System.in;
        IdentityOffer offer = new IdentityOffer(client, declared.stream(), answers, screen::error);
        return new Running(cluster.process(NODE), client, capture, resources, follower, offer, announce);
    }

    private DevDatabase openDatabase(DatabaseLogin postgres, DemoState state)
            throws IOException, SQLException, DevException {
        boolean isKept = options.dataDir().isPresent() || state.isEmbedded();
        DevDatabase database = new DevDatabase(
                postgres,
                state.names().slot(),
                isKept,
                state.isEmbedded() && options.resourceFile().isEmpty());
        workspace.atEnd(database::disconnect);
        database.requireNoCluster();
        workspace.atEnd(database::close);
        if (!isKept) {
            CleanUp.arrange(workspace, postgres);
        }
        return database;
    }

    private void follow(Running running, ShutdownSignal ending)
            throws IOException, SQLException, InterruptedException, StoppedException, DevException {
        ManagedProcess node = running.node();
        LimitWarnings warnings = new LimitWarnings(List.of(node.log()));
        AlertLines alerts = new AlertLines();
        boolean isAnnounced = running.resources().isComplete();
        while (!ending.awaitAsked(INTERVAL)) {
            warnings.next().forEach(screen::error);
            if (!node.isAlive()) {
                throw new StoppedException("the node ended with status " + node.exitCode() + ":\n" + node.logTail());
            }
            running.capture().requireFollowing();
            if (running.file().isPresent()) {
                running.file().get().step();
                running.offer().step(running.resources().lackingIdentity());
            }
            if (!isAnnounced && running.resources().isComplete()) {
                running.announce().run();
                isAnnounced = true;
            }
            try {
                alerts.next(alertsOf(running.client())).forEach(screen::error);
            } catch (PenstockException e) {
                LOG.debug("no alerts in this round: {}", e.getMessage());
            }
        }
    }

    /** {@link Capture} accepts each gap and says so. A source then needs the developer only if somebody else reads its slot, or a key is excluded. */
    private static List<Alert> alertsOf(PenstockClient client) {
        return client.alerts().list().stream()
                .filter(alert -> !alert.code().equals("source_stopped")
                        || Set.of("slot_contested", Capture.KEY_EXCLUDED)
                                .contains(client.sources().show(alert.subject()).code()))
                .toList();
    }

    private DemoState state(DevPorts ports) throws IOException, StoppedException {
        DemoState state = workspace.state(ports.http(), options.postgres().isEmpty());
        requireSamePostgres(state);
        if (options.isThrowaway()) {
            return state.asThrowaway();
        }
        return options.dataDir().isPresent() ? state : state.withKey(ProjectKey.ofWorkingDirectory(screen));
    }

    private Capture.Choices choices(DemoState state, Declared declared) {
        return new Capture.Choices(
                state.clusterId(),
                declared.stream(),
                options.tables(),
                options.sourceSettings(),
                options.isThrowaway());
    }

    private AppliedResources apply(PenstockClient client, Declared declared) throws DevException {
        AppliedResources resources = new AppliedResources(client, screen::error);
        resources.want(declared);
        if (options.isThrowaway()) {
            resources.require();
        } else {
            resources.attempt();
        }
        return resources;
    }

    private void openToClients(URI node, DevPorts ports, ClusterPlan.Key key) throws IOException {
        if (ports.node() != ports.http()) {
            workspace.atEnd(Balancer.before(List.of(node), ports.http())::close);
        }
        if (!options.isThrowaway()) {
            workspace.writeContext(ports.url(), key.token());
        }
    }

    /** The slot of the embedded Postgres has the default name, which a real cluster may use in the user's database. */
    private void requireSamePostgres(DemoState state) throws StoppedException {
        if (state.isEmbedded() != options.postgres().isEmpty()) {
            throw new StoppedException(workspace.directory() + " belongs to "
                    + (state.isEmbedded() ? "an embedded Postgres: leave out" : "a database of yours: add")
                    + " --database-url, or name another --data-dir");
        }
    }

    /** Scripts wait for the file, so one of an earlier run must go. An application's own {@code .env} must stay. */
    private void clearEnvFile() throws IOException, StoppedException {
        Workspace.requireWritable(options.envFile(), "env");
        Optional<Path> file = options.envFile().filter(Files::exists);
        if (file.isEmpty()) {
            return;
        }
        if (!Files.isRegularFile(file.get())
                || !Files.readString(file.get(), StandardCharsets.ISO_8859_1).startsWith(ENV_FILE_HEADER)) {
            throw new StoppedException(file.get() + " exists, and would be overwritten: name another --env-file");
        }
        Files.delete(file.get());
    }

    private DatabaseLogin preparePostgres(DevPorts ports)
            throws IOException, SQLException, InterruptedException, StoppedException {
        if (options.postgres().isEmpty()) {
            return DatabaseLogin.parse(workspace.startPostgres(ports.postgres()).url());
        }
        DatabaseLogin given = options.postgres().get();
        try {
            given.connect().close();
        } catch (SQLException e) {
            throw new StoppedException("cannot connect to the Postgres of --database-url: " + e.getMessage());
        }
        return given;
    }

    private LocalCluster startNode(DemoState state, DevPorts ports) throws IOException {
        screen.step("starting a node on port " + ports.http());
        // Recording the classes takes longer than several starts, and a CI would pay for it in each run.
        List<String> program = new ArrayList<>(List.of("env", "PENSTOCK_NO_RECORDING=1"));
        if (options.isThrowaway()) {
            // The node of a test run does not live long enough to repay the optimizing compiler.
            program.add("PENSTOCK_JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m "
                    + System.getenv().getOrDefault("PENSTOCK_JAVA_OPTS", ""));
        }
        program.addAll(options.environment().around(BrokerProgram.command()));
        options.environment().note().ifPresent(screen::error);
        NodeSpec node = ClusterPlan.node(
                NODE, ports.node(), ports.raft(), workspace.directory().resolve("node"), program);
        SecretFile.replace(node.config(), configuration(node, state, ports));
        Readiness readiness = new Readiness(List.of(node));
        LocalCluster cluster =
                new LocalCluster(List.of(node), workspace.watchdog(), readiness::obstacle, false, () -> {});
        workspace.atEnd(cluster::close);
        if (options.isThrowaway()) {
            workspace.atEnd(cluster::killAll);
        }
        cluster.startAll();
        return cluster;
    }

    private static String configuration(NodeSpec node, DemoState state, DevPorts ports) {
        return """
                cluster: {id: '%s', secret: '%s', master_key: '%s', disk_share: 70}
                node: {id: %s, data_dir: data}
                http: {bind: '%s', advertise: '127.0.0.1:%s', cors_origins: ['*']}
                raft: {bind: '%s'}
                keys: [{id: '%s', secret: '%s', scopes: [admin]}]
                webhooks: {allowed_networks: ['127.0.0.0/8', '::1', '10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']}
                """.formatted(
                        state.clusterId(),
                        state.clusterSecret(),
                        state.masterKey(),
                        node.id(),
                        node.httpAddress(),
                        ports.http(),
                        node.raftAddress(),
                        state.key().id(),
                        state.key().secret());
    }

    private void writeEnvFile(String url, ClusterPlan.Key key, DatabaseLogin postgres) throws IOException {
        if (options.envFile().isEmpty()) {
            return;
        }
        String variables = """
                PENSTOCK_URL=%s
                PENSTOCK_TOKEN=%s
                AWS_ENDPOINT_URL_SQS=%s
                AWS_ACCESS_KEY_ID=%s
                AWS_SECRET_ACCESS_KEY=%s
                AWS_REGION=us-east-1
                AWS_DEFAULT_REGION=us-east-1
                """.formatted(url, key.token(), url, key.id(), key.secret());
        String database = options.postgres().isEmpty() ? "DATABASE_URL=" + postgres.text() + "\n" : "";
        workspace.deleteAtEnd(options.envFile().get());
        SecretFile.replace(options.envFile().get(), ENV_FILE_HEADER + variables + database);
    }

    private String banner(String url, DemoState state, DatabaseLogin postgres, String stream, List<String> tables) {
        String kept = options.dataDir().isPresent() ? " (kept)" : " (removed on exit; keep it with --data-dir)";
        StringBuilder text = new StringBuilder(
                String.format(Locale.ROOT, "%npenstock dev is ready in %.1f s%n", screen.elapsedSeconds()));
        Screen.entry(text, "Console", url + "/console/#key=" + state.key().token());
        Screen.entry(
                text,
                "Clients",
                "export PENSTOCK_URL=" + url + " PENSTOCK_TOKEN=" + state.key().token());
        if (options.postgres().isEmpty()) {
            Screen.entry(text, "Postgres", "psql " + postgres.text());
        } else {
            Screen.entry(text, "Slot", state.names().slot() + kept);
        }
        Screen.entry(
                text,
                "Tables",
                tables.isEmpty() ? "those that you create with a primary key" : String.join(", ", tables));
        Screen.entry(text, "Reset", "before DROP DATABASE, run: " + Screen.command() + " sources pause " + stream);
        Screen.entry(text, "Data", workspace.directory() + kept);
        return text.append("Try:  %1$s tail · %1$s groups create workers · Ctrl-C to end".formatted(Screen.command()))
                .toString();
    }
}
