package dev.penstock.peers.systems;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.postgres.DemoDatabase;
import dev.penstock.local.postgres.EmbeddedServer;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.measure.Supply;
import dev.penstock.peers.process.Network;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Testbed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Three nodes with the default configuration, started by the launcher. Queues are filled in SQL, and subclasses choose the client. */
abstract class PenstockCluster implements Broker.Replicated {
    /** How many messages the filling may be ahead of the log. */
    private static final int MAX_LAG = 20_000;

    final Postgres postgres;
    final ClusterRig rig;
    final List<URI> urls;
    final PenstockClient client;
    private final ClientOptions options;
    private final List<SqsClient> sdks;

    PenstockCluster(Testbed testbed, @Nullable Network network) throws Exception {
        postgres = new Postgres(testbed, "logical", network != null);
        ClusterRig.Settings settings = new ClusterRig.Settings(
                testbed.directory(),
                postgres.server(),
                new DemoDatabase.Names("penstock", "penstock", "penstock"),
                testbed.ports(6),
                // The rig's publication needs a first table.
                List.of("unused"),
                List.of("create table unused (id bigint primary key)"),
                List.of("webhooks: { allowed_networks: [127.0.0.1] }"),
                false);
        rig = network == null
                ? ClusterRig.prepare(settings, testbed.watchdog())
                : ClusterRig.prepare(
                        settings,
                        distantNodes(settings, network),
                        "postgresql://penstock@127.0.0.1:%d/%s?sslmode=require"
                                .formatted(network.toPostgres(postgres), EmbeddedServer.DATABASE),
                        testbed.watchdog());
        for (NodeSpec node : rig.plan().nodes()) {
            testbed.keepLog(node.id(), node.log());
        }
        rig.cluster().startAll();
        urls = rig.plan().nodes().stream()
                .map(node -> URI.create((network == null ? "http://" : "https://") + node.httpAddress()))
                .toList();
        options = network == null
                ? ClientOptions.defaults()
                : ClientOptions.defaults().withCaFile(network.authority());
        client = connect();
        sdks = network == null ? urls.stream().map(this::sqs).toList() : List.of();
        Await.until(
                "three nodes are in step and stream from Postgres",
                240,
                () -> postgres.streams()
                        && client.cluster().nodes().stream().allMatch(node -> Boolean.TRUE.equals(node.inStep())));
    }

    /** The files name only the ports of the relay. The environment tells each node where it really listens. */
    private static List<NodeSpec> distantNodes(ClusterRig.Settings settings, Network network) throws IOException {
        List<NodeSpec> nodes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            String id = "n" + (i + 1);
            int http = settings.ports().get(2 * i);
            int raft = settings.ports().get(2 * i + 1);
            Path files = network.certificates().resolve(id);
            List<String> command = new ArrayList<>(List.of(
                    "env",
                    "PENSTOCK_HTTP__BIND=127.0.0.1:" + http,
                    "PENSTOCK_HTTP__TLS__CERTIFICATE_FILE=" + files.resolve("http.crt"),
                    "PENSTOCK_HTTP__TLS__KEY_FILE=" + files.resolve("http.key"),
                    "PENSTOCK_RAFT__BIND=127.0.0.1:" + raft,
                    "PENSTOCK_RAFT__TLS__CERTIFICATE_FILE=" + files.resolve("raft.crt"),
                    "PENSTOCK_RAFT__TLS__KEY_FILE=" + files.resolve("raft.key"),
                    "PENSTOCK_RAFT__TLS__CA_FILE=" + network.authority()));
            command.addAll(program());
            nodes.add(ClusterPlan.node(
                    id,
                    network.toNode(http),
                    network.toNode(raft),
                    settings.directory().resolve(id),
                    command));
        }
        return nodes;
    }

    /** An installed program runs with its own Java and its profile. */
    private static List<String> program() throws IOException {
        String installed = System.getenv("PENSTOCK_LAUNCHER");
        return installed == null ? BrokerProgram.command() : List.of(installed);
    }

    final PenstockClient connect() {
        return new PenstockClient(urls, rig.plan().key().token(), options);
    }

    final Receiver sdkReceiver(String queue, int batch) throws InterruptedException {
        return new SdkReceiver(sdks, servers().indexOf(leaderOf(queue)), queue, batch);
    }

    @Override
    public List<ProcessHandle> servers() {
        return rig.plan().nodes().stream().map(node -> process(node.id())).toList();
    }

    @Override
    public Optional<ProcessHandle> leader() {
        return Optional.ofNullable(client.cluster().leader()).map(this::process);
    }

    @Override
    public ProcessHandle leaderOf(String queue) throws InterruptedException {
        return process(rig.leader());
    }

    private ProcessHandle process(String node) {
        return ProcessHandle.of(rig.process(node).pid())
                .orElseThrow(() -> new IllegalStateException("node " + node + " has ended"));
    }

    @Override
    public Supply createQueue(String name, int batch) throws SQLException {
        sdks.get(0).createQueue(request -> request.queueName(name));
        PreparedStatement send = postgres.connect()
                .prepareStatement("select count(pg_logical_emit_message(true, 'penstock:q:" + name
                        + "', b)) from unnest(?::text[]) b");
        return new Supply() {
            private long expectedEnd;

            @Override
            public void fill(long firstId, int count) throws Exception {
                expectedEnd = Math.max(expectedEnd, logEnd()) + count;
                send.setObject(1, Bodies.texts(firstId, count));
                send.execute();
                Await.until("the log keeps up", 30, () -> logEnd() >= expectedEnd - MAX_LAG);
            }

            @Override
            public void awaitFilled() throws Exception {
                Await.until("the messages are in the log", 30, () -> logEnd() >= expectedEnd);
            }
        };
    }

    @Override
    public long unacknowledged(String name) {
        GroupInfo group = client.group(name);
        return group.backlog() + group.inFlight() + group.ready() + group.delayed();
    }

    @Override
    public OptionalLong storedBytes(String name) {
        return OptionalLong.of(client.stream(ClusterRig.STREAM).bytes());
    }

    private long logEnd() {
        return Long.parseLong(client.stream(ClusterRig.STREAM).latest());
    }

    /** With key, region and endpoint given, the SDK looks for nothing elsewhere. */
    private SqsClient sqs(URI node) {
        System.setProperty("aws.disableEc2Metadata", "true");
        return SqsClient.builder()
                .endpointOverride(node)
                .region(Region.US_EAST_1)
                .defaultsMode(DefaultsMode.LEGACY)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(
                        rig.plan().key().id(), rig.plan().key().secret())))
                .overrideConfiguration(settings ->
                        settings.defaultProfileFile(ProfileFile.aggregator().build()))
                .httpClientBuilder(Apache5HttpClient.builder())
                .build();
    }
}
