package dev.penstock.broker.features.members;

import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.base.ports.RepeatedTask;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.members.Membership;
import dev.penstock.raft.state.StoredLevel;
import dev.penstock.storage.model.Feature;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows this node from joining its cluster to being removed from it, on a thread of its own. A leader stops sending to a node
 * before the entry that removes it, so a node that hears of no leader asks the others whether it is still a member. The
 * answers also tell whether another member runs a version that is too old.
 */
public final class OwnMembership implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OwnMembership.class);
    private static final String REMOVED = "removed";

    /** Ratis closes a node's group as soon as its removal has begun. The rest of the change takes two round trips. */
    private static final long COMMIT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long RETRY_MILLIS = 100;

    private final NodeIdentity identity;
    private final DataDirectory directory;
    private final MemberUrls urls;
    private final Introductions introductions;
    private final CompletableFuture<StartRefused> end = new CompletableFuture<>();
    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(2, new DaemonThreads("penstock-membership"));

    private volatile boolean joining;
    /** Raft index of the newest committed configuration that is known to have this node; empty if it may never have been in one. */
    private volatile Optional<Long> memberAt;

    public OwnMembership(NodeIdentity identity, DataDirectory directory, MemberUrls urls, Introductions introductions) {
        this.identity = identity;
        this.directory = directory;
        this.urls = urls;
        this.introductions = introductions;
        this.joining = identity.joined() && directory.isJoining();
        this.memberAt = identity.joined() ? Optional.empty() : Optional.of(-1L);
    }

    /**
     * Refuses the start of a node that was removed, also while it was down, and a start beside a member that is too old. Call it before the
     * node opens or repairs its state.
     */
    public void requireWelcome() throws StartRefused {
        // Another peer id is that of a directory from before 'cluster recover'.
        if (directory
                .read(REMOVED, file -> DataDirectory.required(file, "peer"))
                .filter(identity.peerId()::equals)
                .isPresent()) {
            throw removed();
        }
        note(urls.book().stored());
        if (askIfEnded()) {
            throw end.join();
        }
    }

    /** Completes with the reason when this node has found that it was removed, or that a member is too old. The caller stops the node. */
    public CompletableFuture<StartRefused> end() {
        return end;
    }

    /** Asks the other members whether this node may raise the cluster to the lowest level that it serves. Never blocks. */
    public CompletableFuture<Boolean> askToRaise() {
        return askOthers()
                .thenApply(answers -> versions(answers).allowRaise(urls.all().size()));
    }

    /** @param join asks the leader to add this node if it is new; empty if the node waits for an operator's command */
    public void start(RaftNode raft, Optional<JoinRequests> join) {
        introductions.attach(raft, () -> joining);
        raft.members().explainClosingBy(() -> awaitRemoval(raft));
        var unused = threads.scheduleWithFixedDelay(() -> RepeatedTask.run(() -> look(raft)), 0, 1, TimeUnit.SECONDS);
        if (joining && join.isPresent()) {
            threads.execute(() -> ask(join.get()));
        } else if (joining) {
            LOG.info(
                    "Node {} waits to be added: run 'penstock cluster add-node' or 'penstock cluster replace-node'",
                    identity.nodeId());
        }
    }

    private void ask(JoinRequests join) {
        try {
            join.ask(identity, () -> !joining);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void look(RaftNode raft) {
        if (end.isDone()) {
            return;
        }
        raft.members().look();
        note(raft.members().committed());
        try {
            if (joining && memberAt.isPresent()) {
                // A directory that is replaced later must not ask for its place back.
                directory.markJoined();
                joining = false;
                LOG.info("Joined the cluster");
            }
            urls.book().save(directory);
        } catch (IOException e) {
            LOG.warn("Cannot write to the data directory; trying again in a second", e);
        }
        // An old member may have started after this node.
        if (introductions.appliedLevel() < Feature.LOWEST_SERVED_LEVEL
                || raft.leaderView().leadership().leader().isEmpty()
                || !raft.members().latest().votes(identity.peerId())) {
            askIfEnded();
        }
    }

    private void note(Membership committed) {
        if (committed.contains(identity.peerId())) {
            memberAt = Optional.of(committed.index());
        }
    }

    private boolean awaitRemoval(RaftNode raft) {
        long deadline = System.nanoTime() + COMMIT_NANOS;
        try {
            while (!askIfEnded()) {
                if (raft.members().latest().votes(identity.peerId()) || System.nanoTime() - deadline > 0) {
                    return false;
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean askIfEnded() {
        if (end.isDone()) {
            return true;
        }
        Optional<Long> index = memberAt;
        List<Introduction> answers = askOthers().join();
        if (index.isPresent()
                && answers.stream().anyMatch(other -> other.showsRemovalOf(identity.peerId(), index.get()))) {
            markRemoved();
        }
        versions(answers).refusal().ifPresent(end::complete);
        return end.isDone();
    }

    private PeerVersions versions(List<Introduction> answers) {
        return new PeerVersions(
                identity.nodeId(),
                () -> introductions.takesPart() ? introductions.appliedLevel() : StoredLevel.of(directory),
                answers);
    }

    private CompletableFuture<List<Introduction>> askOthers() {
        Map<String, URI> others = urls.all();
        others.remove(identity.nodeId());
        return introductions
                .askAll(others.values())
                .thenApply(answers -> answers.stream()
                        .filter(other -> other.report().clusterId().equals(identity.clusterId()))
                        .toList());
    }

    private synchronized void markRemoved() {
        try {
            directory.write(REMOVED, "peer=" + identity.peerId() + "\n");
        } catch (IOException e) {
            LOG.warn("Cannot note the removal in the data directory; the next start asks the other nodes again", e);
        }
        end.complete(removed());
    }

    private StartRefused removed() {
        return new StartRefused(
                StartRefused.Reason.REMOVED,
                "Node " + identity.nodeId() + " was removed from cluster " + identity.clusterId()
                        + ", or another node has replaced it, so it serves nothing any more. To use it again, empty its data"
                        + " directory " + directory.root() + " and add it as a new node (docs/production/members.md).");
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
