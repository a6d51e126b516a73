package dev.penstock.broker.features.keys.api;

import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.auth.KeyUses;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Asks all nodes when they last accepted each key. Thread-safe, never blocks. */
public final class ClusterKeyUses {

    private static final String PEER_PATH = "/internal/key-uses";
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final KeyUses own;
    private final Supplier<Map<String, URI>> others;
    private final PeerClient peers;

    /** @param others HTTP addresses of the other nodes by id */
    public ClusterKeyUses(KeyUses own, Supplier<Map<String, URI>> others, PeerClient peers, PeerHandlers handlers) {
        this.own = own;
        this.others = others;
        this.peers = peers;
        handlers.add(
                PEER_PATH, call -> CompletableFuture.completedFuture(Json.bytes(out -> out.writeObject(own.all()))));
    }

    /** Completes with the latest time of each key, in seconds since 1970, on the nodes that respond. Never fails. */
    CompletableFuture<Map<String, Long>> latest() {
        Map<String, Long> latest = new ConcurrentHashMap<>(own.all());
        return CompletableFuture.allOf(others.get().values().stream()
                        .map(address -> peers.call(address, PEER_PATH, new byte[0], TIMEOUT)
                                .thenAccept(response -> Json.trustedObject(response)
                                        .forEachEntry((id, seconds) -> latest.merge(id, seconds.asLong(), Math::max))))
                        .toArray(CompletableFuture[]::new))
                .handle((done, silent) -> latest);
    }
}
