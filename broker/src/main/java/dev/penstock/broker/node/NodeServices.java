package dev.penstock.broker.node;

import dev.penstock.base.Build;
import dev.penstock.base.aws.AwsIdentity;
import dev.penstock.base.aws.RdsLogins;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.broker.engine.delivery.DeliveryPolicies;
import dev.penstock.broker.engine.delivery.ReceiptHandles;
import dev.penstock.broker.engine.events.EventReader;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.archives.FillPorts;
import dev.penstock.broker.features.archives.FillService;
import dev.penstock.broker.features.archives.answers.Answers;
import dev.penstock.broker.features.archives.answers.BackfillTask;
import dev.penstock.broker.features.defaults.LeftoverSearch;
import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.documents.DocumentService;
import dev.penstock.broker.features.groups.FailingMessages;
import dev.penstock.broker.features.groups.GroupLimits;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupStalls;
import dev.penstock.broker.features.groups.GroupWork;
import dev.penstock.broker.features.groups.PacedBackfills;
import dev.penstock.broker.features.groups.UnusedQueues;
import dev.penstock.broker.features.groups.stats.DeadLetterCounter;
import dev.penstock.broker.features.groups.stats.Sampler;
import dev.penstock.broker.features.groups.testing.TestService;
import dev.penstock.broker.features.groups.waits.GroupWaits;
import dev.penstock.broker.features.health.StateSurveyor;
import dev.penstock.broker.features.health.WorkSurveyor;
import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.features.members.MemberChanges;
import dev.penstock.broker.features.members.UpgradeTask;
import dev.penstock.broker.features.replay.ReplayService;
import dev.penstock.broker.features.sources.AcceptedCausesTask;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.ClusterSources;
import dev.penstock.broker.features.sources.IdentityKeeper;
import dev.penstock.broker.features.sources.PostgresDatabases;
import dev.penstock.broker.features.sources.ReplicatedCommits;
import dev.penstock.broker.features.sources.SourceReaders;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.features.sources.SourceWork;
import dev.penstock.broker.features.streams.FilterTrial;
import dev.penstock.broker.features.streams.StreamRetention;
import dev.penstock.broker.features.verification.Verifications;
import dev.penstock.broker.features.verification.Verifier;
import dev.penstock.broker.features.verification.compare.Comparison;
import dev.penstock.broker.features.verification.compare.LargeRowTurn;
import dev.penstock.broker.http.audit.AuditTrail;
import dev.penstock.broker.http.auth.KeyCatchUp;
import dev.penstock.broker.http.auth.KeyRing;
import dev.penstock.broker.node.cluster.NodeReport;
import dev.penstock.broker.node.cluster.OwnStatus;
import dev.penstock.broker.node.fitness.FitnessWatch;
import dev.penstock.broker.node.metrics.MeasuredMessageWriter;
import dev.penstock.broker.node.metrics.MeasuredSubmitter;
import dev.penstock.broker.node.metrics.NodeMetrics;
import dev.penstock.broker.protocols.sqs.send.LogArrivals;
import dev.penstock.broker.protocols.sqs.send.PostgresMessageWriter;
import dev.penstock.broker.protocols.sqs.send.RepeatedMessages;
import dev.penstock.broker.protocols.sqs.send.SendService;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.DiskGuard;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.sinks.types.SinkTypes;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/**
 * The services of a node, without HTTP. They are opened before Raft, whose log and state they reach through {@link #ports},
 * so that requests are refused with the reason while the node starts.
 */
final class NodeServices {

    /** Decoded batches kept for readers at the end of the log; part of the 512 MiB heap that a node is started with. */
    private static final long BATCH_CACHE_BYTES = 48L << 20;

    /** Grants are read and rendered beside each other; reads of one batch are served from the cache. */
    private static final int GRANT_READERS = 2;

    final RaftPorts ports;
    final NodeMetrics metrics;
    final EventReader events;
    final FilterTrial filters;
    final StreamRetention retention;
    final ClusterSources sources;
    final SourceReaders readers;
    final NodeBackups backups;
    final LeaderTasks tasks;
    final SourceService sourceAdministration;
    final BackfillService backfills;
    final DocumentService documents;
    final KeyRing keyRing;
    final KeyCatchUp keyCatchUp;
    final KeyService keys;
    final AuditTrail audit;
    final NodeReport report;
    final UpgradeTask upgrade;
    final MemberChanges members = new MemberChanges(
            task -> new DaemonThreads("penstock-member-change").newThread(task).start(),
            System::nanoTime,
            MemberChanges.WAIT_MILLIS);
    final GroupService groups;
    final ReplicatedCommits commits;
    final GroupWaits waits;
    final Optional<TestService> tests;
    final Sampler sampler;
    final NodeSinks sinks;
    final FillService fills;
    final ReplayService replays;
    final BackfillTask archiveBackfills;
    final Verifier verifier;

