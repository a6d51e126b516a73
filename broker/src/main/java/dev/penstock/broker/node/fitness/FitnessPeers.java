package dev.penstock.broker.node.fitness;

import dev.penstock.base.status.Fitness;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.features.health.ObstacleLines;
import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The call with which a leader has the other nodes try the sources at once. Thread-safe. */
final class FitnessPeers {

    private static final String PATH = "/internal/reach";
    private static final String ROOM = "room";
    private static final String SOURCE = "source.";
    private static final String FAILING = "failing.";

    /** Longer than a trial of a server that does not respond. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final PeerClient client;
    private final Supplier<Map<String, URI>> others;

    /** @param others returns the HTTP addresses of the other nodes, by node id */
    FitnessPeers(PeerClient client, Supplier<Map<String, URI>> others) {
        this.client = client;
        this.others = others;
    }

    static void serve(
            PeerHandlers handlers, Supplier<Set<Worker>> sources, Supplier<CompletableFuture<Fitness>> tried) {
        handlers.add(PATH, call -> tried.get().thenApply(fitness -> encode(fitness, sources.get())));
    }

    CompletableFuture<Map<String, Fitness>> ask(Set<Worker> sources) {
        Map<String, CompletableFuture<Fitness>> asked = new HashMap<>();
        others.get()
                .forEach((peer, address) -> asked.put(
                        peer,
                        client.call(address, PATH, new byte[0], TIMEOUT)
                                .thenApply(answer -> decode(answer, sources))
                                .exceptionally(failure -> Fitness.UNKNOWN)));
        return enough(asked);
    }

    /** It does not wait for the rest once a node can do everything, because a node that is down takes the whole timeout. */
    static CompletableFuture<Map<String, Fitness>> enough(Map<String, CompletableFuture<Fitness>> asked) {
        Map<String, Fitness> answers = new ConcurrentHashMap<>();
        CompletableFuture<Void> perfect = new CompletableFuture<>();
        CompletableFuture<?>[] all = asked.entrySet().stream()
                .map(peer -> peer.getValue().thenAccept(fitness -> {
                    answers.put(peer.getKey(), fitness);
                    if (fitness.isPerfect()) {
                        perfect.complete(null);
                    }
                }))
                .toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(all).applyToEither(perfect, done -> Map.copyOf(answers));
    }

    /** Also names the sources that work, because this node may not know yet of one that the asking node has. */
    static byte[] encode(Fitness fitness, Set<Worker> sources) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(ROOM, Boolean.toString(fitness.room()));
        sources.stream()
                .filter(source -> !fitness.failing().contains(source))
                .forEach(source -> lines.put(SOURCE + source.name(), "reached"));
        fitness.failing().forEach(worker -> lines.put(FAILING + lines.size(), ObstacleLines.encode(worker)));
        return KeyValueLines.encode(lines);
    }

    /** @param sources those of the asking node, of which one counts as failing unless the answer names it */
    static Fitness decode(byte[] answer, Set<Worker> sources) {
        Map<String, String> lines = KeyValueLines.decode(answer);
        Stream<Worker> unread = sources.stream().filter(source -> !lines.containsKey(SOURCE + source.name()));
        Stream<Worker> failing =
                KeyValueLines.withPrefix(lines, FAILING).values().stream().map(ObstacleLines::decode);
        return new Fitness(
                Boolean.parseBoolean(lines.get(ROOM)),
                Stream.concat(unread, failing).collect(Collectors.toSet()));
    }
}
