package dev.penstock.cluster.demo;

import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.cluster.api.ClientBrokerApi;
import dev.penstock.cluster.postgres.DemoDatabase;
import dev.penstock.cluster.postgres.EmbeddedServer;
import dev.penstock.cluster.postgres.GivenServer;
import dev.penstock.cluster.postgres.PostgresServer;
import dev.penstock.cluster.process.BrokerProgram;
import dev.penstock.cluster.process.ClusterPlan;
import dev.penstock.cluster.process.LocalCluster;
import dev.penstock.cluster.process.ManagedProcess;
import dev.penstock.cluster.process.NodeSpec;
import dev.penstock.cluster.rig.Readiness;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Runs {@code penstock dev} from start to end. Confined to one thread. */
public final class DevRun {
    private static final int EXIT_OK = 0;
    private static final int EXIT_FAILURE = 1;
    private static final String NODE = "n1";
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final String ENV_FILE_HEADER = "# Written by penstock dev, which deletes this file when it ends.\n";

    private final DevOptions options;
    private final Screen screen;
    private final Workspace workspace;

    public DevRun(DevOptions options, PrintStream out, PrintStream err) {
        this.options = options;
        this.screen = new Screen(out, err, false);
        this.workspace = new Workspace("dev", screen);
    }

    /** Returns the exit code. */
    public int run() {
        ShutdownSignal ending = new ShutdownSignal();
        ending.install();
        try (workspace) {
            ManagedProcess node = start();
            LimitWarnings warnings = new LimitWarnings(List.of(node.log()));
            while (!ending.awaitAsked(Duration.ofSeconds(1))) {
                warnings.next().forEach(screen::error);
                if (!node.isAlive()) {
                    throw new StoppedException(
                            "the node ended with status " + node.exitCode() + ":\n" + node.logTail());
                }
            }
            return EXIT_OK;
        } catch (InterruptedException e) {
            return EXIT_OK; // asked to end
        } catch (StoppedException | IOException | SQLException | IllegalStateException | PenstockException e) {
            screen.error("penstock dev: " + e.getMessage());
            return EXIT_FAILURE;
        } finally {
            ending.ended();
        }
    }

    private ManagedProcess start() throws IOException, SQLException, InterruptedException, StoppedException {
        Workspace.requireFree(options.ports());
        clearEnvFile();
        workspace.open(options.dataDir());
        DemoState state = workspace.state(options.httpPort(), options.postgres().isEmpty());
        requireSamePostgres(state);
        PostgresServer postgres = preparePostgres(state.names());
        LocalCluster cluster = startNode(state);
        String url = cluster.spec(NODE).http();
        PenstockClient client = new PenstockClient(URI.create(url), state.key().token());
        // The node would do this by itself, but perhaps only after the first request that needs the newest feature
        // level.
        client.finalizeUpgrade();
        DevSource source = new DevSource(client.sources(), postgres, state.names());
        boolean choosesTables =
                options.postgres().isPresent() && options.tables().isEmpty();
        List<String> tables = choosesTables ? source.publishableTables(screen) : options.tables();
        source.capture(tables, options.acceptsDecodingBugs(), READY_TIMEOUT);
        workspace.writeContext(url, state.key().token());
        writeEnvFile(url, state.key(), postgres);
        screen.text(banner(url, state, postgres, tables));
        return cluster.process(NODE);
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

    private PostgresServer preparePostgres(DemoDatabase.Names names)
            throws IOException, SQLException, InterruptedException, StoppedException {
        if (options.postgres().isEmpty()) {
            EmbeddedServer embedded = workspace.startPostgres(options.postgresPort());
            new DemoDatabase(embedded, names).publishAllTables();
            return embedded;
        }
        GivenServer given = options.postgres().get();
        try {
            DriverManager.getConnection(given.jdbcUrl()).close();
        } catch (SQLException e) {
            throw new StoppedException("cannot connect to the Postgres of --database-url: " + e.getMessage());
        }
        if (options.dataDir().isEmpty()) {
            workspace.atEnd(() -> new DemoDatabase(given, names).remove(List.of(), List.of()));
        }
        return given;
    }

    private LocalCluster startNode(DemoState state) throws IOException, InterruptedException {
        screen.step("starting a node on port " + options.httpPort());
        // Recording the classes takes longer than several starts, and a CI would pay for it in each run.
        List<String> program = new ArrayList<>(List.of("env", "PENSTOCK_NO_RECORDING=1"));
        program.addAll(BrokerProgram.command());
        NodeSpec node = ClusterPlan.node(
                NODE,
                options.httpPort(),
                options.raftPort(),
                workspace.directory().resolve("node"),
                program);
        SecretFile.replace(node.config(), configuration(node, state));
        Readiness readiness = new Readiness(
                List.of(node),
                List.of(new ClientBrokerApi(node.http(), state.key().token())));
        LocalCluster cluster =
                new LocalCluster(List.of(node), workspace.watchdog(), readiness::obstacle, false, () -> {});
        workspace.atEnd(cluster::close);
        cluster.startAll();
        cluster.awaitReady(READY_TIMEOUT);
        return cluster;
    }

    private static String configuration(NodeSpec node, DemoState state) {
        return """
                cluster: {id: '%s', secret: '%s', master_key: '%s', disk_share: 70}
                node: {id: %s, data_dir: data}
                http: {bind: '%s', cors_origins: ['*']}
                raft: {bind: '%s'}
                keys: [{id: '%s', secret: '%s', scopes: [admin]}]
                webhooks: {allowed_networks: ['127.0.0.0/8', '::1']}
                """.formatted(
                        state.clusterId(),
                        state.clusterSecret(),
                        state.masterKey(),
                        node.id(),
                        node.httpAddress(),
                        node.raftAddress(),
                        state.key().id(),
                        state.key().secret());
    }

    private void writeEnvFile(String url, ClusterPlan.Key key, PostgresServer postgres) throws IOException {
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
        String database = options.postgres().isEmpty() ? "DATABASE_URL=" + postgres.url() + "\n" : "";
        workspace.deleteAtEnd(options.envFile().get());
        SecretFile.replace(options.envFile().get(), ENV_FILE_HEADER + variables + database);
    }

    private String banner(String url, DemoState state, PostgresServer postgres, List<String> tables) {
        String kept = options.dataDir().isPresent() ? " (kept)" : " (removed on exit; keep it with --data-dir)";
        StringBuilder text = new StringBuilder(
                String.format(Locale.ROOT, "%npenstock dev is ready in %.1f s%n", screen.elapsedSeconds()));
        Banner.line(text, "Console", url + "/console/#key=" + state.key().token());
        Banner.line(
                text,
                "Clients",
                "export PENSTOCK_URL=" + url + " PENSTOCK_TOKEN=" + state.key().token());
        if (options.postgres().isEmpty()) {
            Banner.line(text, "Postgres", "psql " + postgres.url());
            Banner.line(text, "Tables", "all that you create; give each a primary key");
        } else {
            Banner.line(text, "Tables", String.join(", ", tables));
            Banner.line(text, "Slot", state.names().slot() + kept);
        }
        Banner.line(text, "Data", workspace.directory() + kept);
        return text.append("Try:  %1$s tail · %1$s groups create workers · Ctrl-C to end".formatted(Banner.command()))
                .toString();
    }
}
