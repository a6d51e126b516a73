package dev.penstock.cluster.bench;

import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * How fast queues are filled and emptied over SQS: by three nodes, which keep each message and each lease on the disks of a
 * quorum, and by ElasticMQ, which keeps them in the memory of one process. Both get the same requests, in turn. Confined to
 * one thread.
 */
public final class QueueBench implements Benchmark {
    private static final int SENDERS = 64;
    private static final int BODY_BYTES = 600;
    private static final int BODIES = 1_000;

    /** With the usual number of messages the JVMs of both compile for so long. */
    private static final int WARM_UP_ROUNDS = 8;

    private static final String PEER = "ElasticMQ";
    private static final String READY = "=== ElasticMQ server";

    private final Options options;
    private final PrintStream talk;
    private final List<String> bodies = bodies();

    /**
     * @param messages sent and received in each round
     * @param fifo whether the queues are FIFO queues
     * @param connections that receive, one measurement each
     * @param rounds of each measurement; the median counts
     */
    public record Options(
            int messages, boolean fifo, List<Integer> connections, int rounds, int httpPort, int postgresPort) {}

    public QueueBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    private static List<String> bodies() {
        Random random = new Random(1);
        List<String> bodies = new ArrayList<>();
        for (int i = 0; i < BODIES; i++) {
            StringBuilder body = new StringBuilder();
            random.ints(BODY_BYTES, 'a', 'z' + 1).forEach(letter -> body.append((char) letter));
            bodies.add(body.toString());
        }
        return bodies;
    }

    @Override
    public Report run() throws Exception {
        Peer.jar();
        Report report = new Report("queue");
        report.put("rounds", options.rounds());
        report.put("fifo", options.fifo());
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("penstock", List.of());
                Peer peer = elasticMq(run)) {
            run.step("starting three nodes and ElasticMQ");
            rig.start();
            peer.awaitLine(READY);
            String name = options.fifo() ? "bench.fifo" : "bench";
            SqsQueue ours = SqsQueue.create(
                    rig.node(rig.leader()).url(), rig.plan().key().token(), name);
            SqsQueue theirs = SqsQueue.create("http://127.0.0.1:" + peerPort(), "none", name);
            List<Integer> connections = options.connections();
            run.measure(WARM_UP_ROUNDS, 0, number -> round(ours, theirs, connections.get(number % connections.size())));
            measure(run, ours, theirs, report);
            ResidentMemory.put(rig, report);
        }
        return report;
    }

    private void measure(BenchRun run, SqsQueue ours, SqsQueue theirs, Report report) throws Exception {
        Rounds<String> all = new Rounds<>(new ArrayList<>());
        for (int connections : options.connections()) {
            String what = "receive 10 and delete them, " + connections + " connections";
            Rounds<String> rates = run.measure(0, options.rounds(), number -> round(ours, theirs, connections));
            report.compare(
                    "receive_" + connections,
                    Figure.beside(what, rates.of("receive"), PEER, rates.of("peer's receive")));
            all.results().addAll(rates.results());
        }
        String what = "send 10, " + SENDERS + " connections";
        report.compare("send_" + SENDERS, Figure.beside(what, all.of("send"), PEER, all.of("peer's send")));
    }

    private Map<String, Double> round(SqsQueue ours, SqsQueue theirs, int connections) throws InterruptedException {
        return Map.of(
                "send",
                fill(ours),
                "peer's send",
                fill(theirs),
                "receive",
                empty(ours, connections),
                "peer's receive",
                empty(theirs, connections));
    }

    private int peerPort() {
        return options.httpPort() + 200;
    }

    private Peer elasticMq(BenchRun run) throws IOException {
        Path settings = run.file("elasticmq.conf", """
                include classpath("application.conf")
                node-address { host = 127.0.0.1, port = %d }
                rest-sqs { bind-hostname = "127.0.0.1", bind-port = %d }
                rest-stats.enabled = false
                """.formatted(peerPort(), peerPort()));
        return run.peer("elasticmq", List.of("-Dconfig.file=" + settings), "org.elasticmq.server.Main", List.of());
    }

    /** Returns messages a second. */
    private double fill(SqsQueue queue) throws InterruptedException {
        AtomicInteger begun = new AtomicInteger();
        return Clients.run(SENDERS, () -> {
                    long sent = 0;
                    for (int first = begun.getAndAdd(SqsQueue.BATCH);
                            first < options.messages();
                            first = begun.getAndAdd(SqsQueue.BATCH)) {
                        queue.send(bodies.subList(first % BODIES, first % BODIES + SqsQueue.BATCH));
                        sent += SqsQueue.BATCH;
                    }
                    return sent;
                })
                .perSecond();
    }

    private double empty(SqsQueue queue, int connections) throws InterruptedException {
        AtomicInteger done = new AtomicInteger();
        return Clients.run(connections, () -> {
                    long received = 0;
                    while (done.get() < options.messages()) {
                        int more = queue.receiveAndDelete();
                        done.addAndGet(more);
                        received += more;
                    }
                    return received;
                })
                .perSecond();
    }
}
