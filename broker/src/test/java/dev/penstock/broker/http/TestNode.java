package dev.penstock.broker.http;

import dev.penstock.base.net.EventLoops;
import dev.penstock.base.net.Ignored;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.InMemoryCommits;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.SourceView;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.broker.engine.events.EventReader;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.EventSelector;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.backups.SnapshotExports;
import dev.penstock.broker.features.backups.api.BackupRoutes;
import dev.penstock.broker.features.console.ConsoleRoutes;
import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.destinations.ServedSinks;
import dev.penstock.broker.features.destinations.api.SinkApi;
import dev.penstock.broker.features.destinations.api.SinkRoutes;
import dev.penstock.broker.features.destinations.api.WebhookRoutes;
import dev.penstock.broker.features.destinations.webhook.ServedWebhooks;
import dev.penstock.broker.features.documents.DocumentService;
import dev.penstock.broker.features.documents.api.DocumentApi;
import dev.penstock.broker.features.documents.api.TimerApi;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.FollowerReads;
import dev.penstock.broker.features.groups.api.GroupCache;
import dev.penstock.broker.features.groups.api.ReceiveResponses;
import dev.penstock.broker.features.groups.api.StatsApi;
import dev.penstock.broker.features.groups.api.WaitApi;
import dev.penstock.broker.features.groups.stats.Sampler;
import dev.penstock.broker.features.groups.waits.GroupWaits;
import dev.penstock.broker.features.health.api.HealthRoutes;
import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.features.keys.api.AuditApi;
import dev.penstock.broker.features.keys.api.ClusterKeyUses;
import dev.penstock.broker.features.keys.api.KeyApi;
import dev.penstock.broker.features.members.api.MemberRoutes;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.FakeDatabases;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.features.sources.api.SourceRoutes;
import dev.penstock.broker.features.streams.FilterTrial;
import dev.penstock.broker.features.streams.StreamRetention;
import dev.penstock.broker.features.streams.api.LeaderWarnings;
import dev.penstock.broker.features.tables.api.TableApi;
import dev.penstock.broker.http.audit.AuditTrail;
import dev.penstock.broker.http.auth.ApiKey;
import dev.penstock.broker.http.auth.Authenticator;
import dev.penstock.broker.http.auth.KeyCatchUp;
import dev.penstock.broker.http.auth.KeyLookup;
import dev.penstock.broker.http.auth.KeyRing;
import dev.penstock.broker.http.auth.Permission;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.openapi.OpenApiRoutes;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.broker.http.peer.PeerKeys;
import dev.penstock.broker.http.peer.PeerServer;
import dev.penstock.broker.http.peer.PeerTls;
import dev.penstock.broker.http.route.CorsRules;
import dev.penstock.broker.http.route.CurrentReads;
import dev.penstock.broker.http.route.LeaderCall;
import dev.penstock.broker.http.route.LeaderContact;
import dev.penstock.broker.http.route.LeaderForward;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.RouteHandler;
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
import dev.penstock.broker.protocols.sqs.SqsDefaults;
import dev.penstock.broker.protocols.sqs.SqsForm;
import dev.penstock.broker.protocols.sqs.operations.QueueRefusals;
import dev.penstock.broker.protocols.sqs.operations.SqsRoutes;
import dev.penstock.broker.protocols.sqs.query.QueryProtocol;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.replicator.gaps.AcceptedGap;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.storage.backup.StoreSnapshot;
import dev.penstock.storage.kv.InMemoryStore;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node's HTTP side on fakes, on a free port of the loopback address. */
public final class TestNode implements AutoCloseable {

    public static final String SECRET = "abcdefghijklmnop";
    public static final String ADMIN = "Bearer ADMIN." + SECRET;
    public static final String CONSUMER = "Bearer CONSUMER." + SECRET;
    public static final String READER = "Bearer READER." + SECRET;

    /** Whose pages may use the node from a browser. */
    public static final String ORIGIN = "https://app.example";

    public static final List<ApiKey> KEYS = List.of(
            key("ADMIN", "admin"),
            key("CONSUMER", "consume"),
            key("READER", "read"),
            key("SENDER", "send"),
            key("MONITOR", "monitor"),
            key("VIEWER", "view"),
            key("VIEWS-AND-CONSUMES-X", "view", "consume:x"),
            key("CONSUMES-X", "consume:x"),
            key("READS-X", "read:x"),
            key("SENDS-X", "send:x"),
            key("OTHERS", "consume:y*", "consume:*y", "read:other", "send:xx", "monitor"));

