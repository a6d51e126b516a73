package dev.penstock.broker.http.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.groups.ReaderPool;
import dev.penstock.broker.http.peer.PeerCall;
import dev.penstock.broker.http.route.LeaderCall;
import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.sources.FilterCheck;
import dev.penstock.storage.model.EventFilter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The warnings of a filter, for a request that any node serves itself. Only the leader knows the publication, and the
 * request must not depend on it: without its answer there are no warnings. Thread-safe, never blocks.
 */
public final class LeaderWarnings {

    public static final String PATH = "/internal/filter-warnings";

    private static final int FEATURE_LEVEL = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final FilterCheck check;
    private final ReaderPool readers;
    private final LeaderCall leader;

    public LeaderWarnings(FilterCheck check, ReaderPool readers, LeaderCall.Ports cluster) {
        this.check = check;
        this.readers = readers;
        this.leader = new LeaderCall(cluster, PATH, FEATURE_LEVEL, TIMEOUT, this::check);
    }

    /** @param filter one that compiles */
    CompletableFuture<List<String>> of(String stream, EventFilter filter) {
        if (filter.equals(EventFilter.ALL)) {
            return CompletableFuture.completedFuture(List.of());
        }
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.put("stream", stream).put("where", filter.where());
        filter.tables().forEach(request.putArray("tables")::add);
        filter.actions().forEach(request.putArray("actions")::add);
        return leader.ask(Json.bytes(out -> out.writeTree(request)))
                .handle((answer, failure) -> answer == null ? List.of() : texts(answer, "warnings"));
    }

    /** The leader's side of a call. */
    public CompletableFuture<byte[]> respond(PeerCall call) {
        return leader.respond(call);
    }

    private CompletableFuture<JsonNode> check(JsonNode request) {
        EventFilter filter = new EventFilter(
                texts(request, "tables"),
                texts(request, "actions"),
                request.path("where").asText());
        String stream = request.path("stream").asText();
        return readers.read(() -> {
            ObjectNode answer = JsonNodeFactory.instance.objectNode();
            check.warnings(filter, GroupFilter.compile(filter), stream).forEach(answer.putArray("warnings")::add);
            return answer;
        });
    }

    private static List<String> texts(JsonNode object, String member) {
        return object.path(member).valueStream().map(JsonNode::asText).toList();
    }
}
