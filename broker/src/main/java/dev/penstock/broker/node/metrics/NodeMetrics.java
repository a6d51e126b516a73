package dev.penstock.broker.node.metrics;

import dev.penstock.base.Build;
import dev.penstock.base.alerts.Alert;
import dev.penstock.base.status.BackupStatus;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.engine.delivery.Activities;
import dev.penstock.broker.engine.delivery.PolicyCounts;
import dev.penstock.broker.features.destinations.SinkObserver;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.groups.stats.TableEvents;
import dev.penstock.storage.model.Feature;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Metrics of one node. {@link #committed}, {@link #undecided}, {@link #sent} and {@link #answered} are fast and never
 * block; any thread calls them. {@link #scrape} blocks on the store.
 */
public final class NodeMetrics implements AutoCloseable {

    /** Groups with metrics of their own. More would be too many series for Prometheus. */
    static final int MAX_GROUPS = 200;

    /** More than there are routes. Limits memory in case of a bug. */
    private static final int MAX_ROUTES = 200;

    private static final String OTHER_ROUTE = "other";

    private static final Logger LOG = LoggerFactory.getLogger(NodeMetrics.class);

    /** From a commit on a fast disk to one on a very slow disk. */
    private static final Duration[] COMMIT_BUCKETS = millis(1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000);

    /** From a read in memory to a long poll. */
    private static final Duration[] HTTP_BUCKETS = millis(1, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 20_000);

    /** Classes of all possible responses. Each one needs a series for every bucket and route. */
    private static final List<String> STATUS_CLASSES = List.of("2xx", "4xx", "5xx");

    private static final Samples.Raft NO_RAFT = new Samples.Raft(false, false, 0, 0, 0, 1, List.of(), 0);
    private static final Samples.Http NO_HTTP = new Samples.Http(Map.of(), Map.of(), 0, 0, 0, 0, 0, 0, 0, 0);

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final SinkMeters webhooks = SinkMeters.ofWebhooks(registry);
    private final SinkMeters sinks = SinkMeters.ofSinks(registry);
    private final Samples samples;
    private final JvmGcMetrics garbageCollection = new JvmGcMetrics();
    private final Map<Metric, MultiGauge> labelled = new EnumMap<>(Metric.class);
    private volatile Supplier<List<CopyStatus>> copies = List::of;
    private final Map<Lane, Timer> commits = new EnumMap<>(Lane.class);
    private final Map<String, Timer[]> requests = new ConcurrentHashMap<>();
    private final Map<String, SendMeters> sends = new ConcurrentHashMap<>();
    private final Set<String> refusalLimits = ConcurrentHashMap.newKeySet();
    private final Set<String> denialReasons = ConcurrentHashMap.newKeySet();

    private volatile Samples.Raft raft = NO_RAFT;
    private volatile Samples.Http http = NO_HTTP;
    private volatile PolicyCounts policies = new PolicyCounts();
    private volatile Supplier<Activities.Counts> messages = () -> Activities.Counts.NONE;
    private volatile Supplier<Map<TableEvents.Table, Long>> tables = Map::of;
    private volatile Supplier<Optional<BackupStatus>> backups = Optional::empty;
    private volatile Supplier<List<DocumentStatus>> documents = List::of;
    private volatile Supplier<List<Worker.Lag>> workers = List::of;
    private volatile int groups;
    private volatile long freeDiskBytes;

    /** Queues of the proposer. */
    public enum Lane {
        LEASE,
        APPEND;

        String word() {
            return this == LEASE ? "lease" : "append";
        }
    }

    public NodeMetrics(String cluster, String node, Build build, Samples samples) {
        this.samples = samples;
        Gauge.builder(Metric.NODE.meterName(), () -> 1)
                .description(Metric.NODE.doc())
                .tags("cluster", cluster, "node", node)
                .tags("version", build.version(), "commit", build.commit())
                .tag("feature_level", Integer.toString(Feature.LATEST_LEVEL))
                .register(registry);
        registerRaft();
        registerHttp();
        gauge(Metric.GROUPS, metrics -> metrics.groups);
        gauge(Metric.GROUPS_NOT_SHOWN, metrics -> Math.max(0, metrics.groups - MAX_GROUPS));
        gauge(Metric.DISK_FREE, metrics -> metrics.freeDiskBytes);
        gauge(Metric.DISK_FULL, metrics -> metrics.samples.diskFull().getAsBoolean() ? 1 : 0);
        registerProcess();
    }

    private void registerRaft() {
        gauge(Metric.RAFT_LEADER, metrics -> metrics.raft.leads() ? 1 : 0);
        gauge(Metric.RAFT_LEADER_KNOWN, metrics -> metrics.raft.leaderKnown() ? 1 : 0);
        gauge(Metric.RAFT_TERM, metrics -> metrics.raft.term());
        gauge(Metric.RAFT_APPLIED_INDEX, metrics -> metrics.raft.appliedIndex());
        gauge(Metric.RAFT_COMMIT_INDEX, metrics -> metrics.raft.commitIndex());
        gauge(Metric.RAFT_TLS_EXPIRY, metrics -> metrics.raft.tlsExpirySeconds());
        gauge(Metric.FEATURE_LEVEL, metrics -> metrics.raft.featureLevel());
        gauge(Metric.FEATURE_LEVEL_KNOWN, metrics -> Feature.LATEST_LEVEL);
        for (Lane lane : Lane.values()) {
            commits.put(lane, timer(Metric.RAFT_COMMIT, COMMIT_BUCKETS, "lane", lane.word()));
        }
    }

    private void registerHttp() {
        gauge(Metric.HTTP_CONNECTIONS, metrics -> metrics.http.connections());
        gauge(Metric.HTTP_BUFFERED, metrics -> metrics.http.bufferedBodyBytes());
        gauge(Metric.HTTP_UNSENT, metrics -> metrics.http.unsentResponseBytes());
        counter(Metric.HTTP_FORWARDED, Tags.empty(), metrics -> metrics.http.forwarded());
        counter(Metric.HTTP_CLIENTS_GONE, Tags.empty(), metrics -> metrics.http.clientsGone());
        gauge(Metric.HTTP_TLS_EXPIRY, metrics -> metrics.http.tlsExpirySeconds());
        counter(Metric.HTTP_TLS_RELOADS, Tags.empty(), metrics -> metrics.http.tlsReloadFailures());
        counter(Metric.HTTP_GIVEN_BACK, Tags.empty(), metrics -> metrics.http.answersGivenBack());
        counter(
                Metric.GRANTED_WITH_APPEND,
                Tags.empty(),
                metrics -> metrics.policies.grantedWithAppend().sum());
    }

    private void registerProcess() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        garbageCollection.bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
    }

    private void gauge(Metric metric, ToDoubleFunction<NodeMetrics> value) {
        Gauge.builder(metric.meterName(), this, value).description(metric.doc()).register(registry);
    }

    private void counter(Metric metric, Tags tags, ToDoubleFunction<NodeMetrics> value) {
        FunctionCounter.builder(metric.meterName(), this, value)
                .description(metric.doc())
                .tags(tags)
                .register(registry);
    }

    private Timer timer(Metric metric, Duration[] buckets, String... tags) {
        return Timer.builder(metric.meterName())
                .description(metric.doc())
                .serviceLevelObjectives(buckets)
                .tags(tags)
                .register(registry);
    }

    /** Records that an entry was applied on the leader, this time after its submission. */
    public void committed(Lane lane, long nanos) {
        Timer timer = commits.get(lane);
        if (timer != null) {
            timer.record(nanos, TimeUnit.NANOSECONDS);
        }
    }

    /**
     * Records that an entry was not confirmed.
     *
     * @param reason one of a few words, for the label
     */
    public void undecided(Lane lane, String reason) {
        // Rare, so that the look-up of the counter does not matter.
        Counter.builder(Metric.RAFT_UNDECIDED.meterName())
                .description(Metric.RAFT_UNDECIDED.doc())
                .tags("lane", lane.word(), "reason", reason)
                .register(registry)
                .increment();
    }

    /** @param outcome one of a few words, for the label */
    public void sent(String outcome, int messages, long nanos) {
        SendMeters meters = sends.computeIfAbsent(outcome, this::sendMeters);
        meters.requests().record(nanos, TimeUnit.NANOSECONDS);
        meters.messages().increment(messages);
    }

    private record SendMeters(Timer requests, Counter messages) {}

    private SendMeters sendMeters(String outcome) {
        return new SendMeters(
                timer(Metric.SENDS, COMMIT_BUCKETS, "outcome", outcome),
                Counter.builder(Metric.SENT_MESSAGES.meterName())
                        .description(Metric.SENT_MESSAGES.doc())
                        .tags("outcome", outcome)
                        .register(registry));
    }

    /** @param route name of the route */
    public void answered(String route, int status, long nanos) {
        Timer[] ofRoute = requests.get(route);
        if (ofRoute == null) {
            String bounded = requests.size() < MAX_ROUTES ? route : OTHER_ROUTE;
            ofRoute = requests.computeIfAbsent(bounded, this::timersOf);
        }
        int statusClass = status / 100;
        ofRoute[statusClass == 2 ? 0 : statusClass == 4 ? 1 : 2].record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer[] timersOf(String route) {
        Timer[] timers = new Timer[STATUS_CLASSES.size()];
        for (int i = 0; i < timers.length; i++) {
            timers[i] = timer(Metric.HTTP_REQUESTS, HTTP_BUCKETS, "route", route, "status", STATUS_CLASSES.get(i));
        }
        return timers;
    }

    /** Names the counters of groups and tables, which exist only after the metrics. */
    public void countWith(Supplier<Activities.Counts> ofMessages, Supplier<Map<TableEvents.Table, Long>> ofTables) {
        messages = ofMessages;
        tables = ofTables;
    }

    public void countWith(PolicyCounts ofDelivery) {
        policies = ofDelivery;
    }

    public void watchCopies(Supplier<List<CopyStatus>> status) {
        copies = status;
    }

    public void watchBackups(Supplier<Optional<BackupStatus>> status) {
        backups = status;
    }

    public void watchDocuments(Supplier<List<DocumentStatus>> status) {
        documents = status;
    }

    public void watchWorkers(Supplier<List<Worker.Lag>> lags) {
        workers = lags;
    }

    public SinkObserver webhooks() {
        return webhooks;
    }

    public SinkObserver sinks() {
        return sinks;
    }

    /** All metrics in Prometheus' text format. */
    public synchronized String scrape() {
        raft = sample(samples.raft(), raft);
        rows(Metric.MEMBER_BEHIND, "member", raft.behind(), member -> member, member -> 1);
        sampleAlerts(sample(samples.alerts(), List.of()));
        sampleHttp();
        sampleBackups(sample(backups, Optional.empty()));
        freeDiskBytes = sample(samples.freeDiskBytes()::getAsLong, freeDiskBytes);
        sampleSources(sample(samples.sources(), List.of()));
        sampleDocuments(sample(documents, List.of()));
        sampleWorkers(workers.get());
        sampleCopies();
        sampleStreams(sample(samples.streams(), List.of()));
        List<String> shown = sampleGroups(sample(samples.groups(), List.of()));
        return registry.scrape() + CountedMetrics.text(shown, messages.get(), sample(tables, Map.of()));
    }

    /** Samples one part. If it fails, as it may while a node starts or stops, the others are still reported. */
    private static <T> T sample(Supplier<T> supplier, T otherwise) {
        try {
            return supplier.get();
        } catch (RuntimeException e) {
            LOG.warn("A part of the metrics could not be read: {}", e.toString());
            return otherwise;
        }
    }

    private void sampleAlerts(List<Alert> alerts) {
        rows(
                Metric.ALERT,
                alerts.stream()
                        .map(alert -> Tags.of(
                                "code",
                                alert.code(),
                                "severity",
                                alert.severity().word(),
                                "subject",
                                alert.subject().name()))
                        // A group may have the name of the cluster.
                        .distinct()
                        .<MultiGauge.Row<?>>map(tags -> MultiGauge.Row.of(tags, 1))
                        .toList());
    }

    private void sampleHttp() {
        http = sample(samples.http(), http);
        for (String limit : http.refusals().keySet()) {
            // Registering one again would change nothing, but be warned of in the log.
            if (refusalLimits.add(limit)) {
                counter(
                        Metric.HTTP_REFUSALS,
                        Tags.of("limit", limit),
                        metrics -> metrics.http.refusals().getOrDefault(limit, 0L));
            }
        }
        for (String reason : http.denials().keySet()) {
            if (denialReasons.add(reason)) {
                counter(
                        Metric.HTTP_DENIED,
                        Tags.of("reason", reason),
                        metrics -> metrics.http.denials().getOrDefault(reason, 0L));
            }
        }
    }

    private void sampleSources(List<Samples.Source> sources) {
        rows(Metric.SOURCE_UP, "source", sources, Samples.Source::name, source -> source.streaming() ? 1 : 0);
        rows(Metric.SOURCE_STOPPED, "source", sources, Samples.Source::name, source -> source.stopped() ? 1 : 0);
        rows(Metric.SOURCE_LAG_BYTES, "source", sources, Samples.Source::name, Samples.Source::lagBytes);
        rows(Metric.SOURCE_TABLES, "source", sources, Samples.Source::name, Samples.Source::tables);
        rows(Metric.SOURCE_UNCOVERED, "source", sources, Samples.Source::name, Samples.Source::uncoveredTables);
        rows(Metric.SOURCE_AS_TEXT, "source", sources, Samples.Source::name, Samples.Source::valuesAsText);
        rows(Metric.SOURCE_LARGEST_EVENT, "source", sources, Samples.Source::name, Samples.Source::largestEventBytes);
        rows(Metric.SOURCE_YIELDED, "source", sources, Samples.Source::name, Samples.Source::yieldedSeconds);
        rows(Metric.SOURCE_BACKFILLS, "source", sources, Samples.Source::name, Samples.Source::runningBackfills);
        rows(Metric.SOURCE_BACKFILL_ROWS, "source", sources, Samples.Source::name, Samples.Source::backfillRows);
        rows(Metric.SOURCE_BACKFILL_LEFT, "source", sources, Samples.Source::name, Samples.Source::backfillRowsLeft);

        List<Samples.Source> known = sources.stream()
                .filter(source -> source.retainedWalBytes() >= 0)
                .toList();
        rows(Metric.SOURCE_RETAINED_WAL, "source", known, Samples.Source::name, Samples.Source::retainedWalBytes);
        List<Samples.Source> seen =
                sources.stream().filter(source -> source.seenSeconds() >= 0).toList();
        rows(Metric.SOURCE_SEEN_AGE, "source", seen, Samples.Source::name, Samples.Source::seenSeconds);
        rows(Metric.SOURCE_STALLED, "source", sources, Samples.Source::name, source -> source.stalled() ? 1 : 0);
    }

    private void sampleWorkers(List<Worker.Lag> lags) {
        List<Worker.Lag> sources = lags.stream()
                .filter(lag -> lag.worker().kind() == Worker.Kind.SOURCE)
                .toList();
        rows(Metric.SOURCE_LAG_SECONDS, "source", sources, lag -> lag.worker().name(), Worker.Lag::seconds);
        List<MultiGauge.Row<?>> all = new ArrayList<>();
        for (Worker.Lag lag : lags) {
            Worker worker = lag.worker();
            all.add(MultiGauge.Row.of(Tags.of("kind", worker.kind().word(), "name", worker.label()), lag.seconds()));
        }
        rows(Metric.WORKER_LAG, all);
    }

    private void sampleBackups(Optional<BackupStatus> status) {
        rows(
                Metric.BACKUP_TIME,
                status.filter(known -> known.newest().isPresent()).stream()
                        .<MultiGauge.Row<?>>map(known -> MultiGauge.Row.of(Tags.empty(), known.sinceMillis() / 1_000.0))
                        .toList());
        List<BackupStatus.Source> held =
                status.filter(BackupStatus::noGap).map(BackupStatus::sources).orElse(List.of());
        rows(Metric.BACKUP_HELD_WAL, "source", held, BackupStatus.Source::name, BackupStatus.Source::heldBytes);
    }

    private void sampleCopies() {
        List<MultiGauge.Row<?>> counts = new ArrayList<>();
        for (CopyStatus copy : sample(copies, List.<CopyStatus>of())) {
            List<CopyStatus.Shown> states =
                    copy.tables().stream().map(CopyStatus.Table::shown).toList();
            for (CopyStatus.Shown state : CopyStatus.Shown.values()) {
                counts.add(MultiGauge.Row.of(
                        Tags.of(
                                "sink",
                                copy.plan().sink().name(),
                                "state",
                                state.name().toLowerCase(Locale.ROOT)),
                        Collections.frequency(states, state)));
            }
        }
        rows(Metric.SINK_TABLES, counts);
    }

    private void sampleDocuments(List<DocumentStatus> ofBothKinds) {
        List<DocumentStatus> timers =
                ofBothKinds.stream().filter(DocumentStatus::isTimer).toList();
        List<DocumentStatus> all =
                ofBothKinds.stream().filter(one -> !one.isTimer()).toList();
        rows(Metric.TIMER_LAG, "timer", timers, DocumentStatus::name, one -> one.lagMillis() / 1e3);
        rows(
                Metric.TIMER_HELD,
                "timer",
                timers,
                DocumentStatus::name,
                one -> one.held().count());
        rows(Metric.DOCUMENTS_LAG, "documents", all, DocumentStatus::name, one -> one.lagMillis() / 1e3);
        rows(Metric.DOCUMENTS_LEFT, "documents", all, DocumentStatus::name, DocumentStatus::left);
    }

    private void sampleStreams(List<Samples.Stream> streams) {
        rows(Metric.STREAM_EVENTS, "stream", streams, Samples.Stream::name, Samples.Stream::events);
        rows(Metric.STREAM_BYTES, "stream", streams, Samples.Stream::name, Samples.Stream::bytes);
        rows(Metric.STREAM_EARLIEST, "stream", streams, Samples.Stream::name, Samples.Stream::earliest);
        rows(Metric.STREAM_END, "stream", streams, Samples.Stream::name, Samples.Stream::endOffset);
    }

    /** Returns the names of the groups that have metrics of their own. */
    private List<String> sampleGroups(List<Samples.Group> all) {
        groups = all.size();
        List<Samples.Group> shown = all.stream()
                .sorted(Comparator.comparing((Samples.Group group) -> group.missing() > 0)
                        .thenComparingLong(Samples.Group::backlog)
                        .reversed()
                        .thenComparing(Samples.Group::name))
                .limit(MAX_GROUPS)
                .toList();
        rows(Metric.GROUP_BACKLOG, "group", shown, Samples.Group::name, Samples.Group::backlog);
        rows(
                Metric.GROUP_BACKLOG_UNKNOWN,
                "group",
                shown,
                Samples.Group::name,
                group -> group.isBacklogKnown() ? 0 : 1);
        rows(Metric.GROUP_IN_FLIGHT, "group", shown, Samples.Group::name, Samples.Group::inFlight);
        rows(Metric.GROUP_DELAYED, "group", shown, Samples.Group::name, Samples.Group::delayed);
        rows(Metric.GROUP_READY, "group", shown, Samples.Group::name, Samples.Group::ready);
        rows(Metric.GROUP_LOST, "group", shown, Samples.Group::name, Samples.Group::lostAtMost);
        rows(Metric.GROUP_FILTER_FAILURES, "group", shown, Samples.Group::name, Samples.Group::filterFailures);
        rows(Metric.GROUP_MISSING, "group", shown, Samples.Group::name, Samples.Group::missing);
        rows(Metric.GROUP_DYING, "group", shown, Samples.Group::name, Samples.Group::exhausted);
        rows(Metric.GROUP_DEAD_LETTERS, "group", shown, Samples.Group::name, Samples.Group::deadLetters);
        rows(Metric.GROUP_FINISHED, "group", shown, Samples.Group::name, group -> group.finished() ? 1 : 0);
        rows(Metric.GROUP_OLDEST, "group", shown, Samples.Group::name, Samples.Group::oldestUnsettledSeconds);
        return shown.stream().map(Samples.Group::name).toList();
    }

    /** Replaces all rows of a labelled gauge, so that old ones disappear. */
    private <T> void rows(
            Metric metric, String label, List<T> items, Function<T, String> name, ToDoubleFunction<T> value) {
        rows(
                metric,
                items.stream()
                        .<MultiGauge.Row<?>>map(
                                item -> MultiGauge.Row.of(Tags.of(label, name.apply(item)), value.applyAsDouble(item)))
                        .toList());
    }

    private void rows(Metric metric, List<MultiGauge.Row<?>> rows) {
        labelled.computeIfAbsent(
                        metric,
                        of -> MultiGauge.builder(of.meterName())
                                .description(of.doc())
                                .register(registry))
                .register(rows, true);
    }

    static Duration[] millis(long... numbers) {
        Duration[] durations = new Duration[numbers.length];
        for (int i = 0; i < numbers.length; i++) {
            durations[i] = Duration.ofMillis(numbers[i]);
        }
        return durations;
    }

    @Override
    public void close() {
        garbageCollection.close();
        registry.close();
    }
}
