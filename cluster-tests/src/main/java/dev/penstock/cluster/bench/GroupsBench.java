package dev.penstock.cluster.bench;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** What many groups, many leases and a rare match cost: parts, each on a cluster of its own. Confined to one thread. */
public final class GroupsBench implements Benchmark {
    private static final Duration RETRY_FOR = Duration.ofSeconds(60);

    /** Limit of connections: each waiting group has one, and all come from this machine. */
    private static final List<String> MANY_CONNECTIONS = List.of("limits:", "  connections_per_address: 2000");

    private final Options options;
    private final PrintStream talk;

    /** What can be measured. */
    public enum Part {
        /** Leases, their memory, and what a checkpoint and a restart leave of them. */
        LEASES,
        /** What groups that do nothing cost the log. */
        IDLE,
        /** How soon a filter finds what it wants among all that it does not. */
        RARE,
        /** How long a message takes beside groups that wait for what does not come. */
        WAITING,
        /** How long a message takes beside groups that read old events and match none. */
        SCANNING
    }

    /**
     * How much of everything.
     *
     * @param inFlight leases in all
     * @param idleGroups groups beside which the log grows
     * @param rows events of one run of the idle part
     * @param rounds runs of each kind in the idle part
     * @param every one event of so many matches
     * @param matches how many are waited for
     * @param rate rows per second written meanwhile
     * @param beside of the parts with other groups that get nothing
     */
    public record Options(
            Set<Part> parts,
            int inFlight,
            int idleGroups,
            int rows,
            int rounds,
            int every,
            int matches,
            int rate,
            BesideGroups.Options beside,
            int httpPort,
            int postgresPort) {}

    public GroupsBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    @Override
    public Report run() throws Exception {
        Report report = new Report("groups");

        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk)) {
            for (Part part : Part.values()) {
                if (options.parts().contains(part)) {
                    measure(run, part, report);
                }
            }
        }

        return report;
    }

    private void measure(BenchRun run, Part part, Report report) throws Exception {
        run.execute("drop table if exists " + Backlog.TABLE + ", " + LiveRows.TABLE);
        List<String> configuration = switch (part) {
            // The benchmark waits for snapshots.
            case LEASES -> List.of("storage:", "  snapshot_interval: 2s");
            case IDLE, RARE -> List.of();
            case WAITING, SCANNING -> MANY_CONNECTIONS;
        };
        String name = part.name().toLowerCase(Locale.ROOT);
        run.step(name + ": starting three nodes");
        try (ClusterRig rig = run.rig(name, configuration)) {
            rig.start();
            switch (part) {
                case LEASES -> new ManyLeases(run, rig, options.inFlight()).measure(report);
                case IDLE -> new IdleGroups(run, rig, options).measure(report);
                case RARE -> new RareMatch(run, rig, options).measure(report);
                case WAITING -> new BesideGroups(run, rig, options.beside()).waiting(report);
                case SCANNING -> new BesideGroups(run, rig, options.beside()).scanning(report);
            }
        }
    }

    /** A client of all nodes that waits for a leader. */
    static PenstockClient client(ClusterRig rig) {
        List<URI> urls =
                rig.nodes().stream().map(node -> URI.create(node.url())).toList();
        return new PenstockClient(
                urls, rig.plan().key().token(), ClientOptions.defaults().withRetryFor(RETRY_FOR));
    }
}
