package dev.penstock.broker.features.members;

import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.members.Member;
import dev.penstock.raft.members.Membership;
import dev.penstock.raft.start.PeerProbe;
import dev.penstock.raft.start.Startup;
import dev.penstock.storage.model.Feature;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Asks other nodes who they are, and tells them who this one is, also before Raft has started. Thread-safe. */
public final class Introductions {

    private static final String IDENTITY = "/internal/identity";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final PeerClient client;
    private final MemberUrls urls;
    private volatile Optional<Running> running = Optional.empty();

    private record Running(RaftNode raft, BooleanSupplier joining) {}

    public Introductions(PeerClient client, MemberUrls urls) {
        this.client = client;
        this.urls = urls;
    }

    public void serve(PeerHandlers handlers, Startup startup) {
        handlers.add(
                IDENTITY, call -> CompletableFuture.completedFuture(own(startup).encode()));
    }

    /** Adds what a node knows once Raft runs. */
    void attach(RaftNode raft, BooleanSupplier joining) {
        running = Optional.of(new Running(raft, joining));
    }

    boolean takesPart() {
        return running.isPresent();
    }

    int appliedLevel() {
        return running.map(own -> own.raft().featureLevel()).orElse(1);
    }

    private Introduction own(Startup startup) {
        Optional<Running> node = running;
        Membership members = node.map(own -> own.raft().members().committed()).orElse(Membership.NONE);
        return new Introduction(
                startup.report(),
                Feature.LATEST_LEVEL,
                appliedLevel(),
                Optional.ofNullable(
                        urls.book().configured().get(startup.report().nodeId())),
                node.isPresent(),
                node.filter(own -> own.joining().getAsBoolean()).isPresent(),
                members.index(),
                members.all().stream().map(Member::peerId).toList(),
                node.flatMap(own -> own.raft().leaderView().leadership().leader()));
    }

    /** Asks the nodes in {@code peers}, with which a new node forms its cluster. */
    public PeerProbe probe() {
        return peer -> Optional.ofNullable(urls.configured().get(peer))
                .map(url -> ask(url).thenApply(Introduction::report))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new IllegalArgumentException("expected a configured node, but got " + peer)));
    }

    /** Fails if the node does not answer within two seconds. */
    CompletableFuture<Introduction> ask(URI node) {
        return client.call(node, IDENTITY, new byte[0], TIMEOUT).thenApply(Introduction::decode);
    }

    /** Completes within two seconds, with the answers that have come. */
    CompletableFuture<List<Introduction>> askAll(Collection<URI> nodes) {
        List<CompletableFuture<Optional<Introduction>>> asked = nodes.stream()
                .map(node -> ask(node).thenApply(Optional::of).exceptionally(failure -> Optional.empty()))
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .thenApply(all ->
                        asked.stream().flatMap(answer -> answer.join().stream()).toList());
    }
}
