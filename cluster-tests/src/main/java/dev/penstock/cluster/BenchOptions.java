package dev.penstock.cluster;

import dev.penstock.cluster.api.Json;
import dev.penstock.cluster.bench.Benchmark;
import dev.penstock.cluster.bench.Report;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What all benchmarks share: options, and a short message for errors that a user can fix. */
final class BenchOptions {

    private static final int EXIT_CHECK_FAILED = 8;

    @Option(
            names = "--http-port",
            defaultValue = "7821",
            description = "First of three HTTP ports; the Raft ports are 100 above. Default: ${DEFAULT-VALUE}.")
    int httpPort;

    @Option(
            names = "--pg-port",
            defaultValue = "7852",
            description = "Port of the embedded Postgres. Default: ${DEFAULT-VALUE}.")
    int postgresPort;

    @Option(names = "--json", description = "One JSON object on standard output, all else on standard error.")
    private boolean json;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    PrintStream talk() {
        return json ? System.err : System.out;
    }

    void atLeastOne(String names, long... numbers) {
        if (command != null && LongStream.of(numbers).anyMatch(number -> number < 1)) {
            throw new ParameterException(command.commandLine(), names + ": at least 1");
        }
    }

    /** Runs a benchmark that has targets and no table, and returns the exit code. */
    int run(Benchmark benchmark) {
        return report(() -> List.of(benchmark.run()));
    }

    /** Prints one object of JSON, and returns the exit code. The object of several reports has each under its name. */
    int report(Callable<List<Report>> measurement) {
        try {
            List<Report> reports = measurement.call();
            Map<String, Object> all = new LinkedHashMap<>(Map.of("bench", "all"));
            reports.forEach(report -> all.put(report.name(), report.members()));
            System.out.println(Json.line(reports.size() == 1 ? reports.get(0).members() : all));
            return reports.stream().anyMatch(Report::checkFailed) ? EXIT_CHECK_FAILED : 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        } catch (Exception e) {
            talk().println("penstock bench: " + Objects.requireNonNullElse(e.getMessage(), e));
            return 1;
        }
    }
}
