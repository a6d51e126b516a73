package dev.penstock.cluster;

import dev.penstock.cluster.bench.TimersBench;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench timers}. */
@Command(
        name = "timers",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {"Measures how late a timer fires.", "The target is two seconds from the due time to a consumer."
        },
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage, 8 a target was missed."})
final class BenchTimersCommand implements Callable<Integer> {
    @Option(
            names = "--pending",
            defaultValue = "5000000",
            description = "Rows that are not due. Default: ${DEFAULT-VALUE}.")
    private int pending;

    @Option(
            names = "--burst",
            defaultValue = "100000",
            description = "Rows that are due at the same time. Default: ${DEFAULT-VALUE}.")
    private int burst;

    @Mixin
    private BenchOptions common = new BenchOptions();

    @Override
    public Integer call() {
        common.atLeastOne("--pending and --burst", pending, burst);
        return common.run(new TimersBench(
                new TimersBench.Options(pending, burst, common.httpPort, common.postgresPort), common.talk()));
    }
}
