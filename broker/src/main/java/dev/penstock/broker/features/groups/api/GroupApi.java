package dev.penstock.broker.features.groups.api;

import static dev.penstock.base.ports.ErrorCode.GROUP_CHANGED;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_GROUP;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.base.ports.ErrorCode.UPGRADE_UNFINISHED;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.groups.GroupCatalog;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.broker.features.groups.OrderingChange;
import dev.penstock.broker.features.groups.stats.Sampler;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Patch;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Endpoint;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.GroupNames.GroupPath;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The routes that list, describe, change and delete groups. Thread-safe. */
record GroupApi(
        GroupService groups, BackfillService backfills, SettingCodec codec, Sampler sampler, ReaderPool readers) {

    static final Api API = new Api("groups", "Consumer groups, each with its own position in a stream.");
    static final String ONE = "/v1/groups/{group}";

    record ListQuery(
            @Default("50") @Range(min = 1, max = 200) int limit,

            @Doc("The member `next` of the previous page.") @Default("0") @Range(max = 100_000_000)
            int skip,

            @Doc("A part of the name, in any case.") @Default("")
            String search,

            @As(GroupNames.OfStream.class) Optional<String> stream,
            Optional<GroupDelivery> delivery,

            @Doc("`backlog` puts the largest first. With thousands of groups, that order is some seconds old.")
            @Default("name")
            @Words({"name", "backlog"})
            String sort) {}

    record GroupList(
            @Safe @As(Group.Described.class) List<Group> groups,
            @Safe @Doc("The number of groups that match.") Optional<Integer> total,

            @Safe @Doc("The `skip` of the next page, or null at the end.")
            Patch<Integer> next) {}

    @JsonTypeName("GroupChange")
    record Update(
            @JsonUnwrapped @As(Settings.class) SettingValues settings,
            @Doc(GroupMembers.OF_ORDERING) Optional<GroupConfig.Ordering> ordering,

            @Doc(
                    "Only for a queue: the age at which a message that nobody has received is deleted, such as `4d`. An empty text keeps such messages.")
            Optional<String> messageRetention,

            @Doc(PartialChange.OF_FILTER) @As(FilterMembers.class)
            Optional<EventFilter> filter) {}

    static final class Settings extends SettingMembers.Given {
        Settings() {
            super(GroupSettings.ALL, true);
        }

        /** A transform that removes parts is valid only when it is completed. */
        @Override
        public SettingValues read(JsonNode object, String name) {
            return super.read(PartialChange.completed((ObjectNode) object, GroupConfig.defaults()), name);
        }
    }

    List<Route> routes(FreshPublication fresh) {
        return List.of(
                API.get(
                                "/v1/groups",
                                Access.any("the list leaves out the other groups", Scope.CONSUME)
                                        .orView())
                        .named("listGroups", "List the groups that the API key may consume.")
                        .parameters(ListQuery.class)
                        .returns(200, GroupList.class, "All groups, or one page if the request has any parameter.")
                        .fails(UNKNOWN_STREAM)
                        .handleRaw(call -> readers.read(
                                () -> list(call.exchange(), call.parameters()).toResponse()))
                        .onLeader(Repeat.SAFE),
                API.get(ONE, Access.group().orView())
                        .named("describeGroup", "Get the settings, progress and message counts of a group.")
                        .parameters(GroupPath.class)
                        .returns(200, Group.Described.class, "The group.")
                        .fails(UNKNOWN_GROUP)
                        .handleRaw(call ->
                                readers.read(() -> describe(call.parameters().group())))
                        .onLeader(Repeat.SAFE),
                API.patch(ONE, Access.admin())
                        .named("updateGroup", """
                                Change the given settings. A new filter or mode applies from `scan` on, and the group drops \
                                the unacknowledged messages that it excludes. `stream` \
                                and `key_columns` cannot be changed. A `transform` keeps the parts that \
                                the request does not name, and `{}` removes all. An empty `dead_letter_group` \
                                removes it.""")
                        .parameters(GroupPath.class)
                        .body(Update.class)
                        .returns(200, Group.class, "The changed group.")
                        .fails(
                                UNKNOWN_GROUP,
                                GROUP_CHANGED,
                                UPGRADE_UNFINISHED,
                                ErrorCode.RISK_NOT_ACCEPTED,
                                ErrorCode.SOURCE_UNAVAILABLE)
                        .handle(call ->
                                update(call.exchange(), call.parameters().group()))
                        .around(handler -> fresh.beforeChange("group", groups, readers, handler))
                        .onLeader(Repeat.SAFE),
                API.delete(ONE, Access.admin())
                        .named("deleteGroup", "Delete a group with its receipts and dead letters.")
                        .parameters(GroupPath.class)
                        .returns(204, "The group was deleted.")
                        .fails(UNKNOWN_GROUP, GROUP_CHANGED)
                        .handle(call ->
                                groups.delete(call.parameters().group()).thenApply(Reply.noContent()::withLogIndex))
                        .onLeader(Repeat.NEVER),
                pausing(true, action("pause").named("pauseGroup", """
                        Pause a group. Its leases continue. Consumers can still acknowledge, and a receive waits as \
                        usual and returns no messages.""")),
                pausing(false, action("resume").named("resumeGroup", "Resume a paused group.")));
    }

    /** Begins the declaration of what an administrator does to a group. */
    static Endpoint<GroupPath, None, None> action(String name) {
        return API.post(ONE + "/" + name, Access.admin())
                .parameters(GroupPath.class)
                .body(None.class)
                .fails(UNKNOWN_GROUP, GROUP_CHANGED);
    }

    private Route pausing(boolean paused, Endpoint<GroupPath, None, None> action) {
        GroupChange change = new GroupChange.Builder().paused(paused).build();
        return action.returns(200, Group.class, "The group.")
                .handle(call -> groups.update(call.parameters().group(), change)
                        .thenApply(updated -> reply(updated, List.of())))
                .onLeader(Repeat.SAFE);
    }

    private Reply<GroupList> list(Exchange exchange, ListQuery query) {
        Predicate<String> visible = name -> exchange.identity().sees(Scope.CONSUME, name);
        if (exchange.request().hasQueryBeside()) {
            return page(query, visible);
        }
        List<GroupDescription> all = groups.list();
        List<Group> shown = all.stream()
                .filter(group -> visible.test(group.group().name()))
                .map(this::described)
                .toList();
        long logIndex = all.stream().mapToLong(GroupDescription::logIndex).max().orElse(0);
        return Reply.ok(new GroupList(shown, Optional.empty(), Patch.missing())).withLogIndex(logIndex);
    }

    private Reply<GroupList> page(ListQuery query, Predicate<String> visible) {
        GroupCatalog.Query wanted = new GroupCatalog.Query(
                query.search(),
                query.stream(),
                query.delivery(),
                query.sort().equals("backlog"),
                query.skip(),
                query.limit());
        GroupCatalog.Page page = groups.catalog().page(wanted, visible);
        List<Group> shown = page.groups().stream().map(this::described).toList();
        int next = query.skip() + query.limit();
        return Reply.ok(new GroupList(shown, Optional.of(page.total()), Patch.of(next < page.total() ? next : null)))
                .withLogIndex(page.logIndex());
    }

    private Response describe(String name) {
        GroupDescription group = groups.describe(name);
        return Reply.ok(described(group)).withLogIndex(group.logIndex()).toResponse();
    }

    private Group described(GroupDescription group) {
        return Group.described(group, backfills, GroupProgress.Activity.of(group, groups.activities(), sampler));
    }

    private CompletableFuture<Reply<Group>> update(Exchange exchange, String name) {
        Optional<GroupState> present = groups.state(name);
        Update request = RecordReader.read(
                Update.class, PartialChange.completed(exchange.request().json(), present), "");
        GroupChange ofSettings = GroupMembers.change(request.settings(), request.filter(), codec, name, present);
        GroupChange ofQueue = request.messageRetention()
                .flatMap(text -> present.map(queue -> GroupResources.withRetention(ofSettings, queue.config(), text)))
                .orElse(ofSettings);
        GroupChange change = request.ordering()
                .map(ordering -> OrderingChange.of(ofQueue, ordering))
                .orElse(ofQueue);
        change.deadLetterGroup().ifPresent(target -> GroupMembers.checkDeadLetterGroup(groups, name, target));

        FilterCheck check = backfills.filterCheck();
        return groups.update(name, change)
                .thenApplyAsync(done -> reply(done, check.warnings(done.group(), done.stream())), exchange.executor());
    }

    private Reply<Group> reply(GroupWriter.Updated updated, List<Warning> warnings) {
        return Reply.ok(Group.changed(updated.group(), updated.stream(), groups, warnings))
                .withLogIndex(updated.logIndex());
    }
}