    private static ApiKey key(String id, String... scopes) {
        return new ApiKey(id, SECRET, Stream.of(scopes).map(Permission::parse).collect(Collectors.toSet()));
    }

    public static final String CLUSTER_SECRET = "a-secret-of-the-cluster-of-test-nodes";

    public final FakeMembers memberControl = new FakeMembers();
    public final String id;
    public final InMemoryGroups groups;
    public final FakeLeader leader = new FakeLeader();
    public final LeaderContact contact;
    public final FakeLog log = new FakeLog();
    /** Log of the keys only. */
    public final LocalLog keyLog = new LocalLog();

    public final KeyService keys;

    /** Log of the groups and sources, with real batches for what reads their values. */
    public final LocalLog stored;

    /** Their requests stay in this process. */
    public final ServedWebhooks webhooks = new ServedWebhooks();

    public final EventReader storedEvents;

    /** Takes a sample only when a test asks for it, by the clock of the groups. */
    public final Sampler sampler;

    /** Of the streams of Prisma Pulse's client. */
    public final Cursors cursors;

    /** Clock of stream tokens. */
    public final MovedClock clock = new MovedClock(Clock.systemUTC());

    /** Requests that came to a handler of this node. */
    public final AtomicInteger handled = new AtomicInteger();

    /** Of these, those without a response yet. */
    public final AtomicInteger pending = new AtomicInteger();

    /** Status of each response. */
    public final Queue<Integer> answered = new ConcurrentLinkedQueue<>();

    /** Result of accepting a gap; empty while no source is read here. */
    public volatile Optional<CompletableFuture<AcceptedGap>> gap = Optional.empty();

    /** Result of finishing an upgrade. */
    public volatile CompletableFuture<Integer> upgrade = CompletableFuture.completedFuture(2);

    /** Whether the node has all events of the cluster. */
    public volatile CompletableFuture<Boolean> caughtUp = CompletableFuture.completedFuture(true);

    /** Whether reads without a filter also come from {@link #stored}, instead of {@link #log}. */
    public volatile boolean readsStored;

    /** The published tables, as this node knows them. */
    public volatile Map<String, List<String>> columns =
            Map.of("audit.log", List.of("id", "line"), "public.items", List.of());

    /** Completes when {@link #columns} have been read again. */
    public volatile Supplier<CompletableFuture<Void>> catalogRead = () -> CompletableFuture.completedFuture(null);

    public final InMemoryCommits commits = new InMemoryCommits();
    public final GroupWaits waits;
    public final FakeDatabases databases = new FakeDatabases();

    /** Applied index of the keys' log that other nodes report. */
    public volatile Function<String, CompletableFuture<Long>> appliedBy =
            other -> CompletableFuture.completedFuture(-1L);

    public final HttpCounters counters;
    public final Map<String, URI> peers = new ConcurrentHashMap<>();
    public final PeerClient peerClient;
    private final SnapshotExports exports = new SnapshotExports(() -> new StoreSnapshot(new InMemoryStore(), "c1"));
    private final AuditTrail trail;
    private final Path trailDirectory;
    public final PeerHandlers peerHandlers = new PeerHandlers();
    public final Router router;
    /** Takes the place of the leader's side of forwarding when set. */
    public volatile Optional<PeerHandlers.Handler> forwardOverride = Optional.empty();

    private final EventLoops loops = new EventLoops(2);
    public final ReaderPool readers;
    private final HttpServer server;

    public static TestNode start() throws IOException {
        return new TestNode("n1", new InMemoryGroups(), HttpLimits.defaults(), Set.of());
    }

    public static TestNode start(String id, InMemoryGroups groups) throws IOException {
        return new TestNode(id, groups, HttpLimits.defaults(), Set.of());
    }

    public static TestNode start(HttpLimits limits) throws IOException {
        return new TestNode("n1", new InMemoryGroups(), limits, Set.of());
    }

    /** @param maxUnsentResponseBytes where the default is a part of the heap */
    public static TestNode start(String id, InMemoryGroups groups, long maxUnsentResponseBytes) throws IOException {
        HttpCounters counters = new HttpCounters(maxUnsentResponseBytes);
        return new TestNode(id, groups, HttpLimits.defaults(), Set.of(), counters, Optional.empty());
    }

    public TestNode(String id, InMemoryGroups groups, HttpLimits limits, Set<InetAddress> members) throws IOException {
        this(id, groups, limits, members, new HttpCounters(), Optional.empty());
    }

    public TestNode(
            String id,
            InMemoryGroups groups,
            HttpLimits limits,
            Set<InetAddress> members,
            HttpCounters counters,
            Optional<ServerTls> tls)
            throws IOException {
        this(id, groups, limits, members, counters, tls, TrustedProxies.NONE);
    }

