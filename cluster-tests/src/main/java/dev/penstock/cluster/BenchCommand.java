package dev.penstock.cluster;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code penstock bench}: measurements on a cluster of its own. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Benchmarks Penstock on this machine, with a Postgres and nodes of its own.",
        subcommands = {
            BenchIngestCommand.class,
            BenchDeliverCommand.class,
            BenchLatencyCommand.class,
            BenchBacklogCommand.class,
            BenchAllCommand.class,
            BenchStreamsCommand.class,
            BenchBackfillCommand.class,
            BenchReplayCommand.class,
            BenchDocumentsCommand.class,
            BenchTimersCommand.class,
            BenchGroupsCommand.class,
            BenchSinksCommand.class,
            BenchEnduranceCommand.class
        })
final class BenchCommand implements Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        if (spec != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "say what to measure: ingest, deliver, latency, backlog, all, streams, backfill, replay, groups, sinks, endurance");
        }
    }
}
