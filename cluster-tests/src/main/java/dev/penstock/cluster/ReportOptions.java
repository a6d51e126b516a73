package dev.penstock.cluster;

import dev.penstock.cluster.bench.Benchmark;
import dev.penstock.cluster.bench.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of the benchmarks that measure in rounds, and their output: a table, plots, and one object of JSON. */
final class ReportOptions {

    @Option(names = "--rounds", description = "Runs of each kind, in turn, for the median. Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(names = "--plots", paramLabel = "DIR", description = "Also write a plot, as SVG, into this directory.")
    private @Nullable Path plots;

    @Mixin
    BenchOptions bench = new BenchOptions();

    int rounds() {
        bench.atLeastOne("--rounds", rounds);
        return rounds;
    }

    int run(Benchmark benchmark) {
        return run(List.of(benchmark));
    }

    /** Returns the exit code. */
    int run(List<Benchmark> benchmarks) {
        return bench.report(() -> {
            createPlotDirectory();
            List<Report> reports = new ArrayList<>();
            for (Benchmark benchmark : benchmarks) {
                reports.add(shown(benchmark.run()));
            }
            return reports;
        });
    }

    /** Before the measurements, which take minutes. */
    private void createPlotDirectory() throws IOException {
        if (plots != null) {
            try {
                Files.createDirectories(plots);
            } catch (IOException e) {
                throw new IOException("--plots: " + plots + " is no directory, and cannot be created", e);
            }
        }
    }

    private Report shown(Report report) throws IOException {
        bench.talk().println("\n" + report.table());
        if (plots != null) {
            Files.writeString(plots.resolve(report.name() + ".svg"), report.svg());
        }
        return report;
    }
}
