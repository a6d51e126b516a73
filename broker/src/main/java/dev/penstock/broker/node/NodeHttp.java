package dev.penstock.broker.node;

import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.features.archives.api.ArchiveTableApi;
import dev.penstock.broker.features.archives.api.FillApi;
import dev.penstock.broker.features.backups.api.BackupRoutes;
import dev.penstock.broker.features.console.ConsoleRoutes;
import dev.penstock.broker.features.destinations.api.SinkApi;
import dev.penstock.broker.features.destinations.api.SinkRoutes;
import dev.penstock.broker.features.destinations.api.WebhookRoutes;
import dev.penstock.broker.features.documents.api.DocumentApi;
import dev.penstock.broker.features.documents.api.TimerApi;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.FollowerReads;
import dev.penstock.broker.features.groups.api.GroupCache;
import dev.penstock.broker.features.groups.api.ReceiveResponses;
import dev.penstock.broker.features.groups.api.StatsApi;
import dev.penstock.broker.features.groups.api.TestApi;
import dev.penstock.broker.features.groups.api.WaitApi;
import dev.penstock.broker.features.health.api.HealthRoutes;
import dev.penstock.broker.features.keys.api.AuditApi;
import dev.penstock.broker.features.keys.api.ClusterKeyUses;
import dev.penstock.broker.features.keys.api.KeyApi;
import dev.penstock.broker.features.members.MemberAddresses;
import dev.penstock.broker.features.members.MemberUrls;
import dev.penstock.broker.features.members.api.MemberRoutes;
import dev.penstock.broker.features.replay.api.ReplayApi;
import dev.penstock.broker.features.sources.SourceTables;
import dev.penstock.broker.features.sources.api.DevApi;
import dev.penstock.broker.features.sources.api.SourceRoutes;
import dev.penstock.broker.features.streams.api.LeaderWarnings;
import dev.penstock.broker.features.tables.api.TableApi;
import dev.penstock.broker.features.verification.api.VerificationApi;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.auth.Authenticator;
import dev.penstock.broker.http.auth.KeyCatchUp;
import dev.penstock.broker.http.auth.KeyLookup;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.openapi.OpenApiRoutes;
import dev.penstock.broker.http.peer.PeerServer;
import dev.penstock.broker.http.route.CorsRules;
import dev.penstock.broker.http.route.CurrentReads;
import dev.penstock.broker.http.route.LeaderCall;
import dev.penstock.broker.http.route.LeaderContact;
import dev.penstock.broker.http.route.LeaderForward;
import dev.penstock.broker.http.route.NewClusterGate;
import dev.penstock.broker.http.route.OwnRequests;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Router;
import dev.penstock.broker.http.route.WebhookGuard;
import dev.penstock.broker.http.route.WrongNames;
import dev.penstock.broker.http.server.HttpServer;
import dev.penstock.broker.http.server.ServerTls;
import dev.penstock.broker.http.server.TrustedProxies;
import dev.penstock.broker.http.view.ViewFilter;
import dev.penstock.broker.node.api.ApiRoutes;
import dev.penstock.broker.node.api.ResourceSections;
import dev.penstock.broker.protocols.pulse.Cursors;
import dev.penstock.broker.protocols.pulse.PulseRoutes;
import dev.penstock.broker.protocols.sequin.SequinRoutes;
import dev.penstock.broker.protocols.sqs.QueueAddress;
import dev.penstock.broker.protocols.sqs.SqsDefaults;
import dev.penstock.broker.protocols.sqs.SqsForm;
import dev.penstock.broker.protocols.sqs.operations.QueueRefusals;
import dev.penstock.broker.protocols.sqs.operations.SqsRoutes;
import dev.penstock.broker.protocols.sqs.query.QueryProtocol;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.replicator.flow.Replicator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Wires the HTTP port: routes of all protocols over the same services. */
final class NodeHttp implements AutoCloseable {

    private final ReaderPool readers;
    private final HttpServer server;
    final OwnRequests own;
    final LeaderContact contact;

    private NodeHttp(ReaderPool readers, OwnRequests own, LeaderContact contact, HttpServer server) {
        this.contact = contact;
        this.own = own;
        this.readers = readers;
        this.server = server;
    }

