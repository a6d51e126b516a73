package dev.penstock.peers.systems;

import dev.penstock.cluster.measure.Await;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.measure.Supply;
import dev.penstock.peers.process.Testbed;
import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamManagement;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** JetStream on three servers, with streams in files and durable pull consumers. Both have three replicas. */
final class NatsCluster implements Broker.Replicated {
    private static final String CONFIGURATION = """
            server_name: n%d
            listen: "127.0.0.1:%d"
            jetstream { store_dir: "nats%1$d"%s }
            cluster { name: peers, listen: "127.0.0.1:%d", routes: [%s] }
            """;

    private final boolean fsync;
    private final List<Integer> ports;
    private final List<ProcessHandle> nodes = new ArrayList<>();
    private final Connection control;
    private final JetStreamManagement management;

    NatsCluster(Testbed testbed, Path installation, boolean fsync) throws Exception {
        this.fsync = fsync;
        ports = testbed.ports(3);
        List<Integer> routePorts = testbed.ports(3);
        String routes = routePorts.stream().map(port -> '"' + url(port) + '"').collect(Collectors.joining(", "));
        String program = installation.resolve("usr/sbin/nats-server").toString();
        for (int i = 0; i < 3; i++) {
            String text = CONFIGURATION.formatted(
                    i, ports.get(i), fsync ? ", sync_interval: always" : "", routePorts.get(i), routes);
            nodes.add(testbed.serve("nats" + i, List.of(program, "-c", testbed.file("nats" + i + ".conf", text))));
        }
        testbed.awaitReady("a server answers", 30, () -> {
            connect(0).close();
            return true;
        });
        control = connect(0);
        management = control.jetStreamManagement();
        testbed.awaitReady(
                "JetStream has a leader", 60, () -> management.getStreamNames().isEmpty());
    }

    private static String url(int port) {
        return "nats://127.0.0.1:" + port;
    }

    /** Tries this node first. */
    private Connection connect(int node) throws Exception {
        return Nats.connect(Options.builder()
                .servers(IntStream.range(0, 3)
                        .mapToObj(i -> url(ports.get((node + i) % 3)))
                        .toArray(String[]::new))
                .noRandomize()
                .ignoreDiscoveredServers()
                .reconnectWait(Duration.ofMillis(200))
                .build());
    }

    @Override
    public String description() {
        return "nats-server " + control.getServerInfo().getVersion() + ", jnats " + Nats.CLIENT_VERSION
                + (fsync ? "; fsync on a quorum" : "; fsync only every 2 minutes");
    }

    @Override
    public List<ProcessHandle> servers() {
        return nodes;
    }

    @Override
    public ProcessHandle leaderOf(String queue) throws Exception {
        return nodes.get(consumerLeader(queue));
    }

    private int consumerLeader(String queue) throws Exception {
        var cluster =
                Objects.requireNonNull(management.getConsumerInfo(queue, queue).getClusterInfo());
        return Integer.parseInt(Objects.requireNonNull(cluster.getLeader(), "the consumer has no leader")
                .substring(1));
    }

    /** Like Penstock and Kafka it keeps acknowledged messages, which is cheaper than a work queue's deletes. */
    @Override
    public Supply createQueue(String name, int batch) throws Exception {
        Await.until(
                "the stream has three replicas",
                30,
                () -> null
                        != management.addStream(StreamConfiguration.builder()
                                .name(name)
                                .subjects(name)
                                .replicas(3)
                                .storageType(StorageType.File)
                                .build()));
        management.addOrUpdateConsumer(
                name,
                ConsumerConfiguration.builder()
                        .durable(name)
                        .ackPolicy(AckPolicy.Explicit)
                        .ackWait(Duration.ofSeconds(30))
                        .maxAckPending(20_000)
                        .numReplicas(3)
                        .build());
        JetStream stream = control.jetStream();
        return (firstId, count) -> {
            for (long from = firstId; from < firstId + count; from += 1000) {
                List<Future<?>> sent = new ArrayList<>();
                for (long id = from; id < Math.min(from + 1000, firstId + count); id++) {
                    sent.add(stream.publishAsync(name, Bodies.bytes(id)));
                }
                for (Future<?> one : sent) {
                    one.get(30, TimeUnit.SECONDS);
                }
            }
        };
    }

    @Override
    public Receiver receiver(String name, int batch) throws Exception {
        return new NatsReceiver(connect(consumerLeader(name)), name, batch);
    }

    @Override
    public long unacknowledged(String name) throws Exception {
        ConsumerInfo consumer = management.getConsumerInfo(name, name);
        return consumer.getNumPending() + consumer.getNumAckPending();
    }

    @Override
    public OptionalLong storedBytes(String name) throws Exception {
        return OptionalLong.of(management.getStreamInfo(name).getStreamState().getByteCount());
    }
}
