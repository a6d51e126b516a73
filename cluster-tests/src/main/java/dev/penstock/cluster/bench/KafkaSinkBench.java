package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.cluster.rig.KafkaProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Measures how fast a backlog gets from Postgres into Kafka, beside Debezium, which reads the same WAL and writes to the same
 * broker. Both write Debezium's envelope without a schema, and have warmed up. For one thread and one use.
 */
final class KafkaSinkBench {
    private static final String SINK = "bench-kafka";
    private static final String PEER = "Debezium";
    private static final String PEER_SLOT = "bench_debezium";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(20);

    private final BenchRun run;
    private final ClusterRig rig;
    private final PenstockClient client;
    private final SinksBench.Options options;
    private final long rows;

    /** @param rig is started, and lets sinks connect to loopback */
    KafkaSinkBench(BenchRun run, ClusterRig rig, SinksBench.Options options) {
        this.run = run;
        this.rig = rig;
        this.client = GroupsBench.client(rig);
        this.options = options;
        this.rows = options.rows();
    }

    /** Throws unless Kafka and Debezium are there, which an ordinary build does not fetch. */
    static void requirePrograms() throws IOException {
        try {
            Peer.jar();
            KafkaProcess.jars();
        } catch (IOException e) {
            throw new IOException(
                    "Kafka and Debezium are missing: run mvn -Ppeers,sinks -Dquick package first, or"
                            + " leave them out with --parts postgres,exclude",
                    e);
        }
    }

    void measure(Report report) throws Exception {
        int rounds = options.rounds();
        int port = options.postgresPort() + 2;
        run.step("starting Kafka");
        try (KafkaProcess kafka = new KafkaProcess(run.directory("kafka"), port, port + 1, List.of("-Xmx512m"))) {
            Map<String, Object> settings =
                    Map.of("brokers", List.of(kafka.address()), "transform", Map.of("format", "debezium"));
            client.sinks()
                    .create(GroupSpec.named(SINK).ofTables(List.of("*.*")).on(ClusterRig.STREAM), "kafka", settings);
            SourceSlot slot = new SourceSlot(run, rig);
            run.step("warming up");
            long end = rig.logEnd() + rows;
            SinksBench.writeRound(run, rig, options);
            awaitWritten(end);
            Rounds<String> rates = run.measure(0, rounds, round -> {
                slot.pause();
                run.execute("select pg_create_logical_replication_slot('" + PEER_SLOT + "', 'pgoutput')");
                SinksBench.writeRound(run, rig, options);
                double ofPeer = debezium(kafka);
                slot.resume();
                long beginNanos = System.nanoTime();
                awaitWritten(end + round * rows);
                return Map.of("Kafka sink", rows * 1e9 / (System.nanoTime() - beginNanos), PEER, ofPeer);
            });
            report.compare("kafka", Figure.beside(rates, "Kafka sink", PEER));
            if (client.group(SINK).deadLetters() > 0) {
                report.failCheck();
            }
            client.sinks().delete(SINK);
        }
    }

    /** The sink acknowledges only what Kafka has committed. */
    private void awaitWritten(long end) throws Exception {
        Await.polling(
                "the sink writes all rows",
                TIMEOUT,
                POLL,
                () -> Long.parseLong(client.group(SINK).floor()) >= end);
    }

    /** Returns its events a second. Its JVM is new in each round, so the first half of the rows only warms it up. */
    private double debezium(KafkaProcess kafka) throws Exception {
        long measured = rows - rows / 2;
        List<String> arguments = List.of(
                run.postgres().jdbcUrl(),
                PEER_SLOT,
                rig.names().publication(),
                Long.toString(measured),
                Long.toString(rows - measured),
                kafka.address());
        String line;
        try (Peer engine = run.peer("debezium", List.of(), "dev.penstock.peers.DebeziumToKafka", arguments)) {
            line = engine.awaitLine("nanos ");
        }
        IngestBench.dropSlot(run, PEER_SLOT);
        return measured * 1e9 / Long.parseLong(line.substring(line.lastIndexOf(' ') + 1));
    }
}
