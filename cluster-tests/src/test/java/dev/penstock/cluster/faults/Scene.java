package dev.penstock.cluster.faults;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.faults.Finding.Kind;
import dev.penstock.cluster.machines.Namespaces;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * What the script of a fault works with during one run: the cluster, the roles that its nodes had at the start, and the
 * findings. While it waits, it starts nodes again that have halted, as a supervisor does. Confined to one thread.
 */
final class Scene {
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(Scene.class);

    /** A cluster that has not recovered after this time needs an operator. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);

    private final MachineCluster cluster;
    private final Audience audience;
    private final Random random;
    private final StatusCheck status;
    private final List<Finding> findings = new ArrayList<>();
    private final Set<Machine> struck = new HashSet<>();
    private final Set<Machine> mayHalt = new HashSet<>();
    private final List<Machine> roles = new ArrayList<>();

    Scene(MachineCluster cluster, Audience audience, long seed) throws InterruptedException {
        this.cluster = cluster;
        this.audience = audience;
        this.random = new Random(seed);
        this.status = new StatusCheck(cluster, random, this::report);
        castRoles();
    }

    /** Finds out which node leads, and chooses among the others. */
    void castRoles() throws InterruptedException {
        Machine leader = cluster.machine(cluster.rig().leader());
        roles.clear();
        roles.addAll(others(leader));
        Collections.shuffle(roles, random);
        roles.add(0, leader);
    }

    Machine leader() {
        return roles.get(0);
    }

    Machine follower() {
        return roles.get(1);
    }

    Machine otherFollower() {
        return roles.get(2);
    }

    List<Machine> all() {
        return cluster.members();
    }

    List<Machine> others(Machine machine) {
        return all().stream().filter(other -> !other.equals(machine)).toList();
    }

    MachineCluster cluster() {
        return cluster;
    }

    Namespaces network() {
        return cluster.network();
    }

    Audience audience() {
        return audience;
    }

    Random random() {
        return random;
    }

    /** Notes that the fault strikes this node, so that alerts may name it and requests to it may fail. */
    Machine strike(Machine machine) {
        LOG.info("the fault strikes {}; {} led at the start", machine, leader());
        struck.add(machine);
        return machine;
    }

    /** The same for a fault at which the node may halt. */
    Machine strikeHard(Machine machine) {
        mayHalt.add(machine);
        return strike(machine);
    }

    boolean isStruck(String url) {
        return struck.stream().anyMatch(machine -> machine.spec().http().equals(url));
    }

    /** Waits for the alerts of a fault that has just begun. Then no untouched node may blame another untouched one. */
    void expect(Expectation... expectations) throws IOException, InterruptedException {
        status.await(List.of(expectations));
        LOG.info("looked for the alerts {}", List.of(expectations));
        List<Machine> untouched =
                all().stream().filter(machine -> !struck.contains(machine)).toList();
        List<String> ids = untouched.stream().map(Machine::id).toList();
        if (untouched.size() > all().size() / 2) {
            status.deny(
                    untouched,
                    alert -> alert.code().equals("no_leader")
                            || (alert.subjectKind().equals("node") && ids.contains(alert.subject())));
        }
    }

    /** Lets the fault last. */
    void hold(Duration duration) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(duration.toNanos());
    }

    /** Lets this time pass, in which no node may report a warning. */
    void holdContent(Duration duration) throws InterruptedException {
        long start = System.nanoTime();
        while (StatusCheck.since(start).compareTo(duration) < 0 && status.deny(all(), alert -> true)) {
            hold(Duration.ofSeconds(1));
        }
        hold(duration.minus(StatusCheck.since(start)));
    }

    /** Waits for something that must happen within the limit. */
    void within(Duration limit, String what, Callable<Boolean> happened) throws Exception {
        long start = System.nanoTime();
        while (!happened.call()) {
            if (StatusCheck.since(start).compareTo(limit.plus(RECOVERY_TIMEOUT)) > 0) {
                throw new AssertionError("waited in vain until " + what + "; " + status.complaints());
            }
            hold(StatusCheck.POLL);
        }
        String took = "it took " + MatrixReport.seconds(StatusCheck.since(start)) + " until " + what;
        LOG.info(took);
        if (StatusCheck.since(start).compareTo(limit) > 0) {
            report(new Finding(Kind.AVAILABILITY, took + "; the limit is " + MatrixReport.seconds(limit)));
        }
    }

    /** Waits until another node has taken over from the leader. */
    void awaitNewLeader(Duration limit) throws Exception {
        within(
                limit,
                "another node led",
                () -> !List.of("", leader().id()).contains(cluster.leaderKnownTo(follower())));
    }

    /** Waits until this node has changes that it does not have now. */
    void awaitChanges(Machine at, Duration limit) throws Exception {
        BrokerApi node = cluster.rig().node(at.id());
        long end = node.cluster().logEndOffset();
        within(limit, "the source continued", () -> node.cluster().logEndOffset() > end);
    }

    /** Runs a command of the operator, which must succeed. */
    void penstock(List<Machine> asked, String... arguments) throws IOException, InterruptedException {
        MachineCluster.Output output = cluster.penstock(asked, arguments);
        if (output.exitCode() != 0) {
            throw new AssertionError("penstock " + String.join(" ", arguments) + " failed: " + output);
        }
    }

    /** Waits until a node that was started is ready, which takes longer if it has much to fetch. */
    void awaitReady(Machine machine) throws Exception {
        within(cluster.ballast().copyTimeout(), machine + " was ready", () -> {
            supervise(machine);
            return cluster.isHealthy(machine, "ready");
        });
    }

    /** Waits until all nodes and {@code penstock status} are content, after a fault that has just ended. */
    void awaitContent() throws IOException, InterruptedException {
        LOG.info("the fault has ended");
        long start = System.nanoTime();
        Machine asked = all().get(random.nextInt(all().size()));
        Recovery recovery = new Recovery();
        List<String> late = List.of();
        while (true) {
            for (Machine machine : all()) {
                supervise(machine);
            }
            Duration waited = StatusCheck.since(start);
            Duration withoutCause = recovery.observe(waited, cluster.appliedIndexes());
            List<String> complaints = status.complaints();
            complaints = complaints.isEmpty() ? status.complaintsOfCommand(asked) : complaints;
            if (complaints.isEmpty()) {
                LOG.info("all nodes are content after {}", MatrixReport.seconds(waited));
                if (!late.isEmpty()) {
                    report(new Finding(
                            Kind.STATUS,
                            "content only " + MatrixReport.seconds(withoutCause) + " after all nodes were in step: "
                                    + late));
                }
                return;
            }
            if (waited.compareTo(RECOVERY_TIMEOUT) > 0) {
                throw new AssertionError("the cluster has not recovered: " + complaints);
            }
            late = withoutCause.compareTo(StatusCheck.LIMIT) > 0 ? complaints : late;
            hold(StatusCheck.POLL);
        }
    }

    private void supervise(Machine machine) throws IOException {
        if (machine.process().isAlive()) {
            return;
        }
        if (mayHalt.add(machine)) {
            report(new Finding(
                    Kind.AVAILABILITY,
                    "%s ended by itself with status %d:%n%s"
                            .formatted(
                                    machine,
                                    machine.process().exitCode(),
                                    machine.process().logTail())));
        }
        machine.start();
    }

    void report(Finding finding) {
        LOG.warn("{}", finding);
        findings.add(finding);
    }

    List<Finding> findings() {
        return List.copyOf(findings);
    }
}