    public TestNode(
            String id,
            InMemoryGroups groups,
            HttpLimits limits,
            Set<InetAddress> members,
            HttpCounters counters,
            Optional<ServerTls> tls,
            TrustedProxies proxies)
            throws IOException {
        this.counters = counters;
        this.readers = new ReaderPool(2, counters);
        this.contact = new LeaderContact(leader, Duration.ofSeconds(1), limits.leaderWait());
        this.id = id;
        this.groups = groups;
        stored = groups.log;
        storedEvents = new EventReader(stored, new BatchCache(1 << 20));
        PeerKeys peerKeys = new PeerKeys(CLUSTER_SECRET.getBytes(StandardCharsets.UTF_8));
        peerClient = new PeerClient(loops, peerKeys, id, tls.map(own -> new PeerTls()));
        GroupService service = groups.runsSinks ? webhooks.groups : groups.service;
        GroupCache groupCache = new GroupCache(service, readers);
        ReceiveResponses responses =
                new ReceiveResponses(service, groupCache, counters.responseMemory(), service.clock());
        BackfillService backfills = new BackfillService(
                stored,
                stored,
                stored,
                new SourceView() {
                    @Override
                    public Published published(String source) {
                        return new Published(true, columns, Map.of("audit.log", List.of("id")), Map.of());
                    }

                    @Override
                    public CompletableFuture<Void> refreshPublished(String source) {
                        return catalogRead.get();
                    }
                },
                SinkTypes::expressions);
        service.admitBy(backfills.filterCheck().admission());
        StreamTokens tokens = new StreamTokens(CLUSTER_SECRET.getBytes(StandardCharsets.UTF_8), clock);
        LeaderWarnings warnings = new LeaderWarnings(
                backfills.filterCheck(),
                commits,
                readers,
                new LeaderCall.Ports(leader, node -> Optional.ofNullable(peers.get(node)), peerClient));
        peerHandlers.add(LeaderWarnings.PATH, warnings::respond);
        sampler = new Sampler(stored, stored, service, List::of, groups.clock, () -> groups.clock.millis() * 1_000_000);
        Optional<MasterKey> masterKey = Optional.of(new MasterKey("a master key of the test cluster, long enough"));
        DefaultStream main = new DefaultStream(stored, Optional.of("main"));
        KeyRing ring = new KeyRing(keyLog, masterKey, System::nanoTime);
        CurrentReads current =
                new CurrentReads(new KeyCatchUp(ring, keyLog, leader, node -> appliedBy.apply(node)), contact);
        ApiRoutes.Ports ports = new ApiRoutes.Ports(
                service,
                new SettingCodec(log, masterKey),
                sampler,
                backfills,
                this::read,
                new EventSearch(stored),
                tokens,
                warnings,
                new FilterTrial(stored, new BatchCache(1 << 20))::run,
                log,
                () -> caughtUp,
                current,
                new StreamRetention(stored, stored, stored),
                commits,
                main);
        List<Route> routes = new ArrayList<>(ApiRoutes.of(ports, readers, responses));

        waits = new GroupWaits(
                stored,
                stored,
                commits,
                new BatchCache(1 << 20),
                counters.responseMemory().turn(),
                CopyRecords::awaited);
        routes.add(new WaitApi(waits, service.delivery().holds()).route());
        SourceService sources = databases.service(stored, masterKey);
        DocumentService documents = new DocumentService(
                stored, new CommandExecutor(stored, stored), name -> Optional.empty(), groups.clock);
        routes.addAll(new DocumentApi(documents, main, readers).routes());
        routes.addAll(new TimerApi(documents.timers(), main, readers).routes());
        routes.addAll(new TableApi(stored, sources.doctor(), readers, current).routes());
        routes.addAll(
                SourceRoutes.of(stored, new FixedCluster(), source -> gap, List::of, sources, backfills, readers));
        keys = new KeyService(keyLog, keyLog, keyLog, masterKey, Set.of("ADMIN"));
        trailDirectory = Files.createTempDirectory("penstock-audit");
        trail = new AuditTrail(id, trailDirectory, Clock.systemUTC());
        routes.addAll(ConsoleRoutes.of(readers));
        routes.add(AuditApi.route(trail, () -> peers, peerClient, peerHandlers));
        routes.addAll(MemberRoutes.of(memberControl, () -> upgrade));
        routes.addAll(HealthRoutes.of(new FixedHealth(leader), new FixedCluster(), contact));
        routes.add(HealthRoutes.metrics(() -> "penstock_up 1\n", false, readers));
        routes.addAll(
                BackupRoutes.of(exports, Optional::empty, () -> CompletableFuture.completedFuture(false), readers));
        routes.add(new StatsApi(sampler.history(), service, stored, readers, groups.clock).route());

        routes.addAll(new KeyApi(
                        keys,
                        KEYS,
                        new ClusterKeyUses(ring.uses(), () -> peers, peerClient, peerHandlers),
                        readers,
                        Optional.empty())
                .routes());
        SinkApi running = new SinkApi(webhooks.groups, backfills, webhooks.service, webhooks.sinks, readers, main);
        routes.addAll(new WebhookRoutes(running).routes());
        ServedSinks sinks = new ServedSinks(service, stored, masterKey, groups.sinkTypes);
        routes.addAll(new ResourceSections(
                        stored,
                        databases.service(stored, masterKey),
                        ports.retention(),
                        documents,
                        service,
                        backfills,
                        sinks.service,
                        keys,
                        masterKey,
                        main,
                        () -> 1)
                .routes(trail));
        routes.addAll(new SinkRoutes(
                        groups.runsSinks
                                ? running
                                : new SinkApi(service, backfills, sinks.service, sinks.stored, readers, main))
                .routes());
        routes.addAll(
                groups.runsSinks
                        ? webhooks.served.readingRoutes(service, webhooks.log, waits, counters, readers)
                        : sinks.readingRoutes(service, stored, waits, counters, readers));
        WrongNames wrongNames = new WrongNames(service.appliedState(), readers);
        routes.addAll(SqsRoutes.of(
                service,
                groupCache,
                readers,
                responses,
                groups.sending::send,
                new QueueRefusals(wrongNames, current.catchUp()),
                SqsDefaults.defaults(main)));
        routes.addAll(SequinRoutes.of(service, responses, stream -> Optional.of("db.internal")));
        cursors = new Cursors(
                service,
                backfills,
                new LeaderCall.Ports(stored, node -> Optional.empty(), peerClient),
                (source, schema, table) -> Optional.empty(),
                trail);
        routes.addAll(PulseRoutes.of(storedEvents::read, stored, contact, readers, cursors, counters, main));
        LeaderForward forward = new LeaderForward(
                id,
                leader,
                contact,
                node -> Optional.ofNullable(peers.get(node)),
                peerClient,
                new FollowerReads(stored, storedEvents, readers),
                counters,
                service.clock());
        router = new Router(
                OpenApiRoutes.addedTo(routes, readers).stream()
                        .map(wrongNames::around)
                        .map(current::around)
                        .map(new ViewFilter(new WebhookGuard(service.appliedState()))::around)
                        .map(this::observed)
                        .toList(),
                new ProblemForm(),
                new SqsForm(),
                new QueryProtocol(),
                new Authenticator(new KeyLookup(KEYS, ring), current.catchUp(), tokens, Clock.systemUTC()),
                forward,
                limits,
                counters,
                trail,
                new CorsRules(Set.of(ORIGIN)),
                (route, status, nanos) -> answered.add(status));
        peerHandlers.add(
                LeaderForward.PATH,
                call -> forwardOverride.orElse(forward::respond).call(call));
        server = HttpServer.start(
                loops,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                limits,
                counters,
                () -> members,
                proxies,
                router,
                new PeerServer(id, peerKeys, peerHandlers, counters.responseMemory()),
                tls);
    }

    private Route observed(Route route) {
        RouteHandler handler = exchange -> {
            handled.incrementAndGet();
            CompletableFuture<Response> response = route.handler().handle(exchange);
            pending.incrementAndGet();
            Ignored.outcome(response.whenComplete((done, failure) -> pending.decrementAndGet()));
            return response;
        };
        return route.handledBy(handler);
    }

    /** Filters evaluate real events. */
    private EventReader.Page read(String stream, long offset, EventSelector selector, int limit, long maxBytes) {
        return !readsStored && selector.asked().isEmpty() && selector.granted().isEmpty()
                ? log.read(stream, offset, selector, limit, maxBytes)
                : storedEvents.read(stream, offset, selector, limit, maxBytes);
    }

    public int port() {
        return server.port();
    }

    public URI uri() {
        return URI.create("http://127.0.0.1:" + port());
    }

    public RawClient connect() throws IOException {
        return new RawClient(port());
    }

    @Override
    public void close() {
        peerClient.close();
        server.close();
        waits.close();
        groups.close();
        loops.close();
        readers.close();
        exports.close();
        trail.close();
        webhooks.close();
        if (!Files.exists(trailDirectory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(trailDirectory)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
