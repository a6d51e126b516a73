package dev.penstock.broker.node.api;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.settings.SettingCodec;
import dev.penstock.broker.features.deadletters.api.DeadLetterApi;
import dev.penstock.broker.features.deadletters.api.DiscardMessage;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.AcceptLoss;
import dev.penstock.broker.features.groups.api.AcknowledgeMessages;
import dev.penstock.broker.features.groups.api.CreateGroup;
import dev.penstock.broker.features.groups.api.DeleteGroup;
import dev.penstock.broker.features.groups.api.DescribeGroup;
import dev.penstock.broker.features.groups.api.FreshPublication;
import dev.penstock.broker.features.groups.api.InspectMessages;
import dev.penstock.broker.features.groups.api.ListGroups;
import dev.penstock.broker.features.groups.api.PreviewBackfill;
import dev.penstock.broker.features.groups.api.ReceiveMessages;
import dev.penstock.broker.features.groups.api.ReceiveResponses;
import dev.penstock.broker.features.groups.api.RetryNow;
import dev.penstock.broker.features.groups.api.SeekGroup;
import dev.penstock.broker.features.groups.api.TraceEvent;
import dev.penstock.broker.features.groups.api.UpdateGroup;
import dev.penstock.broker.features.groups.stats.Sampler;
import dev.penstock.broker.features.history.api.ReadRowHistory;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.streams.StreamRetention;
import dev.penstock.broker.features.streams.api.CreateStreamToken;
import dev.penstock.broker.features.streams.api.EventPages;
import dev.penstock.broker.features.streams.api.EventPoll;
import dev.penstock.broker.features.streams.api.FilterRuns;
import dev.penstock.broker.features.streams.api.FollowStream;
import dev.penstock.broker.features.streams.api.LeaderWarnings;
import dev.penstock.broker.features.streams.api.ReadEvents;
import dev.penstock.broker.features.streams.api.SearchEvents;
import dev.penstock.broker.features.streams.api.StreamApi;
import dev.penstock.broker.features.streams.api.StreamEnd;
import dev.penstock.broker.features.streams.api.StreamGrowth;
import dev.penstock.broker.features.streams.api.TestFilter;
import dev.penstock.broker.features.streams.api.TestTransform;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RequestPipeline;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.http.route.WebhookGuard;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The native API's part of the table of routes. Stateless. */
public final class ApiRoutes {

    /** Trimming may take one command for each thousand batches of the stream. */
    private static final long LONG_STREAM_MILLIS = 30_000;

    private static final String LISTS_COVERED = "the list leaves out what the key does not cover";

    /**
     * Ports of the handlers.
     *
     * @param caughtUp true once this node has applied all that was committed when it was asked; false if it cannot know
     * @param defaultStream of groups that name none
     */
    public record Ports(
            GroupService groups,
            SettingCodec settings,
            Sampler sampler,
            BackfillService backfills,
            EventPages pages,
            EventSearch search,
            StreamTokens tokens,
            LeaderWarnings warnings,
            FilterRuns filters,
            AppliedState state,
            Supplier<CompletableFuture<Boolean>> caughtUp,
            StreamRetention retention,

            DefaultStream defaultStream) {}

    private ApiRoutes() {}