    final SendService sending;
    final FitnessWatch fitness = new FitnessWatch();
    private final NodeSamples samples;
    private final OwnStatus status;

    NodeServices(NodeConfig config, DataDirectory directory, DiskGuard disk, NodeNetwork network, OpenParts open)
            throws StartRefused {
        ports = new RaftPorts(
                NodeSettings.sources(config).stream().map(SourceConfig::name).collect(Collectors.toSet()));
        samples = new NodeSamples(ports, network.counters(), config.node().dataDir(), disk, Clock.systemUTC());
        metrics = open.add("metrics", openMetrics(config, samples));
        CommandSubmitter submitter = new MeasuredSubmitter(ports, metrics);
        BatchCache batches = new BatchCache(BATCH_CACHE_BYTES);
        events = new EventReader(ports, batches);
        filters = new FilterTrial(ports, batches);
        retention = new StreamRetention(ports, ports, ports);

        Optional<AwsIdentity> aws = NodeSettings.aws(config);
        RdsLogins logins = new RdsLogins(aws, Clock.systemUTC());
        sources = new ClusterSources(
                NodeSettings.sources(config, logins), ports, added -> NodeSettings.source(config, added, logins));
        groups = openGroups(config, submitter, batches, network, open);
        backups = new NodeBackups(config, ports, this::sourceStatus, aws, open);
        PacedBackfills paced = new PacedBackfills(
                ports,
                groups.activities(),
                batches,
                network.counters().responseMemory().turn(),
                System::nanoTime);
        readers = new SourceReaders(groups.delivery().sourceLog(), ports, sources, backups.guard(), paced::rowsAllowed);
        commits = new ReplicatedCommits(sources, readers);
        waits = open.add(
                "waits",
                new GroupWaits(
                        ports,
                        ports,
                        commits,
                        batches,
                        network.counters().responseMemory().turn(),
                        (view, group) -> CopyRecords.awaited(view, group)
                                .or(() -> Answers.awaited(view, group, System.currentTimeMillis()))));
        tests = NodeSettings.isThrowaway(config)
                ? Optional.of(open.add("tests", new TestService(groups, waits, new CommandExecutor(submitter, ports))))
                : Optional.empty();
        backfills = new BackfillService(submitter, ports, ports, readers, SinkTypes::expressions);
        groups.admitBy(backfills.filterCheck().admission());

        Optional<MasterKey> masterKey = NodeSettings.masterKey(config);
        keyRing = new KeyRing(ports, masterKey, System::nanoTime);
        keyCatchUp = new KeyCatchUp(keyRing, ports, ports, network.peers()::applied);
        keys = new KeyService(submitter, ports, ports, masterKey, NodeSettings.keyIds(config));

        tasks = new LeaderTasks(
                new DeadLetterCounter(submitter, ports, groups.activities()),
                ports,
                ports,
                readers,
                network.counters().responseMemory().turn());
        tasks.add(new AcceptedCausesTask(backfills.filterCheck().admission()));
        sampler = new Sampler(ports, ports, groups, readers::status, Clock.systemUTC(), System::nanoTime);
        metrics.countWith(groups.activities()::counts, sampler::tables);
        metrics.countWith(groups.delivery().policyCounts());
        metrics.watchBackups(backups::status);
        var endpoints = open.add("endpoint connections", NodeSinks.openClient(config, network));
        sinks = NodeSinks.open(config, ports, groups, endpoints, sources, aws, metrics, network);
        fills = new FillService(new FillPorts(
                submitter,
                ports,
                sinks.service().destinations(),
                network.counters().responseMemory().turn(),
                ScratchDirectory.of(config)));
        replays = new ReplayService(
                submitter, ports, network.counters().responseMemory().turn(), fills);
        archiveBackfills = new BackfillTask(fills);
        metrics.watchCopies(sinks.service().copies()::all);
        verifier = new Verifier(
                new Verifications(
                        groups,
                        new Comparison.Ports(
                                sinks.service(),
                                sinks.stored(),
                                readers,
                                waits,
                                network.counters().responseMemory().turn(),
                                new LargeRowTurn(),
                                directory.root())),
                ports);
        status = open.add("status", openStatus(config, disk, network));
        report = open.add("alerts", new NodeReport(config, ports, network.peers(), status));
        upgrade = new UpgradeTask(
                submitter,
                ports,
                ports,
                report::members,
                report::statusOfAll,
                config.cluster().finalizeUpgradeMillis());

        sending = openSending(batches, open);
        audit = open.add(
                "audit trail",
                new AuditTrail(config.node().id(), directory.root().resolve("audit"), Clock.systemUTC()));
        sourceAdministration = open.add(
                "source administration",
                new SourceService(
                        sources,
                        new CommandExecutor(submitter, ports),
                        masterKey,
                        new PostgresDatabases(),
                        tasks::followed));
        backfills.check().askThrough(sourceAdministration.doctor());
        open.add("identity keeper", new IdentityKeeper(readers, sourceAdministration.oldValues()));
        documents = open.add(
                "definitions of documents",
                new DocumentService(
                        ports,
                        new CommandExecutor(submitter, ports),
                        sourceAdministration::configOf,
                        Clock.systemUTC()));
        metrics.watchDocuments(() -> ports.leadership().leads() ? documents.ofBothKinds() : List.of());
        samples.attach(groups, readers, backfills, upgrade);
        samples.attach(report.health());
        metrics.watchWorkers(() -> ports.leadership().leads() ? report.lags() : List.of());
        report.start();
    }

