package dev.penstock.peers.systems;

import dev.penstock.peers.process.Jvm;
import dev.penstock.peers.process.Testbed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;

/** Three KRaft nodes, each of which is broker and controller. Immutable. */
record KafkaNodes(String bootstrap, List<ProcessHandle> processes) {
    private static final String CONFIGURATION = """
            process.roles=broker,controller
            node.id=%d
            listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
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

    static KafkaNodes start(Testbed testbed, boolean fsync) throws IOException {
        List<Integer> brokers = testbed.ports(3);
        List<Integer> controllers = testbed.ports(3);
        String voters = IntStream.range(0, 3)
                .mapToObj(i -> i + "@127.0.0.1:" + controllers.get(i))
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
                            voters,
                            testbed.directory().resolve(name),
                            fsync ? "log.flush.interval.messages=1" : ""));
            if (StorageTool.execute(new String[] {"format", "--cluster-id=" + cluster, "-c", file}, System.err) != 0) {
                throw new IOException("cannot format the storage of " + name);
            }
            processes.add(testbed.serve(name, command(testbed, "1g", "1g", "kafka.Kafka", file)));
        }
        return new KafkaNodes(
                brokers.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")),
                List.copyOf(processes));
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
