package dev.penstock.broker.node.cluster;

import dev.penstock.broker.features.health.StatusLines;
import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.skip.EntryId;
import dev.penstock.raft.skip.FailedEntries;
import dev.penstock.raft.skip.FailedEntries.Skip;
import dev.penstock.raft.skip.SkipDecisions;
import dev.penstock.raft.skip.SkipReport;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges reports on entries that apply fails on, over the authenticated channel between peers. Responds before Raft starts:
 * a node that ends at such an entry at every start is reached in no other way.
 */
public final class SkipPeers implements SkipDecisions.Peers {

    private static final Logger LOG = LoggerFactory.getLogger(SkipPeers.class);
    private static final String SKIPS = "/internal/skips";
    private static final String WANTED = "wanted.";
    private static final String SKIPPED = StatusLines.SKIPPED;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final PeerClient client;
    private final Map<String, URI> others;

    public SkipPeers(PeerClient client, Map<String, URI> others) {
        this.client = client;
        this.others = Map.copyOf(others);
    }

    // ---- answering ----

    /** @param status lines of this node, which name the entries that it has skipped; none before it takes part */
    public static void serve(
            PeerHandlers handlers, FailedEntries failed, Supplier<CompletableFuture<Map<String, String>>> status) {
        handlers.add(SKIPS, call -> status.get().thenApply(lines -> KeyValueLines.encode(respond(failed, lines))));
    }

    private static Map<String, String> respond(FailedEntries failed, Map<String, String> status) {
        Map<String, String> lines = new LinkedHashMap<>(status);
        try {
            for (Skip skip : failed.skips().values()) {
                lines.put(
                        (skip.agreed() ? SKIPPED : WANTED) + skip.entry().index(),
                        "" + skip.entry().term());
            }
        } catch (StartRefused e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
        return lines;
    }

    // ---- asking ----

    @Override
    public Map<String, SkipReport> reports() throws InterruptedException {
        Map<String, CompletableFuture<byte[]>> asked = new HashMap<>();
        others.forEach((peer, address) -> asked.put(peer, client.call(address, SKIPS, new byte[0], TIMEOUT)));
        Map<String, SkipReport> reports = new HashMap<>();
        for (Map.Entry<String, CompletableFuture<byte[]>> one : asked.entrySet()) {
            try {
                reports.put(
                        one.getKey(),
                        report(KeyValueLines.decode(
                                one.getValue().get(TIMEOUT.toMillis() + 500, TimeUnit.MILLISECONDS))));
            } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
                LOG.debug("Node {} does not say which entries it skips", one.getKey(), e);
            }
        }
        return reports;
    }

    private static SkipReport report(Map<String, String> lines) {
        return new SkipReport(
                entries(lines, WANTED),
                entries(lines, SKIPPED),
                Long.parseLong(lines.getOrDefault(StatusLines.APPLIED, "-1")));
    }

    private static Set<EntryId> entries(Map<String, String> lines, String prefix) {
        Set<EntryId> entries = new HashSet<>();
        lines.forEach((key, term) -> {
            if (key.startsWith(prefix)) {
                entries.add(new EntryId(Long.parseLong(term), Long.parseLong(key.substring(prefix.length()))));
            }
        });
        return entries;
    }
}
