package dev.penstock.broker.features.destinations;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.ReadWhenApplied;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.delivery.HeldEvent;
import dev.penstock.broker.engine.sinks.Attempt;
import dev.penstock.broker.engine.sinks.SinkCatalog;
import dev.penstock.broker.engine.sinks.SinkSpec;
import dev.penstock.broker.engine.sinks.archive.Archiving;
import dev.penstock.broker.engine.sinks.log.Writing;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.DestinationId;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.archive.Scratch;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.PlainTexts;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Presents the stored sinks to the runner, and keeps what the leader has seen of each. All methods are thread-safe. */
public final class StoredSinks implements SinkCatalog {

    private static final Logger LOG = LoggerFactory.getLogger(StoredSinks.class);

    /**
     * One revision of a sink, with its secrets opened.
     *
     * @param spec empty if there is a fault
     */
    private record Opened(StoredSink sink, Optional<SinkSpec> spec, String address, Failure fault) {}

    private final SinkService service;
    private final SinkPositions positions;
    private final SinkObserver sinkObserver;
    private final SinkObserver webhookObserver;
    private final Clock wallClock;
    private final Scratch scratch;
    private final ReadWhenApplied<List<StoredSink>> stored;
    private final Map<String, Opened> opened = new ConcurrentHashMap<>();
    private final Map<String, SinkActivity> activities = new ConcurrentHashMap<>();
    private final SinkPreparations preparations;
    private final Revivals revivals;
    private volatile Set<String> webhookNames = Set.of();

    /** Webhooks have metrics with names of their own, and so they have their own observer. */
    public StoredSinks(SinkService service, SinkObserver sinkObserver, SinkObserver webhookObserver, Scratch scratch) {
        SinkPorts ports = service.destinations().ports();
        this.service = service;
        this.scratch = scratch;
        this.positions = new SinkPositions(service);
        this.preparations = new SinkPreparations(service);
        this.revivals = new Revivals(service);
        this.sinkObserver = sinkObserver;
        this.webhookObserver = webhookObserver;
        this.wallClock = ports.wallClock();
        this.stored = new ReadWhenApplied<>(ports.state(), StoredSink::all);
    }

    @Override
    public List<SinkSpec> active(boolean leads) {
        List<StoredSink> sinks = leads ? stored.get() : List.of();
        Set<String> names = names(sinks, sink -> true);
        opened.keySet().retainAll(names);
        preparations.retain(names);
        sinks.forEach(preparations::sealUrl);
        revivals.look(sinks, wallClock.millis());
        activities.entrySet().removeIf(one -> !names.contains(one.getKey()) && !one.getValue().hangs);
        names(sinks, sink -> sink.group().paused())
                .forEach(name -> activity(name).forgetFailure());
        // A former leader keeps the counters of its webhooks.
        Map<Boolean, List<StoredSink>> byObserver =
                sinks.stream().collect(Collectors.partitioningBy(StoredSinks::isReportedAsWebhook));
        List<StoredSink> webhooks = byObserver.getOrDefault(true, List.of());
        List<StoredSink> others = byObserver.getOrDefault(false, List.of());
        webhookNames = leads ? names(webhooks, sink -> true) : webhookNames;
        webhookObserver.existing(
                webhookNames, names(webhooks, sink -> !sink.disabled().isEmpty()));
        sinkObserver.existing(
                names(others, sink -> true),
                names(others, sink -> !sink.disabled().isEmpty()));
        return sinks.stream()
                .filter(sink ->
                        preparations.prepare(sink.group()) && !sink.group().paused())
                .flatMap(sink -> opened(sink).spec.stream())
                .toList();
    }

    /** Webhooks have metrics and alerts of their own. */
    private static boolean isReportedAsWebhook(StoredSink sink) {
        return sink.kind().delivery() == GroupDelivery.WEBHOOK;
    }

    private static Set<String> names(List<StoredSink> sinks, Predicate<StoredSink> wanted) {
        return sinks.stream().filter(wanted).map(StoredSink::name).collect(Collectors.toSet());
    }

    private SinkActivity activity(String name) {
        return activities.computeIfAbsent(name, absent -> new SinkActivity());
    }

    /** Reads the store. */
    public List<StoredSink> all() {
        return stored.get();
    }

