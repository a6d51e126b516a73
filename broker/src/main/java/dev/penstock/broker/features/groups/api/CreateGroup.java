package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.engine.planning.PulseMark;
import dev.penstock.broker.engine.settings.SettingCodec;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.warnings.GroupNeeds;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** {@code POST /v1/groups}: 201 for a new group, 200 for the same again. */
public final class CreateGroup implements RouteHandler {

    private static final int MAX_KEY_TABLES = 1_000;
    private static final int MAX_KEY_COLUMNS = 16;

    private final GroupService groups;
    private final BackfillService backfills;
    private final SettingCodec codec;
    private final ReaderPool readers;
    private final DefaultStream defaultStream;

    public CreateGroup(
            GroupService groups,
            BackfillService backfills,
            SettingCodec codec,
            ReaderPool readers,
            DefaultStream defaultStream) {
        this.groups = groups;
        this.backfills = backfills;
        this.codec = codec;
        this.readers = readers;
        this.defaultStream = defaultStream;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        String name = GroupNames.checkedGroup(members.requiredText("name"));
        String stream = GroupNames.checked(members.text("stream").orElseGet(defaultStream::required), "stream");
        StartPosition start = members.any("start")
                .map(node -> StartPositions.parse(node, "start"))
                .orElseGet(StartPosition.Latest::new);
        Optional<String> delivery = members.word("delivery", "pull", "pulse");
        boolean isPulse = delivery.equals(Optional.of("pulse"));
        GroupConfig given = config(name, members);
        GroupConfig config = inOrderOf(groups.state(name), isPulse ? PulseGroup.config(given, members) : given);
        GroupBackfill.Wanted wanted = GroupBackfill.Wanted.read(members);
        members.end();
        delivery.ifPresent(word -> requireDelivery(name, word));
        if (groups.state(name).isEmpty()) {
            checkDeadLetterGroup(groups, name, config.deadLetterGroup());
        }
        if (wanted == GroupBackfill.Wanted.NONE) {
            return create(name, stream, start, config, isPulse)
                    .thenApply(created -> respond(created, stream, null, BackfillRecipients.NONE));
        }
        List<String> tables = GroupBackfill.tables(backfills, stream, config.filter(), "group");
        GroupBackfill backfill =
                new GroupBackfill(backfills, name, stream, tables, wanted == GroupBackfill.Wanted.EXCLUSIVE);
        // Asked again, it begins what an earlier request did not come to, and nothing twice.
        return backfill.others(readers)
                .thenCompose(others -> create(name, stream, start, config, isPulse)
                        .thenCompose(created -> backfill.start(
                                        created.existed() ? created.group().createdWallMillis() : Long.MAX_VALUE)
                                .thenApply(ids -> respond(created, stream, ids, others))));
    }

    private void requireDelivery(String name, String wanted) {
        String present =
                groups.state(name).map(group -> groups.deliveryOf(group).word()).orElse(wanted);
        if (!present.equals(wanted)) {
            throw new Refused(ErrorCode.GROUP_EXISTS, "group '" + name + "' exists with another delivery: " + present);
        }
    }

    private CompletableFuture<GroupWriter.Created> create(
            String name, String stream, StartPosition start, GroupConfig config, boolean isPulse) {
        SortedMap<String, String> tags = new TreeMap<>(isPulse ? Map.of(PulseMark.TAG, PulseMark.VALUE) : Map.of());
        return groups.create(name, stream, start, config, tags, GroupParts.NONE)
                .exceptionallyCompose(
                        failure -> CompletableFuture.failedFuture(explained(name, start, config, failure)));
    }

    /**
     * With the known group's filter if only the order of tables or actions differs: infrastructure code may change it.
     */
    private static GroupConfig inOrderOf(Optional<GroupState> known, GroupConfig wanted) {
        return known.map(group -> group.config().filter())
                .filter(filter -> isSame(filter, wanted.filter()))
                .map(filter -> new GroupChange.Builder().filter(filter).build().applyTo(wanted))
                .orElse(wanted);
    }

    private static boolean isSame(EventFilter one, EventFilter other) {
        return Set.copyOf(one.tables()).equals(Set.copyOf(other.tables()))
                && Set.copyOf(one.actions()).equals(Set.copyOf(other.actions()))
                && one.where().equals(other.where());
    }

    private Throwable explained(String name, StartPosition start, GroupConfig config, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (!(cause instanceof Refused refused) || refused.code() != ErrorCode.GROUP_EXISTS) {
            return cause;
        }
        return groups.state(name)
                .<Throwable>map(group -> new Refused(
                                ErrorCode.GROUP_EXISTS,
                                group.config().queue().isPresent() ? isQueue(name) : differs(group, start, config))
                        .withLogIndex(refused.logIndex().orElse(-1)))
                .orElse(refused);
    }

    /**
     * A consumer that started before its group may have created a queue of that name: many frameworks do so by default.
     */
    private static String isQueue(String name) {
        return "'" + name + "' is a queue that is sent to, and gets no changes of tables. An SQS client created it:"
                + " many frameworks do so when a consumer starts before its group. Unless somebody sends to it,"
                + " delete it (penstock groups delete " + name + " --yes, or DELETE /v1/groups/" + name
                + ") and create the group again; the consumer then receives from the group";
    }

