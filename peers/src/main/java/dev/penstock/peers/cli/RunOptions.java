package dev.penstock.peers.cli;

import dev.penstock.local.postgres.BinariesPlace;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.peers.measure.Timing;
import dev.penstock.peers.report.Results;
import dev.penstock.peers.systems.Contender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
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
        PRODUCTION,
        DRAIN,
        USES,
        WEBHOOKS,
        RESTART,
        FAILOVER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Each setup has servers of its own. The part production has the first, and all other parts share the second. */
    enum Setup {
        PRODUCTION,
        PLAIN
    }

    private static final List<Contender> HEADLINE = List.of(Contender.PENSTOCK, Contender.KAFKA_PLAIN);
    private static final List<Contender> FIELD = List.of(
            Contender.PENSTOCK,
            Contender.KAFKA,
            Contender.KAFKA_FSYNC,
            Contender.KAFKA_PLAIN,
            Contender.NATS_FSYNC,
            Contender.RABBITMQ,
            Contender.BARE_LOOP);
    private static final Set<String> PRODUCTION_ALIASES = Set.of("changes", "order");

    @Parameters(
            paramLabel = "SYSTEM",
            description =
                    "Any of ${COMPLETION-CANDIDATES}. Default: penstock and kafka-plain, and with other parts than"
                            + " production also kafka, kafka-fsync, nats-fsync, rabbitmq and bare-loop.")
    List<Contender> systems = List.of();

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "PART",
            description = "Any of ${COMPLETION-CANDIDATES}. Default: production, or all if a system lacks that part.")
    List<Part> parts = List.of();

    @Option(names = "--short", description = "Only show that it works: one short round on cold servers.")
    boolean brief;

    @Option(
            names = "--warmup-seconds",
            paramLabel = "N",
            description =
                    "Longest wait for quiet compilers, for each kind of work. Default: 300 in production, else 400.")
    @Nullable
    Integer warmupSeconds;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Measured rounds of each kind of work. Default: 3 in production, else 5.")
    @Nullable
    Integer rounds;

    @Option(
            names = "--round-seconds",
            paramLabel = "N",
            description = "Time in which a backlog is meant to be drained. Default: 10 in production, else 3.")
    @Nullable
    Integer roundSeconds;

    @Option(
            names = "--latency-seconds",
            paramLabel = "N",
            description = "Length of a round at 200 and at 2,000 rows/s. Default: 8.")
    @Nullable
    Integer latencySeconds;

    @Option(
            names = "--failover-seconds",
            paramLabel = "N",
            description = "Length of the load after the leader is killed in production. Default: 60.")
    @Nullable
    Integer failoverSeconds;

    @Option(
            names = "--consumers",
            paramLabel = "N",
            description = "Consumers of each group in production, and partitions for Kafka. Default: ${DEFAULT-VALUE}.")
    int consumers = 1;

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
                .registerConverter(
                        Part.class,
                        name -> PRODUCTION_ALIASES.contains(name)
                                ? Part.PRODUCTION
                                : oneOf(List.of(Part.values()), name));
        // Picocli would call a wrong name after a right one only "unmatched".
        List<String> unknown =
                line.setUnmatchedArgumentsAllowed(true).parseArgs(arguments).unmatched();
        if (options.parts.isEmpty()) {
            options.parts = options.systems.stream().allMatch(Contender::isDeployable)
                    ? List.of(Part.PRODUCTION)
                    : List.of(Part.values());
        }
        if (options.systems.isEmpty()) {
            options.systems = options.has(Setup.PLAIN) ? FIELD : HEADLINE;
        }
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

    private boolean has(Setup setup) {
        return parts.stream().anyMatch(part -> (part == Part.PRODUCTION) == (setup == Setup.PRODUCTION));
    }

    List<Contender> systems(Setup setup) {
        return systems.stream()
                .filter(system -> has(setup) && (setup == Setup.PLAIN || system.isDeployable()))
                .toList();
    }

    Timing timing(Setup setup) {
        boolean production = setup == Setup.PRODUCTION;
        return new Timing(
                choose(warmupSeconds, 0, production ? 300 : 400),
                choose(rounds, 1, production ? 3 : 5),
                choose(roundSeconds, 3, production ? 10 : 3),
                choose(latencySeconds, 3, 8),
                choose(failoverSeconds, 5, 60),
                restartSeconds);
    }

    private int choose(@Nullable Integer given, int ifShort, int usual) {
        return Objects.requireNonNullElse(given, brief ? ifShort : usual);
    }

    /** Holds the results and the logs of a system's last run. */
    Path output(Contender system) {
        return module.resolve("target/comparison").resolve(system.toString());
    }

    Path logs(Contender system, Setup setup) {
        return output(system).resolve(setup.name().toLowerCase(Locale.ROOT));
    }

    Results results(Contender system) {
        return new Results(system.toString(), output(system));
    }

    private List<String> problems() {
        List<String> problems = new ArrayList<>();
        checkRange("--warmup-seconds", warmupSeconds, 0, 3600, problems);
        checkRange("--consumers", consumers, 1, 10, problems);
        checkRange("--rounds", rounds, 1, 100, problems);
        checkRange("--round-seconds", roundSeconds, 1, 60, problems);
        checkRange("--latency-seconds", latencySeconds, 1, 3600, problems);
        checkRange("--failover-seconds", failoverSeconds, 5, 300, problems);
        checkRange("--restart-seconds", restartSeconds, 3, 300, problems);
        if (parts.contains(Part.RESTART) && !parts.contains(Part.DRAIN)) {
            problems.add("the part restart needs the part drain, which measures the warm rate");
        }
        if (!has(Setup.PLAIN) && systems(Setup.PRODUCTION).isEmpty()) {
            problems.add("the part production needs penstock or a kind of kafka, but got " + systems);
        }
        if (Set.copyOf(systems).size() < systems.size()) {
            problems.add("expected each system once, but got " + systems);
        }
        if (!Files.isDirectory(dataDirectory) || !Files.isWritable(dataDirectory)) {
            problems.add("expected a writable directory for --data-dir, but got " + dataDirectory);
        }
        return problems;
    }

    private static void checkRange(String option, @Nullable Integer value, int min, int max, List<String> problems) {
        if (value != null && (value < min || value > max)) {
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