    /** Returns the latest attempts since this node has become the leader, newest first. */
    public List<Attempt> attempts(String sink) {
        return activity(sink).attempts();
    }

    /** Returns the status on the leader, and opens the settings of the sink if the runner has not. */
    public SinkStatus status(StoredSink sink) {
        return status(sink, opened(sink));
    }

    /** Returns what the runner of this node has seen, which is nothing unless it leads. */
    public SinkStatus seen(StoredSink sink) {
        return status(sink, opened.getOrDefault(sink.name(), new Opened(sink, Optional.empty(), "", Failure.NONE)));
    }

    private SinkStatus status(StoredSink sink, Opened now) {
        SinkActivity activity = activity(sink.name());
        long pausedUntil = activity.pausedUntilWallMillis;
        Optional<HeldEvent> held =
                service.holds().of(sink.name()).filter(event -> !sink.group().paused());
        return new SinkStatus(
                now.address,
                now.fault,
                held.map(HeldEvent::reason).orElseGet(() -> failure(sink, activity)),
                held,
                activity.hangs,
                pausedUntil > wallClock.millis() ? pausedUntil : 0);
    }

    /** A webhook without messages does not fail, whatever became of its last batch. */
    private Failure failure(StoredSink sink, SinkActivity activity) {
        if (sink.group().paused()
                || (sink.kind().can(Ability.LEASE) && sink.group().unsettledRows() == 0)) {
            return Failure.NONE;
        }
        if (sink.failingSinceWallMillis() != 0 && activity.attempts().isEmpty()) {
            return Failure.of("its requests fail");
        }
        return activity.failure(wallClock.millis())
                .map(outcome -> isReportedAsWebhook(sink)
                        ? Failure.of(withStatusOnly(outcome, activity.blamesEvents))
                        : outcome.failure().map(ErrorText::cut))
                .orElse(Failure.NONE);
    }

    /** Keys without the scope admin read the alerts about webhooks as they are. */
    private static String withStatusOnly(Outcome failure, boolean ofEvents) {
        int status = failure.response().map(Outcome.Response::status).orElse(0);
        if (ofEvents) {
            return "single events fail, although its endpoint is up ("
                    + (status == 0 ? "no response" : "status " + status) + ")";
        }
        return status == 0
                ? "its last request got no response"
                : "its endpoint did not accept the last request (status " + status + ")";
    }

    private Opened opened(StoredSink sink) {
        Opened known = opened.get(sink.name());
        if (known != null && known.sink.revision() == sink.revision()) {
            return known;
        }
        Opened now = open(sink);
        opened.merge(sink.name(), now, (one, other) -> one.sink.revision() > sink.revision() ? one : other);
        return now;
    }

    private Opened open(StoredSink sink) {
        SinkDestinations destinations = service.destinations();
        try {
            SinkDestinations.Opened settings = destinations.open(sink, SettingValues.NONE);
            Destination to = destinations.of(sink, sink.group().config(), settings);
            return new Opened(sink, Optional.of(spec(sink, settings.values(), to)), to.address(), Failure.NONE);
        } catch (RuntimeException e) {
            // The other sinks go on even if the type has a bug.
            Failure fault = faultOf(sink, e);
            LOG.error("Nothing is sent to sink {}: {}", sink.name(), fault.whole());
            return new Opened(sink, Optional.empty(), "", fault);
        }
    }

    /** The message of a bug could quote a secret. A refusal has no row, but may quote settings, which the scope view does not see. */
    private static Failure faultOf(StoredSink sink, RuntimeException e) {
        String fault = e instanceof Refused ? String.valueOf(e.getMessage()) : "its type fails with " + e.getClass();
        boolean quotesSettings =
                !isReportedAsWebhook(sink) && e instanceof Refused refused && refused.code() != ErrorCode.MASTER_KEY;
        return quotesSettings ? Failure.foreign(fault) : Failure.of(fault);
    }

    /** Returns why this node could not send to the sink as the leader, or an empty failure. It may block, and contacts no destination. */
    public Failure obstacle(StoredSink sink) {
        Destination to;
        try {
            to = service.destinations().of(sink);
        } catch (RuntimeException e) {
            return faultOf(sink, e);
        }
        try {
            to.credentials().run();
            return Failure.NONE;
        } catch (RuntimeException e) {
            return Failure.of("it has no credentials for AWS").quoting(": " + e.getMessage());
        }
    }

