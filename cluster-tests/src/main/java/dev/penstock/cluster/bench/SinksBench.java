package dev.penstock.cluster.bench;

import dev.penstock.cluster.rig.ClusterRig;
import java.io.PrintStream;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Measures sinks and transforms on one cluster, each in turn with what it is compared to. Confined to one thread. */
public final class SinksBench implements Benchmark {

    public enum Part {
        POSTGRES,
        KAFKA,
        EXCLUDE
    }

    /** @param postgresPort that of the source; destinations take the ports after it */
    public record Options(
            Set<Part> parts, long rows, int rowsPerTransaction, int rounds, int httpPort, int postgresPort) {}

    private final Options options;
    private final PrintStream talk;

    public SinksBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    @Override
    public Report run() throws Exception {
        if (options.parts().contains(Part.KAFKA)) {
            KafkaSinkBench.requirePrograms();
        }
        Report report = new Report("sinks");
        report.put("rows", options.rows());
        report.put("rows_per_transaction", options.rowsPerTransaction());
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("penstock", List.of("webhooks:", "  allowed_networks: [127.0.0.1]"))) {
            run.step("starting three nodes");
            rig.start();
            for (Part part : EnumSet.copyOf(options.parts())) {
                switch (part) {
                    case POSTGRES -> new PostgresSinkBench(run, rig, options).measure(report);
                    case KAFKA -> new KafkaSinkBench(run, rig, options).measure(report);
                    case EXCLUDE -> new ExcludeBench(run, rig, options).measure(report);
                }
            }
        }
        return report;
    }

    /** Writes the rows of one round. All parts only insert, so no row has a key above the length of the log. */
    static void writeRound(BenchRun run, ClusterRig rig, Options options) throws Exception {
        run.step("writing " + options.rows() + " rows, " + options.rowsPerTransaction() + " in a transaction");
        Backlog.write(run.postgres().jdbcUrl(), rig.logEnd() + 1, options.rows(), options.rowsPerTransaction());
    }
}