    public static List<Route> of(Ports ports, ReaderPool readers, ReceiveResponses responses) {
        ErrorForm form = new ProblemForm();
        GroupService groups = ports.groups();
        StreamGrowth growth = new StreamGrowth(ports.state());
        StreamApi streams = new StreamApi(
                ports.state(),
                ports.retention(),
                readers,
                new FollowStream(
                        ports.pages(),
                        ports.state(),
                        growth,
                        new StreamEnd(ports.state(), growth, ports.caughtUp()),
                        readers,
                        FollowStream.HEARTBEAT));
        SearchEvents search = new SearchEvents(ports.search(), growth, readers);
        WebhookGuard guard = new WebhookGuard(groups.appliedState());
        DeadLetterApi deadLetters = new DeadLetterApi(groups, readers, guard);
        FilterCheck check = ports.backfills().filterCheck();
        FreshPublication fresh = new FreshPublication(check, ports.defaultStream());
        TestFilter testFilter = new TestFilter(ports.filters(), check, readers, ports.defaultStream());
        return List.of(
                route(
                                "POST",
                                "/v1/groups",
                                Access.admin(),
                                form,
                                fresh.before(
                                        new CreateGroup(
                                                groups,
                                                ports.backfills(),
                                                ports.settings(),
                                                readers,
                                                ports.defaultStream()),
                                        groups::state))
                        .onLeader(Repeat.SAFE),
                route(
                                "POST",
                                "/v1/backfills/preview",
                                Access.admin(),
                                form,
                                new PreviewBackfill(ports.backfills(), readers, ports.defaultStream()))
                        .onLeader(Repeat.SAFE),
                route(
                                "GET",
                                "/v1/groups",
                                Access.any(LISTS_COVERED, Scope.CONSUME).orView(),
                                form,
                                new ListGroups(groups, ports.sampler(), ports.backfills(), readers))
                        .onLeader(Repeat.SAFE),
                route(
                                "GET",
                                "/v1/groups/{group}",
                                Access.group().orView(),
                                form,
                                new DescribeGroup(groups, ports.sampler(), ports.backfills(), readers))
                        .onLeader(Repeat.SAFE),
                route(
                                "GET",
                                "/v1/groups/{group}/messages",
                                Access.group().orView(),
                                form,
                                guard.aroundListing(new InspectMessages(groups, readers)))
                        .onLeader(Repeat.SAFE),
                route("DELETE", "/v1/groups/{group}", Access.admin(), form, new DeleteGroup(groups))
                        .onLeader(Repeat.NEVER),
                route(
                                "PATCH",
                                "/v1/groups/{group}",
                                Access.admin(),
                                form,
                                fresh.beforeChange(
                                        "group",
                                        groups,
                                        readers,
                                        new UpdateGroup(groups, check, ports.settings(), readers)))
                        .onLeader(Repeat.SAFE),
                route("POST", "/v1/groups/{group}/pause", Access.admin(), form, UpdateGroup.pause(groups, true))
                        .onLeader(Repeat.SAFE),
                route("POST", "/v1/groups/{group}/resume", Access.admin(), form, UpdateGroup.pause(groups, false))
                        .onLeader(Repeat.SAFE),
                route(
                                "POST",
                                "/v1/groups/{group}/receive",
                                Access.group(),
                                form,
                                guard.around(new ReceiveMessages(groups, responses)))
                        .onLeader(Repeat.NEVER)
                        .withBatchBody()
                        .waiting(ReceiveMessages::waitMillis),
                route("GET", "/v1/groups/{group}/receive", Access.group(), form, RequestPipeline::open),
                route(
                                "POST",
                                "/v1/groups/{group}/ack",
                                Access.group(),
                                form,
                                guard.around(AcknowledgeMessages.ack(groups)))
                        .onLeader(Repeat.SAFE)
                        .withBatchBody(),
                // A nack, a release and an extension to 0 respond LEASE_LOST when they are repeated: clients may
                // repeat them, the server must not.
                route(
                                "POST",
                                "/v1/groups/{group}/nack",
                                Access.group(),
                                form,
                                guard.around(AcknowledgeMessages.nack(groups)))
                        .onLeader(Repeat.NEVER)
                        .withBatchBody(),
                route(
                                "POST",
                                "/v1/groups/{group}/release",
                                Access.group(),
                                form,
                                guard.around(AcknowledgeMessages.release(groups)))
                        .onLeader(Repeat.NEVER)
                        .withBatchBody(),
                route(
                                "POST",
                                "/v1/groups/{group}/extend",
                                Access.group(),
                                form,
                                guard.around(AcknowledgeMessages.extend(groups)))
                        .onLeader(Repeat.NEVER)
                        .withBatchBody(),
                route(
                                "POST",
                                "/v1/groups/{group}/accept-loss",
                                Access.admin(),
                                form,
                                new AcceptLoss(groups, ports.state()))
                        .onLeader(Repeat.SAFE),
                route(
                                "POST",
                                "/v1/groups/{group}/seek",
                                Access.admin(),
                                form,
                                new SeekGroup(groups, ports.search(), readers))
                        .onLeader(Repeat.NEVER),
                route("POST", "/v1/groups/{group}/discard", Access.admin(), form, new DiscardMessage(groups.discards()))
                        .onLeader(Repeat.NEVER),
                route(
                                "POST",
                                "/v1/groups/{group}/retry-now",
                                Access.admin(),
                                form,
                                exchange -> RetryNow.handle(
                                        exchange, GroupNames.ofGroup(exchange), groups.retries()::retryNow))
                        .onLeader(Repeat.NEVER),
                route(
                                "GET",
                                "/v1/groups/{group}/dead-letters",
                                Access.group().orView(),
                                form,
                                guard.aroundListing(deadLetters.list()))
                        .onLeader(Repeat.SAFE),
                route(
                                "GET",
                                "/v1/groups/{group}/dead-letters/{dead_letter}",
                                Access.group().orView(),
                                form,
                                guard.aroundListing(deadLetters.show()))
                        .onLeader(Repeat.SAFE),
                route("DELETE", "/v1/groups/{group}/dead-letters", Access.admin(), form, deadLetters.purge())
                        .onLeader(Repeat.NEVER),
                route(
                                "DELETE",
                                "/v1/groups/{group}/dead-letters/{dead_letter}",
                                Access.admin(),
                                form,
                                deadLetters.drop())
                        .onLeader(Repeat.SAFE),
                route("POST", "/v1/groups/{group}/redrive", Access.admin(), form, deadLetters.redrive())
                        .onLeader(Repeat.NEVER),
                route(
                        "GET",
                        "/v1/streams",
                        Access.any(LISTS_COVERED, Scope.READ).orView(),
                        form,
                        streams.all()),
                route("GET", "/v1/streams/{stream}", Access.followedStream().orView(), form, streams.one())
                        .waiting(FollowStream::waitMillis),
                route(
                        "POST",
                        "/v1/streams/{stream}/tokens",
                        Access.stream(),
                        form,
                        new CreateStreamToken(ports.tokens(), ports.state(), ports.warnings(), readers)),
                route("PATCH", "/v1/streams/{stream}", Access.admin(), form, streams.update())
                        .onLeader(Repeat.SAFE),
                // A repetition after it was applied would respond that the stream does not exist.
                route("DELETE", "/v1/streams/{stream}", Access.admin(), form, streams.delete())
                        .onLeader(Repeat.NEVER)
                        .waiting(exchange -> LONG_STREAM_MILLIS),
                route(
                                "GET",
                                "/v1/streams/{stream}/events",
                                Access.stream(),
                                form,
                                new StreamEnd(ports.state(), growth, ports.caughtUp())
                                        .refusingOtherBranches(search.orElse(new ReadEvents(
                                                ports.pages(), ports.state(), new EventPoll(growth, readers)))))
                        .waiting(ReadEvents::waitMillis),
                route("GET", "/v1/streams/{stream}/events/{event}", Access.stream(), form, search::one),
                route(
                        "GET",
                        "/v1/streams/{stream}/events/{event}/transaction",
                        Access.stream(),
                        form,
                        search::transaction),
                route(
                        "GET",
                        "/v1/streams/{stream}/rows",
                        Access.stream(),
                        form,
                        new ReadRowHistory(ports.search(), readers)),
                route(
                                "GET",
                                "/v1/streams/{stream}/events/{event}/trace",
                                Access.stream().orView(),
                                form,
                                new TraceEvent(groups, readers))
                        .onLeader(Repeat.SAFE),
                route(
                                "POST",
                                "/v1/filters/test",
                                Access.of(testFilter::stream, Scope.READ),
                                form,
                                fresh.before(testFilter))
                        .onLeaderIfAny(),
                route(
                                "POST",
                                "/v1/transforms/test",
                                Access.of(testFilter::stream, Scope.READ),
                                form,
                                fresh.before(new TestTransform(ports.search(), check, readers, ports.defaultStream())))
                        .onLeaderIfAny());
    }

    private static Route route(String method, String path, Access access, ErrorForm form, RouteHandler handler) {
        return Route.of(method, path, access, form, handler);
    }
}
