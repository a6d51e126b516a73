package dev.penstock.broker.features.keys.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.audit.AuditCursor;
import dev.penstock.broker.http.audit.AuditQuery;
import dev.penstock.broker.http.audit.AuditTrail;
import dev.penstock.broker.http.peer.PeerCall;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.RouteHandler;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * {@code GET /v1/audit}: the newest entries of all reachable nodes. Each node keeps entries for the requests that it
 * received.
 */
public final class AuditApi implements RouteHandler {

    /** Earlier versions refuse the call: they keep no entries. */
    private static final String PEER_PATH = "/internal/audit";

    private static final Duration PATIENCE = Duration.ofSeconds(2);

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
        return Route.of(
                "GET", "/v1/audit", Access.admin().orView(), new ProblemForm(), new AuditApi(trail, others, peers));
    }

    private static CompletableFuture<byte[]> respond(AuditTrail trail, PeerCall call) {
        String target = "/?" + new String(call.body(), StandardCharsets.US_ASCII);
        Request request = new Request(new RequestHead("GET", target, true, new Headers(List.of())), new byte[0]);
        return trail.newest(AuditQuery.of(request)).thenApply(entries -> json(entries, List.of(), Optional.empty()));
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        AuditQuery query = AuditQuery.of(exchange.request());
        byte[] question = query.toQuery().getBytes(StandardCharsets.US_ASCII);
        Map<String, CompletableFuture<Optional<List<ObjectNode>>>> asked = new TreeMap<>();
        others.get()
                .forEach((node, address) -> asked.put(
                        node,
                        peers.call(address, PEER_PATH, question, PATIENCE)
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
                    return Response.of(200, Response.JSON, json(page, silent, next));
                });
    }

    private static List<ObjectNode> entries(byte[] response) {
        List<ObjectNode> entries = new ArrayList<>();
        Json.trustedObject(response).path("entries").forEach(entry -> entries.add((ObjectNode) entry));
        return entries;
    }

    private static byte[] json(List<ObjectNode> entries, List<String> unanswered, Optional<AuditCursor> next) {
        return Json.bytes(out -> {
            out.writeStartObject();
            out.writeArrayFieldStart("entries");
            for (ObjectNode entry : entries) {
                out.writeTree(entry);
            }
            out.writeEndArray();
            out.writeObjectField("unanswered", unanswered);
            out.writeStringField("next", next.map(AuditCursor::text).orElse(null));
            out.writeEndObject();
        });
    }
}
