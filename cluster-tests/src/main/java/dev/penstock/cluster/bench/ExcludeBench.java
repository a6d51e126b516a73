package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.GroupUpdate;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.rig.ClusterRig;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** How fast consumers of the HTTP API get the same events from a group that excludes a column, and from one that does not. */
final class ExcludeBench {
    private static final String PLAIN = "bench_plain";
    private static final String EXCLUDING = "bench_excluding";
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** The column is short, so that smaller messages do not hide what the transform costs. */
    private static final Map<String, Object> TRANSFORM =
            Map.of("exclude", Map.of("public." + Backlog.TABLE, List.of("status")));

    private final BenchRun run;
    private final ClusterRig rig;
    private final SinksBench.Options options;
    private final PenstockClient client;

    ExcludeBench(BenchRun run, ClusterRig rig, SinksBench.Options options) {
        this.run = run;
        this.rig = rig;
        this.options = options;
        this.client = GroupsBench.client(rig);
    }

    void measure(Report report) throws Exception {
        long start = rig.logEnd();
        SinksBench.writeRound(run, rig, options);
        rig.awaitLogEnd(start + options.rows(), PATIENCE);
        client.createGroup(GroupSpec.named(PLAIN).inAnyOrder().on(ClusterRig.STREAM));
        client.createGroup(GroupSpec.named(EXCLUDING)
                .inAnyOrder()
                .on(ClusterRig.STREAM)
                .with(GroupUpdate.none().withSettings(Map.of("transform", TRANSFORM))));
        Rounds<String> rates = run.measure(
                1,
                options.rounds(),
                number -> Map.of(PLAIN, rate(PLAIN, start, report), EXCLUDING, rate(EXCLUDING, start, report)));
        client.deleteGroup(PLAIN);
        client.deleteGroup(EXCLUDING);
        report.compare(
                "exclude", Figure.beside("group with exclude", rates.of(EXCLUDING), "group without", rates.of(PLAIN)));
    }

    private double rate(String group, long start, Report report) throws InterruptedException {
        client.seek(group, StartAt.offset(Long.toString(start)), false);
        Clients.Done done = BacklogGroup.consume(client, group, () -> true);
        if (done.messages() != options.rows()) {
            run.step("the group " + group + " delivered " + done.messages() + " of " + options.rows() + " events");
            report.failCheck();
        }
        return done.perSecond();
    }
}
