package dev.penstock.cluster;

import dev.penstock.cluster.bench.EnduranceBench;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench endurance}. */
@Command(
        name = "endurance",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Checks that memory, files and start time of a node stay flat as it ages.",
            "A node with default settings takes the small Raft entries of days within minutes, with a snapshot after each MiB,"
                    + " and is stopped and started again and again. Memory, files, descriptors, retained entries and start time"
                    + " may grow by a quarter from the middle third to the last third. No start may take more than 15 s."
        },
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage, 8 the node died, or something grows with its age."})
final class BenchEnduranceCommand implements Callable<Integer> {
    @Option(
            names = "--entries",
            defaultValue = "3000000",
            description = "Entries of the Raft log. Default: ${DEFAULT-VALUE}.")
    private long entries;

    @Option(
            names = "--restarts",
            defaultValue = "100",
            description = "Number of starts, at least 3. Default: ${DEFAULT-VALUE}.")
    private int restarts;

    @Option(
            names = "--kept-entries",
            defaultValue = "0",
            description =
                    "Entries that the log keeps, for a short run that writes several times as many. Default: as any node.")
    private long keptEntries;

    @Mixin
    private BenchOptions common = new BenchOptions();

    @Override
    public Integer call() {
        common.atLeastOne("--entries and --restarts", entries, restarts - 2);
        EnduranceBench.Options options = new EnduranceBench.Options(entries, restarts, keptEntries, common.httpPort);
        return common.run(new EnduranceBench(options, common.talk()));
    }
}
