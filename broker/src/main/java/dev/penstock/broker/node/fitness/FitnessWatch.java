package dev.penstock.broker.node.fitness;

import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.RepeatedTask;
import dev.penstock.base.status.Fitness;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.features.health.ObstacleLines;
import dev.penstock.broker.features.members.Handover;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.storage.model.Failure;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the trials of this node, and the handover of a leader that is not fit, on threads of its own. Opened and closed by the node. */
public final class FitnessWatch implements AutoCloseable {

    /** The witness that stands for the streams of the leader. No node has this id. */
    private static final String STREAMS = "";

    private static final Logger LOG = LoggerFactory.getLogger(FitnessWatch.class);

    /**
     * The running node.
     *
     * @param others returns the HTTP addresses of the other members, by node id
     * @param statuses returns what those have last said that answer
     * @param room whether this node's disk takes events
     */
    public record Parts(
            LeaderView leaderView,
            Duties duties,
            Supplier<List<SourceStatus>> sources,
            Supplier<Map<String, URI>> others,
            Supplier<Map<String, NodeStatus>> statuses,
            BooleanSupplier room,
            Handover handover) {}

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("penstock-fitness"));
    private final ExecutorService logins = Executors.newCachedThreadPool(new DaemonThreads("penstock-trial"));
    private final ExecutorService local = Executors.newSingleThreadExecutor(new DaemonThreads("penstock-trial"));
    private final Trials trials = new Trials(logins, local, FitnessWatch::nowMillis);

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Returns why this node could not work for a source, a webhook or a sink. It is as much as the others learn, and does not block. */
    public Map<Worker, Failure> obstacles() {
        return ObstacleLines.reported(trials.obstacles());
    }

    public void start(Parts parts, PeerClient client, PeerHandlers handlers) {
        Rounds rounds = new Rounds(parts, new FitnessPeers(client, parts.others));
        FitnessPeers.serve(handlers, rounds::sources, rounds::tryOwn);
        ScheduledFuture<?> unused =
                thread.scheduleWithFixedDelay(() -> RepeatedTask.run(rounds::look), 0, 1, TimeUnit.SECONDS);
    }

    private final class Rounds implements FitnessTransfer.Nodes {
        private final Parts parts;
        private final FitnessPeers peers;
        private volatile List<Duty> duties = List.of();
        private @Nullable FitnessTransfer transfer;
        private long term;

        Rounds(Parts parts, FitnessPeers peers) {
            this.parts = parts;
            this.peers = peers;
        }

        void look() {
            Map<String, NodeStatus> statuses = parts.statuses.get();
            LeaderView.Leadership now = parts.leaderView.leadership();
            List<SourceStatus> read = parts.sources.get();
            statuses.forEach(
                    (node, status) -> trials.compare(node, Fitness.of(status).failing()));
            trials.compare(STREAMS, unread(read));
            beginDueTrials();
            if (!now.leads() || duties.isEmpty()) {
                return;
            }
            if (transfer == null || term != now.term()) {
                transfer = new FitnessTransfer(this, FitnessWatch::nowMillis);
                term = now.term();
            }
            transfer.look(read);
        }

        /** A single node makes no trials, because it has nobody to hand over to. */
        private void beginDueTrials() {
            try {
                duties = parts.others.get().isEmpty()
                        ? List.of()
                        : parts.duties.all(parts.statuses.get().values());
                trials.look(duties);
            } catch (Refused replaced) {
                LOG.debug("There is no state to read the duties from, because it is being replaced", replaced);
            }
        }

        /** Only a leader has such sources. Its own trial succeeds when they are read again, which the others then see. */
        private Set<Worker> unread(List<SourceStatus> read) {
            return read.stream()
                    .filter(source -> source.state() == SourceStatus.State.RETRYING)
                    .map(source -> new Worker(Worker.Kind.SOURCE, source.source()))
                    .collect(Collectors.toSet());
        }

        Set<Worker> sources() {
            return duties.stream().filter(Duty::isSource).map(Duty::worker).collect(Collectors.toSet());
        }

        @Override
        public Fitness own() {
            return new Fitness(parts.room.getAsBoolean(), obstacles().keySet());
        }

        @Override
        public Map<String, Fitness> others() {
            Map<String, Fitness> others = new HashMap<>();
            parts.statuses.get().forEach((node, status) -> others.put(node, Fitness.of(status)));
            return others;
        }

        @Override
        public CompletableFuture<Fitness> tryOwn() {
            return trials.tryNow(duties)
                    .thenApply(done -> new Fitness(
                            parts.room.getAsBoolean(), trials.obstacles().keySet()));
        }

        @Override
        public CompletableFuture<Map<String, Fitness>> tryOthers() {
            return peers.ask(sources());
        }

        @Override
        public CompletableFuture<Boolean> handOver(Set<String> nodes) {
            return parts.handover.to(nodes);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        logins.shutdownNow();
        local.shutdownNow();
    }
}