    /** A webhook needs no position, and its endpoint learns of a gap from the event itself. */
    private SinkSpec spec(StoredSink sink, SettingValues values, Destination to) {
        SinkSpec.Mode mode = mode(sink, to);
        return new SinkSpec(
                sink.name(),
                sink.revision(),
                values.only(setting -> setting.role() == Role.SERVER).all(),
                sink.group().config().ordering() == GroupConfig.Ordering.KEY,
                sink.failingSinceWallMillis(),
                to.limits(),
                mode instanceof SinkSpec.Leased ? to.sinks() : () -> positions.around(to, sink.group()),
                mode);
    }

    private SinkSpec.Mode mode(StoredSink sink, Destination to) {
        return switch (sink.kind()) {
            case WEBHOOK -> new SinkSpec.Leased();
            case SINK -> new SinkSpec.Batches(writing(sink));
            case ARCHIVE ->
                new SinkSpec.Files(
                        new Archiving(to.archive().orElseThrow(), writing(sink).place(), scratch));
            case GROUP, QUEUE, PULSE -> throw new IllegalStateException("the leader does not push to " + sink.name());
        };
    }

    private Writing writing(StoredSink sink) {
        SinkType type = service.destinations().type(sink.type());
        return new Writing(
                type.writesWholeTransactions(),
                type.keepsEveryEvent(sink.fields().settings()),
                type.copyTraits(sink.fields().settings()).isPresent(),
                type.readsLargeValues(),
                DestinationId.of(type, sink.fields().settings()).place());
    }

    @Override
    public void showFailure(String group, Failure reason) {
        activity(group).fail(Outcome.unavailable(reason));
    }

    @Override
    public void blameEvents(String group) {
        activity(group).blamesEvents = true;
    }

    @Override
    public void forgetFailure(String group) {
        activity(group).forgetFailure();
    }

    @Override
    public void onChange(Runnable listener) {
        service.onChange(listener);
    }

    @Override
    public CompletableFuture<?> disable(SinkSpec spec, Failure reason) {
        GroupChange pause = new GroupChange.Builder().paused(true).build().withSettings(positions.recordedWith(reason));
        return write(spec, sink -> {
                    String shown =
                            reason.code() == Failure.Code.ENDPOINT_GONE ? PlainTexts.ENDPOINT_GONE : reason.whole();
                    return SinkHealth.edit(sink, pause, Optional.of(shown), sink.failingSinceWallMillis());
                })
                .thenRun(() -> LOG.warn(
                        "Sink {} is disabled: {}; 'penstock sinks show' has the whole reason. Resume it once its test succeeds",
                        spec.group(),
                        reason));
    }

    @Override
    public CompletableFuture<?> recordFailingSince(SinkSpec spec, long wallMillis) {
        return write(spec, sink -> SinkHealth.edit(sink, SinkService.NO_CHANGE, Optional.empty(), wallMillis));
    }

    private CompletableFuture<?> write(SinkSpec spec, Function<StoredSink, GroupWriter.Edit> edit) {
        return service.write(spec.group(), sink -> {
            if (sink.revision() != spec.revision()) {
                throw new Refused(ErrorCode.GROUP_CHANGED, "sink '" + sink.name() + "' was changed meanwhile");
            }
            return edit.apply(sink);
        });
    }

    @Override
    public void showPause(String group, long untilWallMillis) {
        activity(group).pausedUntilWallMillis = untilWallMillis;
    }

    @Override
    public void showHanging(String group, boolean hangs) {
        SinkActivity activity = activity(group);
        if (hangs && !activity.hangs) {
            LOG.warn("A call of sink {} has outlasted its timeout, and does not react to an interrupt", group);
        }
        activity.hangs = hangs;
    }

    @Override
    public void sent(String group, Attempt attempt) {
        Opened known = opened.get(group);
        if (known != null) {
            activity(group).add(attempt);
            (isReportedAsWebhook(known.sink) ? webhookObserver : sinkObserver).sent(group, attempt);
        }
    }
}
