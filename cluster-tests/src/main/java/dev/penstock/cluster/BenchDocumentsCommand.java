package dev.penstock.cluster;

import dev.penstock.cluster.bench.DocumentsBench;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench documents}. */
@Command(
        name = "documents",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Measures how fast joined documents are built.",
            "The targets are half the rate of the same join under COPY, and 100 ms from a changed child to a consumer."
        },
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage, 8 a target was missed."})
final class BenchDocumentsCommand implements Callable<Integer> {

    @Option(
            names = "--orders",
            defaultValue = "300000",
            description = "Orders, each with a customer and three items. Default: ${DEFAULT-VALUE}.")
    private int orders;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "Builds that are measured, after one to warm up. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--changes",
            defaultValue = "300",
            description = "Items that are changed one by one. Default: ${DEFAULT-VALUE}.")
    private int changes;

    @Mixin
    private BenchOptions common = new BenchOptions();

    @Override
    public Integer call() {
        common.atLeastOne("--orders, --rounds and --changes", orders, rounds, changes);
        DocumentsBench.Options options =
                new DocumentsBench.Options(orders, rounds, changes, common.httpPort, common.postgresPort);
        return common.run(new DocumentsBench(options, common.talk()));
    }
}