    private List<SourceStatus> sourceStatus() {
        return readers.status();
    }

    private OwnStatus openStatus(NodeConfig config, DiskGuard disk, NodeNetwork network) {
        LargeEventTurn turn = network.counters().responseMemory().turn();
        StateSurveyor.LeaderKnowledge leader = new StateSurveyor.LeaderKnowledge(
                backfills::missing,
                backfills.filterCheck().migrations()::withheld,
                groups.filterFailures(),
                backfills.filterCheck()::lacksFullIdentity,
                sinks.stored()::seen,
                backfills::wait,
                backfills.filterCheck()::publication,
                new GroupStalls(groups, turn, OwnStatus::nowMillis)::of,
                new FailingMessages(turn, System::currentTimeMillis, OwnStatus::nowMillis)::of,
                new UnusedQueues(groups.activities(), ports, turn, OwnStatus::nowMillis)::of,
                groups.activities()::of,
                sources::has,
                new WorkSurveyor(
                        new SourceWork(
                                () -> sources.toRead().stream()
                                        .map(SourceConfig::name)
                                        .collect(Collectors.toSet()),
                                readers::status),
                        new GroupWork(groups, turn, ports::logTimeMillis),
                        backfills::wait,
                        verifier::steps),
                new LeftoverSearch(ports, sources, backfills.filterCheck().admission(), sinks.service())::in);

        StateSurveyor surveyor = new StateSurveyor(ports, leader, Clock.systemUTC(), OwnStatus::nowMillis);
        return new OwnStatus(
                config,
                new OwnStatus.Parts(
                        ports,
                        network.members(),
                        sources,
                        readers,
                        fitness::obstacles,
                        disk,
                        network.counters(),
                        keyRing::problem,
                        surveyor,
                        backups::status));
    }

    private static NodeMetrics openMetrics(NodeConfig config, NodeSamples samples) {
        return new NodeMetrics(config.cluster().id(), config.node().id(), Build.current(), samples.samples());
    }

    private GroupService openGroups(
            NodeConfig config, CommandSubmitter submitter, BatchCache batches, NodeNetwork network, OpenParts open) {
        ExecutorService grantReaders =
                Executors.newFixedThreadPool(GRANT_READERS, new DaemonThreads("penstock-grant-reader"));
        open.add("grant readers", grantReaders::shutdownNow);
        return open.add(
                "groups",
                new GroupService(
                        submitter,
                        ports,
                        ports,
                        batches,
                        new ReceiptHandles(config.cluster().secret().reveal()),
                        grantReaders,
                        network.counters().responseMemory(),
                        Clock.systemUTC(),
                        new GroupLimits(
                                config.limits().inFlightPerGroup(),
                                config.limits().groups(),
                                config.limits().webhooks(),
                                new DeliveryPolicies(config.delivery().grantsWithAppends()))));
    }

    private SendService openSending(BatchCache batches, OpenParts open) {
        ExecutorService watch = Executors.newSingleThreadExecutor(new DaemonThreads("penstock-arrivals"));
        open.add("arrivals", watch::shutdownNow);
        return new SendService(
                new MeasuredMessageWriter(new PostgresMessageWriter(readers::emitter), metrics),
                ports,
                ports,
                new LogArrivals(ports, batches, watch),
                new RepeatedMessages(ports, batches, watch));
    }

    /** One decision ends both waits of a cluster that was founded in the place of another: for its backups, and for its slots. */
    CompletableFuture<Boolean> startOver() {
        return backups.isObstructed()
                ? sourceAdministration.takeSlotsOfNewSources().thenCompose(taken -> backups.startOver())
                : CompletableFuture.completedFuture(false);
    }

    int formedAtLevel() {
        return status.formedAtLevel();
    }

    /** Raft runs: requests are served from now on. */
    void attach(RaftNode raft, int formedAtLevel) {
        raft.features().explainBy(upgrade::remedy);
        status.attach(raft, formedAtLevel);
        samples.attach(raft);
    }
}
