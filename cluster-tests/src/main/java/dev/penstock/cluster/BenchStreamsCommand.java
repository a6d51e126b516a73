package dev.penstock.cluster;

import dev.penstock.cluster.bench.StreamBench;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench streams}. */
@Command(
        name = "streams",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Measures the time from the commit of a row to many live streams on one node, and their memory.",
            "Targets: 1 s for 99 of 100 rows, and 200 MiB. One more client stops reading."
        },
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage, 8 a target was missed, or a stream ended."})
final class BenchStreamsCommand implements Callable<Integer> {
    @Option(
            names = "--readers",
            defaultValue = "1000",
            description = "Number of live streams. Default: ${DEFAULT-VALUE}.")
    private int readers;

    @Option(
            names = "--rate",
            defaultValue = "500",
            description = "Rows written each second. Default: ${DEFAULT-VALUE}.")
    private int rate;

    @Option(names = "--seconds", defaultValue = "30", description = "Seconds of the run. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Mixin
    private BenchOptions common = new BenchOptions();

    @Override
    public Integer call() {
        common.atLeastOne("all numbers", readers, rate, seconds);
        StreamBench.Options options =
                new StreamBench.Options(readers, rate, seconds, common.httpPort, common.postgresPort);
        return common.run(new StreamBench(options, common.talk()));
    }
}
