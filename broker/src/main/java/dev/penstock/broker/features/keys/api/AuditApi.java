package dev.penstock.broker.features.keys.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Pieces;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.audit.AuditCursor;
import dev.penstock.broker.http.audit.AuditQuery;
import dev.penstock.broker.http.audit.AuditTrail;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Like;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.peer.PeerCall;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /v1/audit}: the newest entries of all reachable nodes. Each node keeps entries for the requests that it
 * received.
 */
public final class AuditApi {

    private static final String PEER_PATH = "/internal/audit";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    record AuditPage(
            @Safe @Like(AuditEntry.class) List<ObjectNode> entries,
            @Safe @Doc("The nodes that did not respond.") List<String> unanswered,

            @Safe
            @Doc("The `cursor` of the next older page, which may be empty. Null if this page is not full.")
            @Nullable
            String next) {}

    /** Describes a line of the audit trail, which is passed on as its node has written it. */
    record AuditEntry(
            @Safe @Doc("The time of the request, by the clock of the node that received it.")
            Instant at,

            @Safe String node,
            @Safe @Words({"allowed", "denied"}) String outcome,

            @Safe @Words({"missing", "malformed", "unknown_key", "bad_signature", "expired", "scope"})
            Optional<String> reason,

            @Safe @Doc("The status of the response. A change that was allowed can still have failed.")
            int status,

            @Safe @Doc("The id of the API key. Empty if there never was such a key.")
            String key,

            @Safe @Doc("Present and true if the API key of a denied request had been revoked.")
            Optional<Boolean> keyRevoked,

            @Safe @Doc("The operation, as in the label `route` of the metrics.")
            String operation,

            @Safe @Doc("The object of the request, as the client wrote it.")
            String object,

            @Safe @Doc("The address of the client, or of the proxy that forwarded the request.")
            String address,

            @Safe String requestId,

            @Doc("The members that a change has set, with their values unless these can be secret.")
            Optional<Map<String, String>> changes,

            @Safe @Doc("The number of earlier denials, or tokens, without an entry of their own.")
            Optional<Long> leftOut) {}

    private final AuditTrail trail;
    private final Supplier<Map<String, URI>> others;
    private final PeerClient peers;

    private AuditApi(AuditTrail trail, Supplier<Map<String, URI>> others, PeerClient peers) {
        this.trail = trail;
        this.others = others;
        this.peers = peers;
    }

    /** @param others HTTP addresses of the other nodes by id */
    public static Route route(
            AuditTrail trail, Supplier<Map<String, URI>> others, PeerClient peers, PeerHandlers handlers) {
        handlers.add(PEER_PATH, call -> respond(trail, call));
        AuditApi api = new AuditApi(trail, others, peers);
        return KeyApi.API
                .get("/v1/audit", Access.admin().orView())
                .named("listAudit", "List administrative changes and denied requests of all nodes, newest first.")
                .parameters(AuditQuery.class)
                .returns(200, AuditPage.class, "The entries of the nodes that have responded.")
                .handle(call -> api.list(call.parameters()));
    }

    private static CompletableFuture<byte[]> respond(AuditTrail trail, PeerCall call) {
        String target = "/?" + new String(call.body(), StandardCharsets.US_ASCII);
        Request request = new Request(new RequestHead("GET", target, true, new Headers(List.of())), new byte[0]);
        return trail.newest(RecordReader.parameters(AuditQuery.class, request, Map.of()))
                .thenApply(entries -> Pieces.joined(RecordWriter.pieces(new AuditPage(entries, List.of(), null))));
    }

    private CompletableFuture<Reply<AuditPage>> list(AuditQuery query) {
        byte[] question = query.toQuery().getBytes(StandardCharsets.US_ASCII);
        Map<String, CompletableFuture<Optional<List<ObjectNode>>>> asked = new TreeMap<>();
        others.get()
                .forEach((node, address) -> asked.put(
                        node,
                        peers.call(address, PEER_PATH, question, TIMEOUT)
                                .thenApply(response -> Optional.of(entries(response)))
                                .exceptionally(failure -> Optional.empty())));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenCombine(trail.newest(query), (done, own) -> {
                    List<ObjectNode> all = new ArrayList<>(own);
                    List<String> silent = new ArrayList<>();
                    asked.forEach(
                            (node, response) -> response.join().ifPresentOrElse(all::addAll, () -> silent.add(node)));
                    List<ObjectNode> page = AuditTrail.merged(all, query);
                    Optional<AuditCursor> next =
                            page.stream().skip(query.limit() - 1L).findFirst().map(AuditCursor::of);
                    return Reply.ok(new AuditPage(
                            page, silent, next.map(AuditCursor::text).orElse(null)));
                });
    }

    private static List<ObjectNode> entries(byte[] response) {
        List<ObjectNode> entries = new ArrayList<>();
        Json.trustedObject(response).path("entries").forEach(entry -> entries.add((ObjectNode) entry));
        return entries;
    }
}
