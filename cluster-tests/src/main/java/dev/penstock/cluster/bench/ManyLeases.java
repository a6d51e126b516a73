package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.ItemResult;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Leases a million messages and more, looks at the nodes' heaps, waits for a checkpoint on every node, kills all of them, and
 * acknowledges everything with the receipts of before. Called by one thread; consumers have their own.
 */
final class ManyLeases {
    private static final long TARGET_BYTES = 200 << 20;
    /** Below the limit of one group, 120,000. */
    private static final int PER_GROUP = 100_000;

    private static final int MAX_RECEIVE = 1_000;
    private static final int CONSUMERS = 4;
    private static final Duration LEASE = Duration.ofHours(12);
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final String SNAPSHOT = "Snapshot taken";

    private final BenchRun run;
    private final ClusterRig rig;
    private final PenstockClient client;
    private final int inFlight;
    private final int groups;

    ManyLeases(BenchRun run, ClusterRig rig, int inFlight) {
        this.run = run;
        this.rig = rig;
        this.client = GroupsBench.client(rig);
        this.inFlight = inFlight;
        this.groups = (inFlight + PER_GROUP - 1) / PER_GROUP;
    }

    void measure(Report report) throws Exception {
        int rows = Math.min(inFlight, PER_GROUP);
        run.step("leases: writing " + rows + " rows, " + groups + " groups on them");
        long end = rig.logEnd() + rows;
        Backlog.write(run.postgres().jdbcUrl(), rows, 100);
        rig.awaitLogEnd(end, PATIENCE);
        for (int i = 0; i < groups; i++) {
            client.createGroup(GroupSpec.named("leases-" + i)
                    .inAnyOrder()
                    .on(ClusterRig.STREAM)
                    .from(StartAt.earliest())
                    .visibleAfter(LEASE));
        }
        List<Long> before = heaps();
        run.step("leases: heaps of the nodes before: " + mebibytes(before) + " MiB; leasing");
        long begin = System.nanoTime();
        List<List<String>> receipts = lease();
        double seconds = (System.nanoTime() - begin) / 1e9;
        List<Long> with = heaps();
        run.step("leases: all leased; heaps: " + mebibytes(with) + " MiB; waiting for checkpoints");
        awaitSnapshots(receipts.get(0).get(0));
        run.step("leases: SIGKILL to all nodes, and start");
        restart();
        long kept = kept();
        List<Long> after = heaps();
        run.step("leases: " + kept + " leases are there; heaps: " + mebibytes(after) + " MiB; settling all");
        int again = deliveredAgain();
        long settled = settle(receipts);
        long most = Math.max(Collections.max(with), Collections.max(after));
        report.put("leases", inFlight);
        report.put("lease_groups", groups);
        report.put("leases_per_s", Math.round(inFlight / seconds));
        report.put("heap_before_mib", mebibytes(before));
        report.put("heap_with_leases_mib", mebibytes(with));
        report.put("heap_after_restart_mib", mebibytes(after));
        report.put("leases_after_restart", kept);
        report.put("delivered_again", again);
        report.put("settled", settled);
        report.target(most <= TARGET_BYTES && kept == inFlight && again == 0 && settled == inFlight);
    }

    private List<List<String>> lease() throws InterruptedException {
        List<Callable<List<String>>> work = new ArrayList<>();
        for (int i = 0; i < groups; i++) {
            String group = "leases-" + i;
            int wanted = Math.min(PER_GROUP, inFlight - i * PER_GROUP);
            work.add(() -> lease(group, wanted));
        }
        return all(work);
    }

    private List<String> lease(String group, int wanted) {
        List<String> receipts = new ArrayList<>();
        while (receipts.size() < wanted) {
            int max = Math.min(MAX_RECEIVE, wanted - receipts.size());
            Received received = client.receive(group, ReceiveOptions.upTo(max).waiting(Duration.ofSeconds(5)));
            if (received.messages().isEmpty()) {
                throw new IllegalStateException("group " + group + " handed out " + receipts.size() + " of " + wanted
                        + " messages and no more");
            }
            receipts.addAll(received.receipts());
        }
        return receipts;
    }

    /** Works on several groups at the same time, as several consumers do. */
    private static <T> List<T> all(List<Callable<T>> work) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(CONSUMERS);
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> each : threads.invokeAll(work)) {
                results.add(each.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    private List<Long> heaps() throws IOException, InterruptedException {
        List<Long> heaps = new ArrayList<>();
        for (NodeSpec spec : rig.cluster().specs()) {
            heaps.add(NodeHeap.liveBytes(rig.process(spec.id()).pid()));
        }
        return heaps;
    }

    private static List<Long> mebibytes(List<Long> bytes) {
        return bytes.stream().map(each -> each >> 20).toList();
    }

    /** Waits until every node has taken a snapshot that began after this call. */
    private void awaitSnapshots(String receipt) throws Exception {
        // The one that may be on its way now began too early.
        List<Long> goals = new ArrayList<>();
        for (NodeSpec spec : rig.cluster().specs()) {
            goals.add(snapshots(spec) + 2);
        }
        Await.polling("all nodes take snapshots", PATIENCE, POLL, () -> {
            // A snapshot is taken only where something changed.
            client.extend("leases-0", List.of(receipt), LEASE);
            return reached(goals);
        });
    }

    private boolean reached(List<Long> goals) throws IOException {
        for (int i = 0; i < goals.size(); i++) {
            if (snapshots(rig.cluster().specs().get(i)) < goals.get(i)) {
                return false;
            }
        }
        return true;
    }

    private static long snapshots(NodeSpec spec) throws IOException {
        try (var lines = Files.lines(spec.log())) {
            return lines.filter(line -> line.contains(SNAPSHOT)).count();
        }
    }

    private void restart() throws IOException, InterruptedException {
        for (NodeSpec spec : rig.cluster().specs()) {
            ManagedProcess process = rig.process(spec.id());
            process.kill();
        }
        rig.start();
    }

    private long kept() {
        long kept = 0;
        for (int i = 0; i < groups; i++) {
            kept += client.group("leases-" + i).inFlight();
        }
        return kept;
    }

    private int deliveredAgain() {
        int again = 0;
        for (int i = 0; i < groups; i++) {
            again += client.receive("leases-" + i, ReceiveOptions.upTo(MAX_RECEIVE))
                    .messages()
                    .size();
        }
        return again;
    }

    private long settle(List<List<String>> receipts) throws InterruptedException {
        List<Callable<Long>> work = new ArrayList<>();
        for (int i = 0; i < groups; i++) {
            String group = "leases-" + i;
            List<String> ofGroup = receipts.get(i);
            work.add(() -> settle(group, ofGroup));
        }
        return all(work).stream().mapToLong(Long::longValue).sum();
    }

    private long settle(String group, List<String> receipts) {
        long settled = 0;
        for (int from = 0; from < receipts.size(); from += MAX_RECEIVE) {
            List<String> some = receipts.subList(from, Math.min(receipts.size(), from + MAX_RECEIVE));
            settled += client.ack(group, some).results().stream()
                    .filter(ItemResult::ok)
                    .count();
        }
        return settled;
    }
}
