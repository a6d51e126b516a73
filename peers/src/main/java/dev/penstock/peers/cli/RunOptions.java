package dev.penstock.peers.cli;

import dev.penstock.cluster.postgres.BinariesPlace;
import dev.penstock.cluster.process.BrokerProgram;
import dev.penstock.peers.measure.Timing;
import dev.penstock.peers.report.Results;
import dev.penstock.peers.systems.Contender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code peers/run}. It does not change after it is parsed. */
@Command(
        name = "peers/run",
        sortOptions = false,
        abbreviateSynopsis = true,
        description = "Measures Penstock and its peers in turn, and prints Markdown tables. See peers/README.md.")
final class RunOptions {
    enum Part {
        DRAIN,
        CHANGES,
        USES,
        ORDER,
        WEBHOOKS,
        RESTART,
        FAILOVER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(
            paramLabel = "SYSTEM",
            description =
                    "Any of ${COMPLETION-CANDIDATES}. Default: penstock, kafka, kafka-fsync, kafka-plain, nats-fsync, rabbitmq and bare-loop.")
    List<Contender> systems = List.of(
            Contender.PENSTOCK,
            Contender.KAFKA,
            Contender.KAFKA_FSYNC,
            Contender.KAFKA_PLAIN,
            Contender.NATS_FSYNC,
            Contender.RABBITMQ,
            Contender.BARE_LOOP);

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "PART",
            description = "Any of ${COMPLETION-CANDIDATES}. Default: all.")
    List<Part> parts = List.of(Part.values());

    @Option(
            names = "--warmup-seconds",
            paramLabel = "N",
            description = "Longest wait for quiet compilers, for each kind of work. Default: ${DEFAULT-VALUE}.")
    int warmupSeconds = 400;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Measured rounds of each kind of work. Default: ${DEFAULT-VALUE}.")
    int rounds = 5;

    @Option(
            names = "--round-seconds",
            paramLabel = "N",
            description = "Time in which a backlog is meant to be drained. Default: ${DEFAULT-VALUE}.")
    int roundSeconds = 3;

    @Option(
            names = "--latency-seconds",
            paramLabel = "N",
            description = "Length of a round of latency. Default: ${DEFAULT-VALUE}.")
    int latencySeconds = 5;

    @Option(
            names = "--restart-seconds",
            paramLabel = "N",
            description = "Longest wait for the warm rate after the restart. Default: ${DEFAULT-VALUE}.")
    int restartSeconds = 90;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Where the servers get a temporary directory. Default: peers/target.")
    Path dataDirectory;

    @Option(
            names = "--with-earlier",
            description = "Also show the last results of the systems that this run does not measure.")
    boolean withEarlier;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    /** The directory {@code peers} of the checkout. */
    final Path module;

    final Path cache = BinariesPlace.usual(System.getenv(), System.getProperty("user.home"))
            .resolveSibling("peers");

    RunOptions() throws IOException {
        module = BrokerProgram.home().resolve("peers");
        dataDirectory = module.resolve("target");
    }

    /** @throws CommandLine.ParameterException if the arguments are wrong */
    static RunOptions parse(String... arguments) throws IOException {
        RunOptions options = new RunOptions();
        CommandLine line = new CommandLine(options)
                .registerConverter(Contender.class, name -> oneOf(List.of(Contender.values()), name))
                .registerConverter(Part.class, name -> oneOf(List.of(Part.values()), name));
        // Picocli would call a wrong name after a right one only "unmatched".
        List<String> unknown =
                line.setUnmatchedArgumentsAllowed(true).parseArgs(arguments).unmatched();
        List<String> problems = options.problems();
        if (!unknown.isEmpty()) {
            problems.add(
                    0,
                    "expected an option or one of " + List.of(Contender.values()) + ", but got '" + unknown.get(0)
                            + "'");
        }
        if (!problems.isEmpty()) {
            throw new CommandLine.ParameterException(line, String.join("; ", problems));
        }
        return options;
    }

    Timing timing() {
        return new Timing(warmupSeconds, rounds, roundSeconds, latencySeconds, restartSeconds);
    }

    /** Holds the results and the logs of a system's last run. */
    Path output(Contender system) {
        return module.resolve("target/comparison").resolve(system.toString());
    }

    Results results(Contender system) {
        return new Results(system.toString(), output(system));
    }

    private List<String> problems() {
        List<String> problems = new ArrayList<>();
        checkRange("--warmup-seconds", warmupSeconds, 0, 3600, problems);
        checkRange("--rounds", rounds, 1, 100, problems);
        checkRange("--round-seconds", roundSeconds, 1, 60, problems);
        checkRange("--latency-seconds", latencySeconds, 1, 3600, problems);
        checkRange("--restart-seconds", restartSeconds, 3, 300, problems);
        if (parts.contains(Part.RESTART) && !parts.contains(Part.DRAIN)) {
            problems.add("the part restart needs the part drain, which measures the warm rate");
        }
        if (Set.copyOf(systems).size() < systems.size()) {
            problems.add("expected each system once, but got " + systems);
        }
        if (!Files.isDirectory(dataDirectory) || !Files.isWritable(dataDirectory)) {
            problems.add("expected a writable directory for --data-dir, but got " + dataDirectory);
        }
        return problems;
    }

    private static void checkRange(String option, int value, int min, int max, List<String> problems) {
        if (value < min || value > max) {
            problems.add("expected " + min + " to " + max + " for " + option + ", but got " + value);
        }
    }

    private static <T> T oneOf(List<T> values, String name) {
        return values.stream()
                .filter(value -> value.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandLine.TypeConversionException(
                        "expected one of " + values + ", but got '" + name + "'"));
    }
}