    /** Binds; throws {@link IOException} if the address cannot be bound. */
    static NodeHttp start(NodeConfig config, NodeNetwork network, NodeServices services, Optional<ServerTls> tls)
            throws IOException {
        HttpLimits limits = NodeSettings.http(config, network.files());
        ReaderPool readers = new ReaderPool(ReaderPool.DEFAULT_THREADS, network.counters());
        LeaderContact contact = new LeaderContact(
                services.ports, Duration.ofMillis(config.timeouts().electionMinMillis()), limits.leaderWait());
        LeaderForward forward = new LeaderForward(
                config.node().id(),
                services.ports,
                contact,
                network.urls()::of,
                network.client(),
                new FollowerReads(services.ports, services.events, readers),
                network.counters(),
                services.groups.clock());
        network.handlers().add(LeaderForward.PATH, forward::respond);
        StreamTokens tokens = new StreamTokens(
                config.cluster().secret().reveal().getBytes(StandardCharsets.UTF_8), Clock.systemUTC());
        ViewFilter view = new ViewFilter(new WebhookGuard(services.groups.appliedState()));
        NewClusterGate gate =
                new NewClusterGate(services.ports, services.ports, services::formedAtLevel, NewClusterGate.MAX_WAIT);
        CurrentReads current = new CurrentReads(services.keyCatchUp, contact);
        WrongNames wrongNames = new WrongNames(services.ports, readers);
        Router router = new Router(
                routes(config, network, services, tokens, readers, current, wrongNames).stream()
                        .map(wrongNames::around)
                        .map(current::around)
                        .map(view::around)
                        .map(gate::around)
                        .toList(),
                new ProblemForm(),
                new SqsForm(),
                new QueryProtocol(),
                new Authenticator(
                        new KeyLookup(NodeSettings.keys(config), services.keyRing),
                        services.keyCatchUp,
                        tokens,
                        Clock.systemUTC()),
                forward,
                limits,
                network.counters(),
                services.audit,
                new CorsRules(Set.copyOf(config.http().corsOrigins())),
                services.metrics::answered);
        PeerServer peers = new PeerServer(
                config.node().id(),
                network.keys(),
                network.handlers(),
                network.counters().responseMemory());
        InetSocketAddress bind = new InetSocketAddress(
                config.http().bind().host(), config.http().bind().port());
        try {
            return new NodeHttp(
                    readers,
                    new OwnRequests(router, network.loops()),
                    contact,
                    HttpServer.start(
                            network.loops(),
                            bind,
                            limits,
                            network.counters(),
                            members(network.urls()),
                            TrustedProxies.of(config.http().trustedProxies()),
                            router,
                            peers,
                            tls));
        } catch (IOException e) {
            readers.close();
            throw e;
        }
    }

