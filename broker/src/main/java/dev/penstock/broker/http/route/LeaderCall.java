package dev.penstock.broker.http.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.peer.PeerCall;
import dev.penstock.broker.http.peer.PeerClient;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A call with a JSON request and answer that the leader runs, for a handler that stays on the node that got the client's
 * request. It is made once, and does not wait for an election. Thread-safe, never blocks; futures complete exceptionally
 * with {@link Refused} only.
 *
 * @param path of the call between nodes
 * @param handler runs on the leader
 */
public record LeaderCall(
        Ports ports, String path, Duration timeout, Function<JsonNode, CompletableFuture<JsonNode>> handler) {

    /** @param addresses HTTP addresses of the other nodes by id */
    public record Ports(LeaderView leaders, Function<String, Optional<URI>> addresses, PeerClient peers) {}

    public CompletableFuture<JsonNode> ask(byte[] request) {
        LeaderView.Leadership leadership = ports.leaders().leadership();
        if (leadership.leads()) {
            return handler.apply(Json.trustedObject(request));
        }
        Optional<URI> leader = leadership.leader().flatMap(ports.addresses());
        if (leader.isEmpty() || leadership.role() == LeaderView.Role.LEADER) {
            return CompletableFuture.failedFuture(Refused.notLeading());
        }
        return ports.peers()
                .call(leader.get(), path, request, timeout)
                .<JsonNode>handle((response, failure) -> {
                    if (response == null) {
                        throw new Refused(ErrorCode.NO_LEADER, "the leader did not answer");
                    }
                    ObjectNode answer = Json.trustedObject(response);
                    if (answer.has("code")) {
                        throw new Refused(
                                ErrorCode.valueOf(answer.path("code").asText()),
                                answer.path("detail").asText());
                    }
                    return answer;
                })
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(CommandExecutor.refusalOf(failure)));
    }

    /** The leader's side of the call. */
    public CompletableFuture<byte[]> respond(PeerCall call) {
        return handler.apply(Json.trustedObject(call.body()))
                .handle((answer, failure) -> Json.bytes(out -> {
                    if (answer != null) {
                        out.writeTree(answer);
                        return;
                    }
                    Refused refused = CommandExecutor.refusalOf(failure);
                    out.writeStartObject();
                    out.writeStringField("code", refused.code().name());
                    out.writeStringField("detail", refused.getMessage());
                    out.writeEndObject();
                }));
    }
}
