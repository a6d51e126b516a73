package dev.penstock.broker.node.cluster;

import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.broker.node.cluster.SourceReachTransfer.Reach;
import dev.penstock.replicator.SourceConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Which sources' databases accept a connection from which node. Followers do not read sources, so they try when the
 * leader asks, and now and then for their status: one TCP connection to each, closed at once. Thread-safe.
 */
final class SourceReach {

    private static final String ROOM = "room";
    private static final String REACH = "/internal/reach";
    private static final String SOURCE = "source.";
    private static final int CONNECT_MILLIS = 2_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Supplier<List<SourceConfig>> sources;
    private final UnreachableSources unreachable;
    private final BooleanSupplier room;
    private final Executor executor;
    private final PeerClient client;
    private final Supplier<Map<String, URI>> peers;

    /**
     * @param sources that are to be read; may read the store
     * @param unreachable gets the result of each attempt
     * @param room whether this node's disk takes events: it is neither full nor stalled
     * @param executor has a thread for each source
     * @param peers HTTP addresses of the other nodes by node id
     */
    SourceReach(
            Supplier<List<SourceConfig>> sources,
            UnreachableSources unreachable,
            BooleanSupplier room,
            Executor executor,
            PeerClient client,
            Supplier<Map<String, URI>> peers) {
        this.sources = sources;
        this.unreachable = unreachable;
        this.room = room;
        this.executor = executor;
        this.client = client;
        this.peers = peers;
    }

    void serve(PeerHandlers handlers) {
        handlers.add(REACH, call -> own().thenApply(SourceReach::encode));
    }

    /** Names the sources that this node reaches. */
    CompletableFuture<Reach> own() {
        return CompletableFuture.supplyAsync(sources, executor).thenCompose(all -> {
            Map<String, CompletableFuture<Boolean>> tried = new HashMap<>();
            all.forEach(
                    source -> tried.put(source.name(), CompletableFuture.supplyAsync(() -> accepts(source), executor)));
            return CompletableFuture.allOf(tried.values().toArray(CompletableFuture[]::new))
                    .thenApply(done -> {
                        unreachable.record(withResult(tried, false));
                        return new Reach(room.getAsBoolean(), Set.copyOf(withResult(tried, true)));
                    });
        });
    }

    private static List<String> withResult(Map<String, CompletableFuture<Boolean>> tried, boolean accepted) {
        return tried.entrySet().stream()
                .filter(source -> source.getValue().join() == accepted)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean accepts(SourceConfig source) {
        return source.addresses().stream().anyMatch(SourceReach::accepts);
    }

    private static boolean accepts(InetSocketAddress server) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.getHostString(), server.getPort()), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Names the sources that each other node reaches. Nodes of an earlier version do not respond. */
    CompletableFuture<Map<String, Reach>> others() {
        Map<String, CompletableFuture<Reach>> asked = new HashMap<>();
        peers.get()
                .forEach((peer, address) -> asked.put(
                        peer,
                        client.call(address, REACH, new byte[0], TIMEOUT)
                                .thenApply(SourceReach::decode)
                                .exceptionally(failure -> new Reach(false, Set.of()))));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(done -> {
                    Map<String, Reach> responses = new HashMap<>();
                    asked.forEach((peer, reach) -> responses.put(peer, reach.join()));
                    return responses;
                });
    }

    static byte[] encode(Reach reach) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(ROOM, Boolean.toString(reach.room()));
        reach.sources().forEach(source -> lines.put(SOURCE + source, "reached"));
        return KeyValueLines.encode(lines);
    }

    static Reach decode(byte[] bytes) {
        Map<String, String> lines = KeyValueLines.decode(bytes);
        return new Reach(
                Boolean.parseBoolean(lines.get(ROOM)),
                lines.keySet().stream()
                        .filter(key -> key.startsWith(SOURCE))
                        .map(key -> key.substring(SOURCE.length()))
                        .collect(Collectors.toSet()));
    }
}
