package dev.penstock.peers.cli;

import dev.penstock.cluster.process.Watchdog;
import dev.penstock.peers.process.Jvm;
import dev.penstock.peers.report.Results;
import dev.penstock.peers.report.Tables;
import dev.penstock.peers.systems.Contender;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/** The program behind {@code peers/run}. It prints progress to standard error and the tables to standard output. */
public final class Comparison {
    private static final List<String> CLIENT_JVM = List.of("-Xms1g", "-Xmx1g", "-XX:+UseParallelGC");

    private final RunOptions options;
    private final List<String> arguments;
    private final Watchdog watchdog;

    private Comparison(RunOptions options, List<String> arguments, Watchdog watchdog) {
        this.options = options;
        this.arguments = arguments;
        this.watchdog = watchdog;
    }

    public static void main(String[] args) throws InterruptedException {
        PrintStream tables = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        System.setOut(System.err);
        try {
            RunOptions options = RunOptions.parse(args);
            if (options.help) {
                CommandLine.usage(new RunOptions(), tables);
                return;
            }
            System.exit(new Comparison(options, List.of(args), Watchdog.start()).run(tables) ? 0 : 1);
        } catch (CommandLine.ParameterException e) {
            System.err.println("peers: " + e.getMessage() + "\n  see: peers/run --help");
            System.exit(CommandLine.ExitCode.USAGE);
        } catch (IOException e) {
            System.err.println("peers: " + e.getMessage());
            System.exit(1);
        }
    }

    /** Returns false if a measurement failed. */
    private boolean run(PrintStream tables) throws IOException, InterruptedException {
        if (Files.getFileStore(options.dataDirectory).type().equals("tmpfs")) {
            throw new IOException(
                    options.dataDirectory + " is in memory, where fsync costs nothing: give --data-dir a disk");
        }
        for (Contender system : options.systems) {
            fetch(system);
        }
        long startNanos = System.nanoTime();
        boolean complete = true;
        for (Contender system : options.systems) {
            complete &= measure(system);
        }
        tables.print(new Tables(columns()).markdown());
        tables.printf(
                "- `%s` took %d s on %d cores with Java %s.%n",
                ("peers/run " + String.join(" ", arguments)).strip(),
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos),
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("java.version"));
        return complete;
    }

    private void fetch(Contender system) throws IOException, InterruptedException {
        Optional<String> download = system.download();
        String script = options.module.resolve("fetch").toString();
        if (download.isPresent() && runTool(script, download.get(), options.cache.toString()) != 0) {
            throw new IOException(
                    "cannot fetch the server of " + system + "; name the other systems to run without it");
        }
    }

    private boolean measure(Contender system) throws IOException, InterruptedException {
        Path output = Files.createDirectories(options.output(system));
        try (DirectoryStream<Path> earlier = Files.newDirectoryStream(output)) {
            for (Path file : earlier) {
                Files.delete(file);
            }
        }
        // Otherwise this system would wait for the writes of the one before.
        runTool("sync", "-f", options.dataDirectory.toString());
        Results results = options.results(system);
        int status = runClient(system, output.resolve("client.log"));
        if (status != 0 && status != SystemRun.PART_FAILED) {
            results.remark("**failed**: the client crashed or ran out of time (exit status " + status + ")");
        }
        results.progress("ended; the logs are in " + output);
        return status == 0;
    }

    private int runClient(Contender system, Path log) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(SystemRun.class.getName(), system.name()));
        words.addAll(arguments);
        Process client = new ProcessBuilder(Jvm.command(CLIENT_JVM, words))
                .redirectError(log.toFile())
                .start();
        watchdog.watchNode(client.pid());
        CompletableFuture.delayedExecutor(timeoutSeconds(), TimeUnit.SECONDS).execute(client.toHandle()::destroy);
        client.getInputStream().transferTo(System.err);
        int status = client.waitFor();
        watchdog.forgetNode(client.pid());
        return status;
    }

    /** Far more than a system needs, so that only one that hangs is given up. */
    private long timeoutSeconds() {
        return 300
                + 3L
                        * (options.warmupSeconds
                                + 3L * options.rounds * options.roundSeconds
                                + options.latencySeconds
                                + options.restartSeconds);
    }

    private List<Tables.Column> columns() throws IOException {
        List<Tables.Column> columns = new ArrayList<>();
        for (Contender system : Contender.values()) {
            Results results = options.results(system);
            if (options.systems.contains(system) || (options.withEarlier && results.exist())) {
                columns.add(results.read());
            }
        }
        return columns;
    }

    private static int runTool(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
