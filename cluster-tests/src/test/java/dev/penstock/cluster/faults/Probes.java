package dev.penstock.cluster.faults;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.load.ConsumerRecord.Failure;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * Measures the outage for a consumer. One probe starts at each node. It receives and acknowledges single messages, more
 * slowly than they come, so that each round needs a commit also while the source is down. It goes to the next node when a
 * request fails or has no response for ten seconds. Confined to one thread; each probe has a thread of its own.
 */
final class Probes {
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ClusterRig rig;
    private final String group;
    private final List<Probe> probes = new ArrayList<>();
    private final Set<String> avoided = ConcurrentHashMap.newKeySet();
    private final Queue<Failure> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean stopping;

    Probes(ClusterRig rig, String group) {
        this.rig = rig;
        this.group = group;
    }

    /** Returns when each probe has had a success. */
    void start() {
        rig.nodes().forEach(node -> probes.add(new Probe(node)));
        probes.forEach(probe -> probe.thread.start());
        Awaitility.await("a response to each probe")
                .atMost(TIMEOUT)
                .until(() -> probes.stream().noneMatch(probe -> probe.successNanos.isEmpty()));
    }

    /** Takes the probes off a node that will not respond at all, where they would only measure their own timeout. */
    void avoid(Machine machine) {
        String url = machine.spec().http();
        avoided.add(url);
        Awaitility.await("probes that leave " + machine)
                .atMost(TIMEOUT)
                .until(() -> probes.stream().noneMatch(probe -> probe.node.url().equals(url)));
    }

    void stop() throws InterruptedException {
        stopping = true;
        for (Probe probe : probes) {
            probe.thread.join();
        }
    }

    /** Returns the longest time without a success of the probe that fared worst. */
    Duration outage(long startNanos, long endNanos) {
        return probes.stream()
                .map(probe -> Gaps.longest(
                        startNanos, endNanos, probe.successNanos.stream().mapToLong(Long::longValue)))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    List<Failure> failures() {
        return List.copyOf(failures);
    }

    private final class Probe {
        private final Thread thread = new Thread(this::run, "probe");
        private final Queue<Long> successNanos = new ConcurrentLinkedQueue<>();
        private volatile BrokerApi node;

        Probe(BrokerApi first) {
            node = first;
            thread.setDaemon(true);
        }

        private void run() {
            try {
                while (!stopping) {
                    if (avoided.contains(node.url()) || !succeeds()) {
                        List<BrokerApi> nodes = rig.nodes();
                        int index = nodes.stream().map(BrokerApi::url).toList().indexOf(node.url());
                        node = nodes.get((index + 1) % nodes.size());
                    }
                    TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private boolean succeeds() throws InterruptedException {
            try {
                for (BrokerApi.Message message :
                        node.receive(group, 1, Duration.ZERO).messages()) {
                    node.ack(group, List.of(message.receipt()));
                }
                successNanos.add(System.nanoTime());
                return true;
            } catch (IOException | BrokerApi.RefusedException e) {
                failures.add(new Failure(node.url(), String.valueOf(e.getMessage())));
                return false;
            }
        }
    }
}
