package dev.penstock.peers.systems;

import dev.penstock.peers.process.Jvm;
import dev.penstock.peers.process.Network;
import dev.penstock.peers.process.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Three KRaft nodes, each of which is broker and controller. Immutable. */
record KafkaNodes(String bootstrap, Map<String, String> security, List<ProcessHandle> processes) {
    private static final String CONFIGURATION = """
            process.roles=broker,controller
            node.id=%d
            listeners=BROKER://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
            advertised.listeners=BROKER://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
            listener.security.protocol.map=BROKER:%s,CONTROLLER:%<s
            inter.broker.listener.name=BROKER
            controller.listener.names=CONTROLLER
            controller.quorum.voters=%s
            log.dirs=%s
            default.replication.factor=3
            min.insync.replicas=2
            auto.create.topics.enable=false
            # Room for all that the consumers hold
            group.share.partition.max.record.locks=10000
            group.share.max.partition.max.record.locks=10000
            # An idle consumer fetches one batch while the backlog is made
            group.share.record.lock.duration.ms=60000
            # For a quick start only
            offsets.topic.num.partitions=3
            share.coordinator.state.topic.num.partitions=3
            group.initial.rebalance.delay.ms=0
            group.share.heartbeat.interval.ms=1000
            group.share.min.heartbeat.interval.ms=1000
            %s
            """;

    static KafkaNodes start(Testbed testbed, @Nullable Network network, boolean fsync) throws IOException {
        List<Integer> brokers = testbed.ports(3);
        List<Integer> controllers = testbed.ports(3);
        List<Integer> toBrokers = advertised(brokers, network);
        List<Integer> toControllers = advertised(controllers, network);
        Map<String, String> security = network == null
                ? Map.of()
                : Map.of(
                        "security.protocol",
                        "SSL",
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.location",
                        network.authority().toString());
        String tls = network == null ? "" : lines("", security) + keyStore(testbed, network);
        String voters = IntStream.range(0, 3)
                .mapToObj(i -> i + "@127.0.0.1:" + toControllers.get(i))
                .collect(Collectors.joining(","));
        String cluster = Uuid.randomUuid().toString();
        List<ProcessHandle> processes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            String name = "kafka" + i;
            String file = testbed.file(
                    name + ".properties",
                    CONFIGURATION.formatted(
                            i,
                            brokers.get(i),
                            controllers.get(i),
                            toBrokers.get(i),
                            toControllers.get(i),
                            network == null ? "PLAINTEXT" : "SSL",
                            voters,
                            testbed.directory().resolve(name),
                            tls + (fsync ? "log.flush.interval.messages=1" : "")));
            if (StorageTool.execute(new String[] {"format", "--cluster-id=" + cluster, "-c", file}, System.err) != 0) {
                throw new IOException("cannot format the storage of " + name);
            }
            processes.add(testbed.serve(name, command(testbed, "1g", "1g", "kafka.Kafka", file)));
        }
        return new KafkaNodes(
                toBrokers.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")),
                security,
                List.copyOf(processes));
    }

    private static List<Integer> advertised(List<Integer> ports, @Nullable Network network) throws IOException {
        List<Integer> advertised = new ArrayList<>();
        for (int port : ports) {
            advertised.add(network == null ? port : network.toNode(port));
        }
        return advertised;
    }

    private static String keyStore(Testbed testbed, Network network) throws IOException {
        Path files = network.certificates().resolve("n1");
        String pem = Files.readString(files.resolve("http.key")) + Files.readString(files.resolve("http.crt"));
        return lines("ssl.keystore.", Map.of("type", "PEM", "location", testbed.file("kafka.pem", pem)));
    }

    /** The settings for TLS that a client needs, for a file of properties. */
    String securityLines(String prefix) {
        return lines(prefix, security);
    }

    private static String lines(String prefix, Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> prefix + setting.getKey() + "=" + setting.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** A JVM with the options of Kafka's own start scripts, but without JMX. */
    static List<String> command(Testbed testbed, String minHeap, String maxHeap, String... arguments) {
        return Jvm.command(
                List.of(
                        "-Xms" + minHeap,
                        "-Xmx" + maxHeap,
                        "-XX:+UseG1GC",
                        "-XX:MaxGCPauseMillis=20",
                        "-XX:InitiatingHeapOccupancyPercent=35",
                        "-XX:+ExplicitGCInvokesConcurrent",
                        "-XX:MaxInlineLevel=15",
                        "-Djava.io.tmpdir=" + testbed.directory()),
                List.of(arguments));
    }
}
