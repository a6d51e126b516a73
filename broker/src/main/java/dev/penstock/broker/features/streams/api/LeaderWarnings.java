package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Looks;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.ports.SourceCommits;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.warnings.TransformNames;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.broker.http.peer.PeerCall;
import dev.penstock.broker.http.route.LeaderCall;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RefusedRisk;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.expressions.transforms.TransformJson;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.TableVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The warnings of a filter and a transform, for a request that any node serves itself. Only the leader knows the publication. A node that
 * knows no leader judges by the stored tables, as the leader does for a source that is down. If the leader merely does not respond, the
 * request fails with a temporary refusal. Thread-safe, never blocks.
 */
public final class LeaderWarnings {

    public static final String PATH = "/internal/filter-warnings";

    /** The leader responds in time even if its own look at Postgres is late. */
    private static final Duration TIMEOUT = Looks.WAIT.plusSeconds(1);

    /** A token does not wait longer for the clock of Postgres, and then takes that of its node. */
    private static final long CLOCK_MILLIS = 1_000;

    /** Above it the leader forgets for which transforms it has read the catalog. */
    private static final int MAX_TRANSFORMS = 1_000;

    /**
     * @param tableVersion the number of the newest table version that the leader has
     * @param now by the clock that gives the commit times, if the source's database has told it
     */
    record Answer(List<String> warnings, int tableVersion, Optional<Instant> now) {
        static final Answer NONE = new Answer(List.of(), TableVersion.NONE, Optional.empty());
    }

    private record CallInFlight(String leader, CompletableFuture<JsonNode> answer) {}

    private final Set<String> seenTransforms = ConcurrentHashMap.newKeySet();
    private final Set<CallInFlight> calls = ConcurrentHashMap.newKeySet();
    private final FilterCheck check;
    private final SourceCommits sources;
    private final ReaderPool readers;
    private final LeaderCall leader;

    public LeaderWarnings(FilterCheck check, SourceCommits sources, ReaderPool readers, LeaderCall.Ports cluster) {
        this.check = check;
        this.sources = sources;
        this.readers = readers;
        this.leader = new LeaderCall(cluster, PATH, TIMEOUT, this::checkWithClock);
        cluster.leaders().onChange(this::endCallsToFormerLeaders);
    }

    /**
     * Fails for a risk that is not accepted, and if the transform has a mistyped name. A column of it that is merely unknown is a warning, because an application
     * must still get its tokens when a hidden column has been dropped.
     *
     * @param filter one that compiles
     */
    CompletableFuture<Answer> ofToken(String stream, EventFilter filter, Transform transform, List<Risk> accepted) {
        if (filter.equals(EventFilter.ALL) && transform.isNone()) {
            return CompletableFuture.completedFuture(Answer.NONE);
        }
        return ask(stream, filter, transform, accepted, true).thenApply(answer -> {
            if (answer.has("refusal")) {
                throw HttpFailure.invalid(answer.path("refusal").asText());
            }
            refuseRisks(answer, stream, accepted);
            return new Answer(
                    texts(answer, "warnings"),
                    answer.path("table_version").asInt(TableVersion.NONE),
                    Optional.ofNullable(answer.path("now").textValue()).map(Instant::parse));
        });
    }

    /** Fails if a live stream runs a risk that it does not accept. Tables alone are none, because the stream has their past. */
    CompletableFuture<Void> ofLiveStream(String stream, EventFilter filter, Transform transform, List<Risk> accepted) {
        return filter.where().isEmpty() && !transform.isShaped()
                ? CompletableFuture.completedFuture(null)
                : ask(stream, filter, transform, accepted, false)
                        .thenAccept(answer -> refuseRisks(answer, stream, accepted));
    }

    private static void refuseRisks(JsonNode answer, String stream, List<Risk> accepted) {
        if (answer.has("risks")) {
            throw Acceptance.ofCreation(accepted)
                    .refusal(answer.path("risks")
                            .valueStream()
                            .map(risk -> RecordReader.readPart(RefusedRisk.class, risk)
                                    .hazard(risk.path("options").asText())
                                    .withTraits(Stream.of(Hazard.Trait.values())
                                            .filter(trait ->
                                                    risk.path("traits").asText().contains(trait.name()))
                                            .collect(Collectors.toSet()))
                                    .in(stream))
                            .toList());
        }
    }

