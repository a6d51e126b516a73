package dev.penstock.peers.systems;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.postgres.DemoDatabase;
import dev.penstock.cluster.process.NodeSpec;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.measure.Supply;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Testbed;
import java.net.URI;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
    private final List<SqsClient> sdks;

    PenstockCluster(Testbed testbed) throws Exception {
        postgres = new Postgres(testbed, "logical");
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
        rig = ClusterRig.prepare(settings, testbed.watchdog());
        for (NodeSpec node : rig.plan().nodes()) {
            testbed.keepLog(node.id(), node.log());
        }
        rig.start();
        urls = rig.plan().nodes().stream()
                .map(node -> URI.create("http://" + node.httpAddress()))
                .toList();
        client = new PenstockClient(urls, rig.plan().key().token(), ClientOptions.defaults());
        sdks = urls.stream().map(this::sqs).toList();
    }

    final Receiver sdkReceiver(String queue, int batch) throws InterruptedException {
        return new SdkReceiver(sdks, servers().indexOf(leaderOf(queue)), queue, batch);
    }

    @Override
    public List<ProcessHandle> servers() {
        return rig.plan().nodes().stream().map(node -> process(node.id())).toList();
    }

    @Override
    public Optional<ProcessHandle> leader() throws InterruptedException {
        return Optional.of(process(rig.leader()));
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
