package dev.penstock.broker.node.cluster;

import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.replicator.flow.SourceStatus.State;
import dev.penstock.storage.model.Lsn;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a node lead that reaches the sources. A leader to which none of them has responded for some seconds hands over to a node that
 * does. One source that answers keeps the leader where it is, whatever the others do: two that are each reached from another
 * node only would move leadership to and fro for ever. {@link #look} is called every second, by one thread, and does not wait.
 */
final class SourceReachTransfer {

    /** The replicator asks for the state of its slot every five seconds, so a server that works has responded by then. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** How often the nodes are asked while no source responds. */
    private static final long ASK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A handover holds up consumers, so one that failed is not repeated soon. */
    private static final long AFTER_HANDOVER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final Logger LOG = LoggerFactory.getLogger(SourceReachTransfer.class);
    private static final Set<String> NO_CONNECTION = Set.of("unreachable", "connection_lost", "connecting");

    /**
     * What another node answers.
     *
     * @param room whether its disk takes events
     * @param sources names of those whose database accepts its connections
     */
    record Reach(boolean room, Set<String> sources) {
        Reach {
            sources = Set.copyOf(sources);
        }
    }

    private final Supplier<List<SourceStatus>> sources;
    private final Supplier<CompletableFuture<Reach>> own;
    private final Supplier<CompletableFuture<Map<String, Reach>>> others;
    private final Function<Set<String>, CompletableFuture<Boolean>> handOver;
    private final LongSupplier nanoTime;
    private Map<String, Response> lastResponses = Map.of();
    private long reachedNanos;
    private volatile long askAgainNanos;
    private volatile boolean asking;

    /** Changes whenever the server of a source responds. */
    private record Response(long seenMillis, Lsn serverEnd) {}

    /**
     * @param sources as this node reads them; empty while it does not lead
     * @param own what this node reaches; asked, as the others are, only while it reads nothing
     * @param handOver leadership to one of these nodes; false if that did not work
     */
    SourceReachTransfer(
            Supplier<List<SourceStatus>> sources,
            Supplier<CompletableFuture<Reach>> own,
            Supplier<CompletableFuture<Map<String, Reach>>> others,
            Function<Set<String>, CompletableFuture<Boolean>> handOver,
            LongSupplier nanoTime) {
        this.sources = sources;
        this.own = own;
        this.others = others;
        this.handOver = handOver;
        this.nanoTime = nanoTime;
        this.reachedNanos = nanoTime.getAsLong();
        this.askAgainNanos = reachedNanos;
    }

    void look() {
        long now = nanoTime.getAsLong();
        Set<String> lost = unreached(sources.get());
        if (lost.isEmpty()) {
            reachedNanos = now;
        } else if (now - reachedNanos >= TIMEOUT_NANOS && !asking && now - askAgainNanos >= 0) {
            asking = true;
            askAgainNanos = now + ASK_NANOS;
            // This node tries last: a server that has just come back must not count for the others only.
            var unused = CompletableFuture.completedFuture(lost)
                    .thenCompose(any -> others.get())
                    .thenCompose(there -> own.get().thenApply(here -> better(lost, here, there)))
                    .thenCompose(better -> handOver(lost, better))
                    .whenComplete((done, failure) -> {
                        asking = false;
                        if (failure != null) {
                            LOG.warn("Leadership could not be handed over to a node that reaches the sources", failure);
                        }
                    });
        }
    }

    private CompletableFuture<Boolean> handOver(Set<String> lost, Set<String> better) {
        if (better.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        LOG.info("This node reaches none of the sources {}: handing leadership over to one of {}", lost, better);
        askAgainNanos = nanoTime.getAsLong() + AFTER_HANDOVER_NANOS;
        return handOver.apply(better);
    }

    /** All sources that are not paused, if none of them has responded since the last look; else empty. */
    private Set<String> unreached(List<SourceStatus> all) {
        List<SourceStatus> wanted =
                all.stream().filter(source -> source.state() != State.PAUSED).toList();
        boolean none = wanted.stream().allMatch(this::isSilent);
        lastResponses = wanted.stream().collect(Collectors.toMap(SourceStatus::source, SourceReachTransfer::response));
        return none ? wanted.stream().map(SourceStatus::source).collect(Collectors.toSet()) : Set.of();
    }

    /** If the network drops all packets, the replicator takes 20 seconds to give up its connection. */
    private boolean isSilent(SourceStatus source) {
        return source.state() == State.STREAMING
                ? response(source).equals(lastResponses.get(source.source()))
                : NO_CONNECTION.contains(source.code());
    }

    private static Response response(SourceStatus source) {
        return new Response(source.seenMillis(), source.serverEnd());
    }

    /**
     * Those nodes that reach the most of the sources; none if this one reaches any. A database that accepts connections and
     * answers nobody would else be a reason to move for every leader.
     */
    static Set<String> better(Set<String> lost, Reach own, Map<String, Reach> others) {
        Map<String, Long> reached = others.entrySet().stream()
                .filter(node -> node.getValue().room())
                .collect(Collectors.toMap(Map.Entry::getKey, node -> count(lost, node.getValue())));
        long most = reached.values().stream().mapToLong(Long::longValue).max().orElse(0);
        return most == 0 || count(lost, own) > 0
                ? Set.of()
                : reached.entrySet().stream()
                        .filter(node -> node.getValue() == most)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
    }

    private static long count(Set<String> lost, Reach reach) {
        return reach.sources().stream().filter(lost::contains).count();
    }
}
