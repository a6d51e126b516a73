package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.kinds.PulseMark;
import dev.penstock.base.net.Ignored;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.audit.AuditEntry;
import dev.penstock.broker.http.audit.AuditTrail;
import dev.penstock.broker.http.peer.PeerCall;
import dev.penstock.broker.http.route.LeaderCall;
import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TableName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Cursors of named streams: the first unacknowledged offsets of groups. Asks the leader, here or at {@link #PATH}.
 * Thread-safe, never blocks; futures complete exceptionally with {@link Refused} only.
 */
public final class Cursors {

    public static final String PATH = "/internal/pulse";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final GroupService groups;
    private final BackfillService backfills;
    private final AppliedState state;
    private final LeaderCall leader;
    private final CatalogLookups lookups;
    private final AuditTrail trail;
    private final NameHolders holders = new NameHolders();

    public Cursors(
            GroupService groups,
            BackfillService backfills,
            LeaderCall.Ports cluster,
            CatalogLookups.Catalog catalog,
            AuditTrail trail) {
        this.groups = groups;
        this.backfills = backfills;
        this.state = groups.appliedState();
        this.leader = new LeaderCall(cluster, PATH, TIMEOUT, this::run);
        this.lookups = new CatalogLookups(catalog);
        this.trail = trail;
    }

    /** @param generation of the group since this was its position: another one means that somebody else moved it */
    record Cursor(long generation, long offset) {}

    /** Who opens a stream, for the audit trail. */
    record Caller(String key, String address, String requestId) {}

    /** The model's table as the leader finds it in the catalog. The future fails if the stream has to be refused. */
    CompletableFuture<ModelTable> table(String name, String stream, PrismaModel model) {
        List<String> bound = groups.state(name)
                .map(group -> group.config().filter().tables())
                .orElse(List.of());
        String publication = publication(stream);
        return leader.ask(Json.bytes(out -> {
                    out.writeStartObject();
                    out.writeStringField("find", model.table());
                    out.writeStringField("schema", model.schema());
                    out.writeStringField("stream", stream);
                    out.writeEndObject();
                }))
                .thenApply(answer -> CatalogLookups.tables(answer)
                        .map(found -> ModelTable.of(model, found, bound, stream, publication))
                        .orElseGet(() -> ModelTable.assumed(model)));
    }

    private String publication(String stream) {
        try (MachineView view = state.openView()) {
            return view.source(stream).map(SourceState::publication).orElse("penstock");
        }
    }

    /**
     * Takes over the cursor of that name, which is created if there is none.
     *
     * @param name empty: an unnamed stream, for which only the table is checked
     * @param start of a new one
     */
    CompletableFuture<Cursor> open(String name, String stream, ModelTable table, long start, Caller caller) {
        return leader.ask(Json.bytes(out -> {
                    out.writeStartObject();
                    out.writeStringField("open", name);
                    out.writeStringField("stream", stream);
                    out.writeStringField("table", table.name().exactText());
                    out.writeBooleanField("checked", table.isChecked());
                    out.writeNumberField("offset", start);
                    out.writeStringField("key", caller.key());
                    out.writeStringField("address", caller.address());
                    out.writeStringField("request_id", caller.requestId());
                    out.writeEndObject();
                }))
                .thenApply(Cursors::cursor);
    }

    /** Renews or ends the lease of a connection on its name. */
    void hold(String name, String holder, boolean keep) {
        Ignored.outcome(leader.ask(Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField(keep ? "keep" : "release", name);
            out.writeStringField("request_id", holder);
            out.writeEndObject();
        })));
    }

    private static List<String> actions() {
        return PulseFilter.ACTIONS.stream().map(Action::word).toList();
    }

    private static Cursor cursor(JsonNode answer) {
        return new Cursor(
                answer.path("generation").asLong(), answer.path("offset").asLong());
    }

    private static JsonNode answer(long generation, long offset) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("generation", generation)
                .put("offset", offset);
    }

    CompletableFuture<Cursor> move(String name, Cursor from, long offset) {
        return leader.ask(Json.bytes(out -> {
                    out.writeStartObject();
                    out.writeStringField("move", name);
                    out.writeNumberField("generation", from.generation());
                    out.writeNumberField("offset", offset);
                    out.writeEndObject();
                }))
                .thenApply(Cursors::cursor);
    }

    /** The leader's side of a call. */
    public CompletableFuture<byte[]> respond(PeerCall call) {
        return leader.respond(call);
    }

    private CompletableFuture<JsonNode> run(JsonNode request) {
        long offset = request.path("offset").asLong();
        String stream = request.path("stream").asText();
        if (request.has("move")) {
            return groups.seekInGeneration(
                            request.path("move").asText(),
                            request.path("generation").asLong(),
                            offset)
                    .thenApply(generation -> answer(generation, offset));
        }
        if (request.has("keep") || request.has("release")) {
            String holder = request.path("request_id").asText();
            if (request.has("keep")) {
                holders.hold(request.path("keep").asText(), holder);
            } else {
                holders.release(request.path("release").asText(), holder);
            }
            return CompletableFuture.completedFuture(answer(0, 0));
        }
        return request.has("find")
                ? lookups.find(
                        stream,
                        request.path("schema").asText(),
                        request.path("find").asText())
                : openHere(request, stream, offset);
    }

    private CompletableFuture<JsonNode> openHere(JsonNode request, String stream, long offset) {
        String name = request.path("open").asText();
        EventFilter filter = new EventFilter(List.of(request.path("table").asText()), actions(), "");
        GroupConfig config = new GroupConfig.Builder().filter(filter).hold(true).build();
        StartPosition start = new StartPosition.AtOffset(offset);
        try {
            if (!request.path("checked").asBoolean()) {
                requirePublished(GroupState.created(0, name, 0, 0, 0, config, start, 0), stream);
            }
            if (name.isEmpty()) {
                return CompletableFuture.completedFuture(answer(0, offset));
            }
            CompletableFuture<?> there = groups.state(name).isEmpty()
                    ? create(request, start, config)
                    : CompletableFuture.completedFuture(null);
            return there.thenCompose(done -> dropClientFilter(name, stream, filter))
                    .thenCompose(done -> takeOver(
                            name, stream, filter, request.path("request_id").asText()));
        } catch (Refused refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    private void requirePublished(GroupState group, String stream) {
        List<String> missing = backfills.missing(group, stream).tables();
        if (!missing.isEmpty()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    ModelTable.notPublished(
                            TableName.parse(missing.get(0)), CatalogTable.Kind.TABLE, stream, publication(stream)));
        }
    }

    private CompletableFuture<?> create(JsonNode request, StartPosition start, GroupConfig config) {
        String name = request.path("open").asText();
        Map<String, String> mark = Map.of(PulseMark.TAG, PulseMark.VALUE);
        return groups.create(name, request.path("stream").asText(), start, config, new TreeMap<>(mark), GroupParts.NONE)
                .thenAccept(created -> {
                    if (!created.existed()) {
                        trail.add(new AuditEntry(
                                "",
                                201,
                                request.path("key").asText(),
                                "GET /stream",
                                name,
                                request.path("address").asText(),
                                request.path("request_id").asText()));
                    }
                })
                .exceptionallyCompose(
                        failure -> CommandExecutor.refusalOf(failure).code() == ErrorCode.GROUP_EXISTS
                                        && groups.state(name).isPresent()
                                ? CompletableFuture.completedFuture(null)
                                : CompletableFuture.failedFuture(failure));
    }

    /** Changes this very group, and not another one that has taken its name. */
    private CompletableFuture<Void> update(GroupState group, GroupChange change) {
        return groups.update(group.name(), change, found -> {
                    if (found.id() != group.id()) {
                        throw new Refused(
                                ErrorCode.GROUP_CHANGED, "group '" + group.name() + "' was deleted meanwhile");
                    }
                    return GroupParts.NONE;
                })
                .thenAccept(updated -> {});
    }

    /** Nodes of feature level 4 have kept the filter of the last client in the group. It would limit what later clients get. */
    private CompletableFuture<Void> dropClientFilter(String name, String stream, EventFilter filter) {
        GroupState group;
        try (MachineView view = state.openView()) {
            group = ours(view, name, stream, filter);
            if (PulseMark.VALUE.equals(view.tags(group).get(PulseMark.TAG))) {
                return CompletableFuture.completedFuture(null);
            }
        }
        return update(
                group,
                new GroupChange.Builder()
                        .filter(filter)
                        .tags(Map.of(PulseMark.TAG, PulseMark.VALUE))
                        .build());
    }

    /** A seek would take the messages of another consumer, or skip the events of another model. */
    private static GroupState ours(MachineView view, String name, String stream, EventFilter filter) {
        GroupState group = view.group(name)
                .orElseThrow(() -> new Refused(ErrorCode.GROUP_CHANGED, "group '" + name + "' was deleted meanwhile"));
        boolean sameStream = view.stream(group.streamId())
                .filter(of -> of.name().equals(stream))
                .isPresent();
        if (!sameStream || ConsumerKind.of(view, group) != ConsumerKind.PULSE) {
            throw new Refused(
                    ErrorCode.GROUP_EXISTS,
                    "the consumer group '" + name + "' is used otherwise; give the stream another name");
        }
        List<String> bound = group.config().filter().tables();
        if (!bound.equals(filter.tables())) {
            throw new Refused(
                    ErrorCode.GROUP_EXISTS,
                    "the name '" + name + "' belongs to the model of "
                            + String.join(", ", bound) + ". A name has one position, so a second model would skip the"
                            + " events of the first; give this stream another name");
        }
        return group;
    }

    /** Messages that a consumer of the native API got and did not acknowledge come again. */
    private CompletableFuture<JsonNode> takeOver(String name, String stream, EventFilter filter, String holder) {
        GroupState group;
        long offset;
        try (MachineView view = state.openView()) {
            group = ours(view, name, stream, filter);
            long earliest =
                    view.stream(group.streamId()).map(StreamState::earliest).orElse(0L);
            offset = view.numbering(group.streamId()).shown(Math.max(view.lowWatermark(group), earliest));
        }
        if (!holders.hold(name, holder)) {
            throw new Refused(ErrorCode.IN_FLIGHT_LIMIT, "another connection has the name '" + name + "'");
        }
        return groups.seekInGeneration(name, group.generation(), offset)
                .thenApply(generation -> answer(generation, offset));
    }
}
