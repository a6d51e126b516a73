package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.ClusterView.Seen;
import dev.penstock.base.status.NodeStatus;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** What the other nodes said when they were last asked, and what was committed when. Thread-safe, never blocks. */
public final class PeerReadings {

    private static final long IN_STEP_MILLIS = TimeUnit.SECONDS.toMillis(ClusterView.IN_STEP_SECONDS);

    /** Longer than {@link #IN_STEP_MILLIS} and the time for which a reading is used. */
    private static final long COMMITS_KEPT_MILLIS = 3 * IN_STEP_MILLIS;

    private record Reading(Seen seen, Optional<LeaderAlerts> alerts) {}

    private final Clock wallClock;
    private final LongSupplier nowMillis;
    private final Map<String, Reading> answers = new HashMap<>();
    private final Set<String> unreachable = new HashSet<>();
    private final Set<String> asking = new HashSet<>();

    /** The highest commit index that was known at each time. */
    private final TreeMap<Long, Long> commits = new TreeMap<>();

    /** @param nowMillis a monotonic clock */
    public PeerReadings(Clock wallClock, LongSupplier nowMillis) {
        this.wallClock = wallClock;
        this.nowMillis = nowMillis;
    }

    /**
     * Asks each of these nodes unless its last request is still in flight, so that one that hangs delays no other. Forgets all
     * other nodes.
     *
     * @param ask returns the status lines of a node, or none if it does not answer; never fails
     * @return completes when the new requests have ended
     */
    public CompletableFuture<Void> poll(
            Set<String> nodes, Function<String, CompletableFuture<Map<String, String>>> ask) {
        long askedMillis = nowMillis.getAsLong();
        return CompletableFuture.allOf(begin(nodes).stream()
                .map(node -> ask.apply(node).thenAccept(lines -> answered(node, lines, askedMillis)))
                .toArray(CompletableFuture[]::new));
    }

    private synchronized List<String> begin(Set<String> nodes) {
        answers.keySet().retainAll(nodes);
        unreachable.retainAll(nodes);
        List<String> idle =
                nodes.stream().filter(node -> !asking.contains(node)).toList();
        asking.addAll(idle);
        return idle;
    }

    private synchronized void answered(String node, Map<String, String> lines, long askedMillis) {
        asking.remove(node);
        try {
            answers.put(
                    node,
                    new Reading(seen(StatusLines.read(lines), askedMillis), LeaderAlerts.read(lines, askedMillis)));
            unreachable.remove(node);
        } catch (IllegalArgumentException noStatus) {
            answers.remove(node);
            unreachable.add(node);
        }
    }

    /** Relates a status that has just arrived to this node's clock, and to what was committed before it was asked for. */
    synchronized Seen seen(NodeStatus status, long askedMillis) {
        long clockAhead = status.details().wallMillis() - wallClock.millis();
        Map.Entry<Long, Long> due = commits.floorEntry(askedMillis - IN_STEP_MILLIS);
        return new Seen(status, clockAhead, due == null ? -1 : due.getValue());
    }

    synchronized void committed(long index) {
        long now = nowMillis.getAsLong();
        commits.put(now, index);
        commits.headMap(now - COMMITS_KEPT_MILLIS).clear();
    }

    public synchronized Map<String, Seen> answering() {
        Map<String, Seen> nodes = new HashMap<>();
        answers.forEach((node, reading) -> nodes.put(node, reading.seen));
        return nodes;
    }

    public synchronized List<String> unreachable() {
        return List.copyOf(unreachable);
    }

    /** The newest alerts of a leader that another node has passed on, unless they are too old. */
    synchronized Optional<LeaderAlerts> leaderAlerts() {
        long now = nowMillis.getAsLong();
        return answers.values().stream()
                .flatMap(reading -> reading.alerts.stream())
                .filter(alerts -> alerts.isValid(now))
                .max(LeaderAlerts.OLDEST_FIRST);
    }
}