    private CompletableFuture<JsonNode> ask(
            String stream, EventFilter filter, Transform transform, List<Risk> accepted, boolean withClock) {
        ObjectNode request = JsonNodeFactory.instance.objectNode().put("clock", withClock);
        request.set("accept", AcceptedRisks.write(accepted));
        request.put("stream", stream).put("where", filter.where());
        filter.tables().forEach(request.putArray("tables")::add);
        filter.actions().forEach(request.putArray("actions")::add);
        request.set("transform", TransformJson.write(transform));
        Optional<String> known = knownLeader();
        if (known.isEmpty()) {
            return readers.read(() -> answer(request));
        }
        CallInFlight call = new CallInFlight(
                known.get(),
                leader.ask(Json.bytes(out -> out.writeTree(request))).copy());
        calls.add(call);
        return call.answer().whenComplete((answer, failure) -> calls.remove(call));
    }

    private Optional<String> knownLeader() {
        return leader.ports().leaders().leadership().leader();
    }

    /** A leader that has vanished never responds, and the repeated request need not wait for it. */
    private void endCallsToFormerLeaders() {
        calls.forEach(call -> {
            if (!knownLeader().equals(Optional.of(call.leader()))) {
                call.answer()
                        .completeExceptionally(
                                new Refused(ErrorCode.NO_LEADER, "the leader was lost before it answered; try again"));
            }
        });
    }

    private static boolean refuses(JsonNode answer) {
        return answer.has("refusal") || answer.has("risks");
    }

    /** The leader's side of a call. */
    public CompletableFuture<byte[]> respond(PeerCall call) {
        return leader.respond(call);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The next step takes the inner future.
    private CompletableFuture<JsonNode> checkWithClock(JsonNode request) {
        if (!request.path("clock").asBoolean()) {
            return check(request);
        }
        CompletableFuture<Optional<Instant>> clock = readers.read(
                        () -> sources.now(request.path("stream").asText()))
                .thenCompose(asked -> asked)
                .handle((time, unavailable) -> Optional.ofNullable(time))
                .completeOnTimeout(Optional.empty(), CLOCK_MILLIS, TimeUnit.MILLISECONDS);
        return check(request)
                .thenCompose(answer -> clock.thenApply(time -> {
                    time.ifPresent(now -> ((ObjectNode) answer).put("now", now.toString()));
                    return answer;
                }));
    }

    /**
     * Tokens are made often, so the catalog is read again only before a refusal, and for the first token with a transform,
     * whose names must be stored before a migration changes them.
     */
    private CompletableFuture<JsonNode> check(JsonNode request) {
        String stream = request.path("stream").asText();
        JsonNode transform = request.path("transform");
        String key = stream + transform.toString().hashCode();
        boolean isFirst = !transform.isEmpty() && !seenTransforms.contains(key);
        return readers.read(() -> answer(request))
                .thenCompose(answer -> isFirst || refuses(answer)
                        ? check.refresh(stream, request, Looks.WAIT).thenCompose(refreshed -> {
                            remember(key);
                            return readers.read(() -> answer(request));
                        })
                        : CompletableFuture.completedFuture(answer));
    }

    private void remember(String transform) {
        if (seenTransforms.size() >= MAX_TRANSFORMS) {
            seenTransforms.clear();
        }
        seenTransforms.add(transform);
    }

    private JsonNode answer(JsonNode request) {
        EventFilter filter = new EventFilter(
                texts(request, "tables"),
                texts(request, "actions"),
                request.path("where").asText());
        String stream = request.path("stream").asText();
        GroupFilter compiled = GroupFilter.compile(filter);
        Transform transform =
                request.has("transform") ? TransformJson.read(request.path("transform"), "transform") : Transform.NONE;
        TransformNames names = check.names(transform, filter, compiled, stream);
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        int version = check.migrations().newestVersion(stream);
        if (version != TableVersion.NONE) {
            answer.put("table_version", version);
        }
        ArrayNode warnings = answer.putArray("warnings");
        List<Warning> found = check.warnings(filter, transform, stream);
        Warning.texts(found).forEach(warnings::add);
        Acceptance acceptance = Acceptance.ofCreation(AcceptedRisks.named(texts(request, "accept")));
        for (Hazard hazard : acceptance.refused(Warning.hazards(found), List.of())) {
            answer.withArrayProperty("risks")
                    .add(RecordWriter.tree(RefusedRisk.of(hazard))
                            .put("options", hazard.fix().options())
                            .put("traits", hazard.traits().toString()));
        }
        names.refusal(TransformNames.Doubt.MISTYPED).ifPresent(refusal -> answer.put("refusal", refusal));
        return answer;
    }

    private static List<String> texts(JsonNode object, String member) {
        return object.path(member).valueStream().map(JsonNode::asText).toList();
    }
}
