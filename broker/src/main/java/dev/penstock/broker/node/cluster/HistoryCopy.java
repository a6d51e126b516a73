package dev.penstock.broker.node.cluster;

import dev.penstock.base.ports.LeaderView;
import dev.penstock.broker.features.groups.stats.History;
import dev.penstock.broker.features.groups.stats.Sample;
import dev.penstock.broker.features.groups.stats.SampleCodec;
import dev.penstock.broker.features.groups.stats.Step;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Copies the leader's samples to this node, so that every node can show them and the next leader has them. The call is
 * lines of text: the step, the time of the newest sample that the caller has, and the groups that it was asked for.
 * Thread-safe, never blocks.
 */
public final class HistoryCopy {

    private static final String PATH = "/internal/history";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Keeps a response below half a megabyte. */
    private static final int MAX_SAMPLES = 12;

    private final History history;
    private final LeaderView leader;
    private final Supplier<Map<String, URI>> others;
    private final PeerClient client;
    private final Clock clock;

    /** @param others HTTP addresses of the other nodes by id */
    public HistoryCopy(
            History history, LeaderView leader, Supplier<Map<String, URI>> others, PeerClient client, Clock clock) {
        this.history = history;
        this.leader = leader;
        this.others = others;
        this.client = client;
        this.clock = clock;
    }

    public void serve(PeerHandlers handlers) {
        handlers.add(
                PATH, call -> CompletableFuture.completedFuture(call.body()).thenApply(this::respond));
    }

    private byte[] respond(byte[] call) {
        List<String> lines = new String(call, StandardCharsets.UTF_8).lines().toList();
        lines.stream()
                .skip(2)
                .forEach(group -> history.watch(group, clock.instant().getEpochSecond()));
        return SampleCodec.encode(history.after(Step.valueOf(lines.get(0)), Long.parseLong(lines.get(1)), MAX_SAMPLES));
    }

    /** Fetches the samples that this node lacks, if another node leads. Never fails, because the next call tries again. */
    public CompletableFuture<Void> fetch() {
        Optional<URI> address =
                leader.leadership().leader().map(node -> others.get().get(node));
        if (address.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return fetch(address.get(), Step.FINE)
                .thenCompose(done -> fetch(address.get(), Step.COARSE))
                .exceptionally(failure -> null);
    }

    private CompletableFuture<Void> fetch(URI address, Step step) {
        List<String> lines = new ArrayList<>(List.of(
                step.name(),
                Long.toString(history.newest(step).map(Sample::seconds).orElse(0L))));
        lines.addAll(history.watched(clock.instant().getEpochSecond()));
        return client.call(address, PATH, String.join("\n", lines).getBytes(StandardCharsets.UTF_8), TIMEOUT)
                .thenCompose(response -> {
                    List<Sample> samples = SampleCodec.decode(response);
                    samples.forEach(sample -> history.add(step, sample));
                    return samples.size() < MAX_SAMPLES
                            ? CompletableFuture.completedFuture(null)
                            : fetch(address, step);
                });
    }
}
