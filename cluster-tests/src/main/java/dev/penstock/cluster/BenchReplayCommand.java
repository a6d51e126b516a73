package dev.penstock.cluster;

import dev.penstock.cluster.bench.ReplayBench;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench replay}. */
@Command(
        name = "replay",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Replays a range into an ordered group with live rows, and kills the leader meanwhile.",
            "Only an archive has the first half of the range."
        },
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage, 8 a check failed or the target was missed."})
final class BenchReplayCommand implements Callable<Integer> {
    @Option(names = "--events", description = "Events of the range. Default: ${DEFAULT-VALUE}.")
    private int events = 1_000_000;

    @Option(names = "--rate", description = "Live rows a second. Default: ${DEFAULT-VALUE}.")
    private int rate = 200;

    @Option(
            names = "--seconds",
            description =
                    "Seconds of live rows before the replay, after as many to warm up. Default: ${DEFAULT-VALUE}.")
    private int seconds = 20;

    @Option(names = "--to-present", description = "Also repeat the later changes of the range's rows.")
    private boolean toPresent;

    @Mixin
    private BenchOptions common = new BenchOptions();

    @Override
    public Integer call() {
        common.atLeastOne("--events, --rate and --seconds", events, rate, seconds);
        return common.run(new ReplayBench(
                new ReplayBench.Options(events, rate, seconds, toPresent, common.httpPort, common.postgresPort),
                common.talk()));
    }
}