    private static List<Route> routes(
            NodeConfig config,
            NodeNetwork network,
            NodeServices services,
            StreamTokens tokens,
            ReaderPool readers,
            CurrentReads current,
            WrongNames wrongNames) {
        GroupService groups = services.groups;
        GroupCache groupCache = new GroupCache(groups, readers);
        DefaultStream stream = new DefaultStream(services.ports, config.source().map(source -> source.name()));
        ReceiveResponses responses =
                new ReceiveResponses(groups, groupCache, network.counters().responseMemory(), services.groups.clock());
        LeaderCall.Ports cluster = new LeaderCall.Ports(
                services.ports,
                node -> Optional.ofNullable(network.peers().others().get(node)),
                network.client());
        LeaderWarnings warnings =
                new LeaderWarnings(services.backfills.filterCheck(), services.commits, readers, cluster);
        network.handlers().add(LeaderWarnings.PATH, warnings::respond);
        List<Route> routes = new ArrayList<>(ApiRoutes.of(
                new ApiRoutes.Ports(
                        groups,
                        new SettingCodec(services.ports, NodeSettings.masterKey(config)),
                        services.sampler,
                        services.backfills,
                        services.events::read,
                        new EventSearch(services.ports),
                        tokens,
                        warnings,
                        services.filters::run,
                        services.ports,
                        () -> caughtUp(config, services.keyCatchUp),
                        current,
                        services.retention,
                        services.commits,
                        stream),
                readers,
                responses));
        routes.add(new WaitApi(services.waits, groups.delivery().holds()).route());
        services.tests.ifPresent(tests -> routes.addAll(new TestApi(tests, new WebhookGuard(services.ports)).routes()));
        if (NodeSettings.isOfDev(config)) {
            routes.add(new DevApi(services.sourceAdministration).route());
        }
        routes.addAll(SourceRoutes.of(
                services.ports,
                services.report,
                source -> services.readers.replicator(source).map(Replicator::acceptGap),
                services.readers::status,
                services.sourceAdministration,
                services.backfills,
                readers));
        routes.addAll(new TableApi(services.ports, services.sourceAdministration.doctor(), readers, current).routes());
        routes.addAll(new DocumentApi(services.documents, stream, readers).routes());
        routes.addAll(new TimerApi(services.documents.timers(), stream, readers).routes());
        routes.addAll(ConsoleRoutes.of(readers));
        routes.add(AuditApi.route(services.audit, network.peers()::others, network.client(), network.handlers()));
        routes.addAll(MemberRoutes.of(services.members, services.upgrade));
        routes.addAll(HealthRoutes.of(services.report.health(), services.report, current.contact()));
        routes.add(
                HealthRoutes.metrics(services.metrics::scrape, config.metrics().isPublic(), readers));
        routes.addAll(
                BackupRoutes.of(services.backups.exports, services.backups::status, services::startOver, readers));
        routes.add(
                new StatsApi(services.sampler.history(), groups, services.ports, readers, Clock.systemUTC()).route());
        ClusterKeyUses uses = new ClusterKeyUses(
                services.keyRing.uses(), network.peers()::others, network.client(), network.handlers());
        routes.addAll(new KeyApi(
                        services.keys,
                        NodeSettings.keys(config),
                        uses,
                        readers,
                        config.http().clientUrl())
                .routes());
        SinkApi sinks = new SinkApi(
                groups, services.backfills, services.sinks.service(), services.sinks.stored(), readers, stream);
        routes.addAll(new WebhookRoutes(sinks).routes());
        routes.addAll(new SinkRoutes(sinks).routes());
        routes.addAll(new ArchiveTableApi(services.ports, Clock.systemUTC(), readers).routes());
        routes.addAll(new FillApi(services.fills, readers).routes());
        routes.addAll(new ReplayApi(services.replays, groups, readers).routes());
        routes.addAll(new VerificationApi(services.verifier, readers).routes());
        routes.addAll(resourceSections(config, services, stream).routes(services.audit));
        SqsDefaults sqs = new SqsDefaults(
                config.sqs().account(),
                config.sqs().region(),
                config.limits().purgeIntervalMillis(),
                stream,
                new QueueAddress(
                        config.http().clientUrl(), () -> network.urls().all().values()));
        QueueRefusals refusals = new QueueRefusals(wrongNames, services.keyCatchUp);
        routes.addAll(SqsRoutes.of(groups, groupCache, readers, responses, services.sending::send, refusals, sqs));
        routes.addAll(SequinRoutes.of(groups, responses, services.readers::host));
        Cursors cursors = new Cursors(
                groups, services.backfills, cluster, new SourceTables(services.sources)::find, services.audit);
        network.handlers().add(Cursors.PATH, cursors::respond);
        routes.addAll(PulseRoutes.of(
                services.events::read,
                services.ports,
                current.contact(),
                readers,
                cursors,
                network.counters(),
                stream));
        return OpenApiRoutes.addedTo(routes, readers);
    }

    private static ResourceSections resourceSections(NodeConfig config, NodeServices services, DefaultStream stream) {
        return new ResourceSections(
                services.ports,
                services.sourceAdministration,
                services.retention,
                services.documents,
                services.groups,
                services.backfills,
                services.sinks.service(),
                services.keys,
                NodeSettings.masterKey(config),
                stream,
                services::formedAtLevel);
    }

    /** A leader that others have replaced steps down within the longest election timeout. */
    private static CompletableFuture<Boolean> caughtUp(NodeConfig config, KeyCatchUp catchUp) {
        return new CompletableFuture<Boolean>()
                .completeOnTimeout(true, 2L * config.timeouts().electionMaxMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(past -> catchUp.reachesLeader());
    }

    private static MemberAddresses members(MemberUrls urls) {
        return new MemberAddresses(
                () -> urls.all().values().stream().map(URI::getHost).toList(),
                InetAddress::getAllByName,
                task -> new DaemonThreads("penstock-members").newThread(task).start(),
                System::nanoTime);
    }

    void abort() {
        server.abort();
    }

    @Override
    public void close() {
        server.close();
        readers.close();
    }
}
