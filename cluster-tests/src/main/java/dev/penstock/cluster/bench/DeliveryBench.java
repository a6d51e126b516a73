package dev.penstock.cluster.bench;

import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How many messages a second consumers of one group receive and acknowledge: over SQS by tens, on more and more
 * connections to the leader, and over the native API by thousands. Confined to one thread.
 */
public final class DeliveryBench implements Benchmark {
    /** The HTTP API is compared with SQS on so many connections, if they are measured. */
    private static final int USUAL_CONNECTIONS = 64;

    private final Options options;
    private final PrintStream talk;

    /**
     * @param rows messages; a run ends early if it has had them all
     * @param connections of each run over SQS
     * @param seconds of each run
     */
    public record Options(
            long rows, List<Integer> connections, int seconds, int rounds, int httpPort, int postgresPort) {}

    private interface Consumers {
        Clients.Done run() throws InterruptedException;
    }

    /** One kind of consumers; the members have their median rate, and the processor time of their last round. */
    private record Kind(String what, String rateMember, String cpuMember, Consumers consumers) {}

    public DeliveryBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    @Override
    public Report run() throws Exception {
        Report report = new Report("delivery");
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("penstock", List.of())) {
            BacklogGroup group = BacklogGroup.start(run, rig, options.rows());
            List<Kind> kinds = new ArrayList<>();
            options.connections().forEach(connections -> kinds.add(sqs(group, connections)));
            Kind api = httpApi(group);
            kinds.add(api);
            Rounds<String> rates = run.measure(1, options.rounds(), number -> round(rig, kinds, report));
            kinds.forEach(kind -> report.put(
                    kind.rateMember(), Math.round(rates.of(kind.what()).median())));
            for (Kind kind : kinds.subList(0, kinds.size() - 1)) {
                report.add(Figure.of(kind.what(), Figure.Unit.PER_SECOND, rates.of(kind.what())));
            }
            Kind usual = kinds.get(Math.max(0, options.connections().indexOf(USUAL_CONNECTIONS)));
            Figure beside = report.add(Figure.beside(rates, api.what(), usual.what()));
            report.put("native_ratio", beside.ratio());
            ResidentMemory.put(rig, report);
        }
        return report;
    }

    private Kind sqs(BacklogGroup group, int connections) {
        return new Kind(
                "SQS, " + connections + " connections",
                "sqs_messages_per_s_" + connections,
                "sqs_cpu_us_per_message_" + connections,
                () -> group.overSqs(connections, BacklogGroup.lasting(options.seconds())));
    }

    private Kind httpApi(BacklogGroup group) {
        return new Kind(
                "HTTP API, " + BacklogGroup.NATIVE_CONSUMERS + " consumers of " + BacklogGroup.NATIVE_BATCH,
                "native_messages_per_s",
                "native_cpu_us_per_message",
                () -> group.overHttpApi(BacklogGroup.lasting(options.seconds())));
    }

    private static Map<String, Double> round(ClusterRig rig, List<Kind> kinds, Report report)
            throws InterruptedException {
        Map<String, Double> rates = new LinkedHashMap<>();
        for (Kind kind : kinds) {
            ProcessorTime before = ProcessorTime.of(rig);
            Clients.Done done = kind.consumers().run();
            report.put(kind.cpuMember(), ProcessorTime.of(rig).perMessage(before, done.messages()));
            rates.put(kind.what(), done.perSecond());
        }
        return rates;
    }
}
