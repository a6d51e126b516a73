package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.process.KafkaProcess;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures how fast a backlog gets from Postgres into Kafka, beside Debezium, which reads the same WAL and writes to the same
 * broker. Both write Debezium's envelope without a schema, and have warmed up. For one thread and one use.
 */
final class KafkaSinkBench {
    private static final String SINK = "bench-kafka";
    private static final String PEER = "Debezium";
    private static final String PEER_SLOT = "bench_debezium";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final long POLL_MILLIS = 20;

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

    void measure(Report report) throws IOException, SQLException, InterruptedException {
        int rounds = options.rounds();
        int port = options.postgresPort() + 2;
        run.step("starting Kafka");
        try (KafkaProcess kafka = new KafkaProcess(run.directory("kafka"), port, port + 1, List.of("-Xmx512m"))) {
            Map<String, Object> settings =
                    Map.of("brokers", List.of(kafka.address()), "transform", Map.of("format", "debezium"));
            client.sinks().create(GroupSpec.named(SINK).on(ClusterRig.STREAM), "kafka", settings);
            SourceSlot slot = new SourceSlot(run, rig);
            run.step("warming up");
            long end = rig.logEnd() + rows;
            SinksBench.writeRound(run, rig, options);
            awaitWritten(end);
            Rounds own = new Rounds();
            Rounds peer = new Rounds();
            for (int round = 1; round <= rounds; round++) {
                slot.pause();
                run.execute("select pg_create_logical_replication_slot('" + PEER_SLOT + "', 'pgoutput')");
                SinksBench.writeRound(run, rig, options);
                peer.add(run.rate(round, rounds, PEER, debezium(kafka)));
                end += rows;
                slot.resume();
                long beginNanos = System.nanoTime();
                awaitWritten(end);
                own.add(run.rate(round, rounds, "Kafka sink", rows * 1e9 / (System.nanoTime() - beginNanos)));
            }
            report.compare("kafka", Figure.beside("Kafka sink", own, PEER, peer));
            if (client.group(SINK).deadLetters() > 0) {
                report.failCheck();
            }
            client.sinks().delete(SINK);
        }
    }

    /** The sink acknowledges only what Kafka has committed. */
    private void awaitWritten(long end) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (Long.parseLong(client.group(SINK).floor()) < end) {
            if (System.nanoTime() > deadline) {
                throw new IOException(
                        "the sink has not written all rows: " + client.sinks().show(SINK));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Returns its events a second. Its JVM is new in each round, so the first half of the rows only warms it up. */
    private double debezium(KafkaProcess kafka) throws IOException, SQLException, InterruptedException {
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