    private String differs(GroupState known, StartPosition start, GroupConfig config) {
        GroupState wanted = GroupState.created(
                known.id(), known.name(), known.streamId(), 0, known.startOffset(), config, start, 0);
        ObjectNode now = configuration(known, groups.numberingOf(known));
        ObjectNode asked = configuration(wanted, Numbering.PLAIN);
        Set<String> names = new TreeSet<>();
        now.fieldNames().forEachRemaining(names::add);
        asked.fieldNames().forEachRemaining(names::add);
        names.removeAll(Set.of("created_at", "sqs_queue", "start_offset"));
        names.removeIf(name -> Objects.equals(now.get(name), asked.get(name)));
        String hidden = known.config().settings().equals(config.settings()) ? "stream" : "one that is not shown";
        return "group '" + known.name() + "' exists with other settings: "
                + (names.isEmpty() ? hidden : String.join(", ", names));
    }

    private static ObjectNode configuration(GroupState group, Numbering numbering) {
        return Json.trustedObject(Json.bytes(out -> {
            out.writeStartObject();
            GroupResponses.writeConfiguration(out, group, "", numbering);
            out.writeEndObject();
        }));
    }

    private Response respond(
            GroupWriter.Created created, String stream, @Nullable List<Long> begun, BackfillRecipients others) {
        GroupNeeds missing = backfills.missing(created.group(), stream);
        return GroupResponses.json(created.existed() ? 200 : 201, created.logIndex(), out -> {
            out.writeStartObject();
            GroupResponses.writeConfiguration(out, created.group(), stream, groups.numberingOf(created.group()));
            out.writeStringField("delivery", groups.deliveryOf(created.group()).word());
            GroupResponses.writeMissing(out, missing);
            GroupResponses.writeWarnings(out, backfills.filterCheck(), created.group(), stream);
            if (begun != null) {
                out.writeObjectField("backfills", begun);
                out.writeObjectField("backfill_recipients", others);
            }
            out.writeEndObject();
        });
    }

    private GroupConfig config(String name, JsonMembers members) {
        Set<String> knownKeys = groups.state(name)
                .map(group -> group.config().keyColumns().keySet())
                .orElse(Set.of());
        return config(
                members, GroupMembers.read(members, codec, name, groups.state(name)), isUnordered(name), knownKeys);
    }

    /** Reads the configuration of a group that must not exist yet. */
    public static GroupConfig config(JsonMembers members, SettingCodec codec, String name) {
        return config(members, GroupMembers.read(members, codec, name, Optional.empty()), false, Set.of());
    }

    /** @param unordered whether a group of mode rows has no order by default */
    private static GroupConfig config(
            JsonMembers members, GroupChange settings, boolean unordered, Set<String> knownKeys) {
        boolean rows = settings.mode().equals(Optional.of(GroupConfig.Mode.ROWS));
        String ordering = members.word("ordering", "none", "key").orElse(rows && !unordered ? "key" : "none");
        return settings.applyTo(new GroupConfig.Builder()
                .ordering(ordering.equals("key") ? GroupConfig.Ordering.KEY : GroupConfig.Ordering.NONE)
                .keyColumns(keyColumns(members, knownKeys))
                .build());
    }

    /**
     * Groups of mode rows that were created when {@code ordering} had one default are created again by the same
     * request.
     */
    private boolean isUnordered(String name) {
        return groups.state(name)
                .filter(group -> group.config().ordering() == GroupConfig.Ordering.NONE)
                .isPresent();
    }

    public static SortedMap<String, List<String>> keyColumns(JsonMembers members, Set<String> knownKeys) {
        TreeMap<String, List<String>> columns = new TreeMap<>();
        members.object("key_columns").ifPresent(tables -> {
            for (String table : tables.names()) {
                columns.put(key(table, knownKeys), tables.texts(table, MAX_KEY_COLUMNS));
            }
        });
        boolean isFilled = columns.size() <= MAX_KEY_TABLES
                && columns.entrySet().stream()
                        .allMatch(
                                of -> !of.getValue().isEmpty() && !of.getValue().contains(""));
        if (!isFilled) {
            throw HttpFailure.invalid("expected columns by table for 'key_columns', such as"
                    + " {\"public.orders\":[\"customer_id\"]}, of at most " + MAX_KEY_TABLES + " tables or patterns");
        }
        return columns;
    }

    /** A group whose release stored a pattern as a name is created again by the same request. */
    private static String key(String text, Set<String> knownKeys) {
        try {
            String asName = TableName.parse(text).text();
            return knownKeys.contains(asName) ? asName : KeyColumns.key(TablePattern.parse(text));
        } catch (IllegalArgumentException e) {
            throw HttpFailure.invalid("in 'key_columns': " + HttpFailure.shown(String.valueOf(e.getMessage())));
        }
    }

    /** @param target empty = none */
    public static void checkDeadLetterGroup(GroupService groups, String name, String target) {
        if (!target.isEmpty() && !RedriveAllowPolicy.allowsGroup(groups.attributes(target), name)) {
            throw HttpFailure.invalid("expected another 'dead_letter_group': the RedriveAllowPolicy of '" + target
                    + "' does not allow '" + name + "'");
        }
    }
}
