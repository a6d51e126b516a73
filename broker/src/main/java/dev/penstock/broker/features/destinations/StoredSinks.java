package dev.penstock.broker.features.destinations;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.ReadWhenApplied;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.engine.settings.SettingValues;
import dev.penstock.broker.engine.settings.SinkFields;
import dev.penstock.broker.engine.sinks.SinkCatalog;
import dev.penstock.broker.engine.sinks.SinkSpec;
import dev.penstock.broker.features.destinations.types.Destination;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.sinks.Restore;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.ForeignText;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TaggedFields;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Presents the stored sinks to the runner, and keeps what the leader has seen of each. The revision of a sink is the plan
 * version of its group. All methods are thread-safe.
 */
public final class StoredSinks implements SinkCatalog {

    private static final Logger LOG = LoggerFactory.getLogger(StoredSinks.class);

    private static final Outcome RESTORED = Outcome.misconfigured("the cluster was restored from a backup, and the"
            + " indexes ignore events with lower offsets than they have; if the source has a gap, or a backfill ran"
            + " after the backup, delete the indexes before you resume the sink, and then backfill them");

    /**
     * One revision of a sink, with its secrets opened.
     *
     * @param spec empty if there is a fault
     */
    private record Opened(GroupState group, Optional<SinkSpec> spec, String address, String fault) {}

    private final SinkService service;
    private final AppliedState state;
    private final SinkObserver observer;
    private final Clock wallClock;
    private final ReadWhenApplied<List<GroupState>> stored;
    private final Map<String, Opened> opened = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final Map<String, Long> pauses = new ConcurrentHashMap<>();
    private final Set<Integer> marking = ConcurrentHashMap.newKeySet();
    private final Set<String> hanging = ConcurrentHashMap.newKeySet();

    public StoredSinks(SinkService service, AppliedState state, SinkObserver observer, Clock wallClock) {
        this.service = service;
        this.state = state;
        this.observer = observer;
        this.wallClock = wallClock;
        this.stored = new ReadWhenApplied<>(state, MachineView::sinks);
    }

    @Override
    public List<SinkSpec> active(boolean leads) {
        List<GroupState> sinks = leads ? stored.get() : List.of();
        Set<String> names = names(sinks, sink -> true);
        opened.keySet().retainAll(names);
        failures.keySet().retainAll(names(sinks, sink -> !sink.paused()));
        observer.existing(
                names,
                names(
                        sinks,
                        sink -> sink.paused()
                                && !SinkFields.of(sink.config()).disabled().isEmpty()));
        return sinks.stream()
                .filter(sink -> isMarked(sink) && !sink.paused())
                .flatMap(sink -> opened(sink).spec.stream())
                .toList();
    }

    /** After an upgrade or a change of its settings, a sink waits until its group gets the events that its type needs. */
    private boolean isMarked(GroupState sink) {
        Optional<TaggedFields> mark = service.migrationMark(sink.config());
        if (mark.isPresent() && marking.add(sink.id())) {
            CompletableFuture<?> unused = service.write(sink.name(), sink.id(), group -> changing(mark.get()))
                    .whenComplete((index, failure) -> marking.remove(sink.id()));
        }
        return mark.isEmpty();
    }

    private static Set<String> names(List<GroupState> sinks, Predicate<GroupState> wanted) {
        return sinks.stream().filter(wanted).map(GroupState::name).collect(Collectors.toSet());
    }

    /** Returns the groups of all sinks. Reads the store. */
    public List<GroupState> all() {
        return stored.get();
    }

    /** Returns the status on the leader, and opens the settings of the sink if the runner has not. */
    public SinkStatus status(GroupState sink) {
        return status(sink, opened(sink));
    }

    /** Returns what the runner of this node has seen, which is nothing unless it leads. */
    public SinkStatus seen(GroupState sink) {
        return status(sink, opened.getOrDefault(sink.name(), new Opened(sink, Optional.empty(), "", "")));
    }

    private SinkStatus status(GroupState sink, Opened now) {
        long pausedUntil = pauses.getOrDefault(sink.name(), 0L);
        // A sink without messages does not fail, whatever became of its last batch.
        boolean waits = !sink.paused() && sink.unsettledRows() > 0;
        return new SinkStatus(
                now.address,
                now.fault,
                waits ? failures.getOrDefault(sink.name(), "") : "",
                hanging.contains(sink.name()),
                pausedUntil > wallClock.millis() ? pausedUntil : 0);
    }

    /** A plan version is an index of the Raft log, so it also tells a sink from an earlier one with its name. */
    private Opened opened(GroupState sink) {
        Opened known = opened.get(sink.name());
        if (known != null && known.group.planVersion() == sink.planVersion()) {
            return known;
        }
        Opened now = open(sink);
        opened.merge(sink.name(), now, (one, other) -> one.group.planVersion() > sink.planVersion() ? one : other);
        return now;
    }

    private Opened open(GroupState sink) {
        String stream;
        try (MachineView view = state.openView()) {
            stream = view.stream(sink.streamId()).map(StreamState::name).orElse("");
        }
        try {
            Destination to = service.destinations().of(sink.name(), stream, sink.config(), SettingValues.NONE);
            return new Opened(sink, Optional.of(spec(sink, to)), to.address(), "");
        } catch (RuntimeException e) {
            // The other sinks go on even if the type has a bug, whose message could quote a secret.
            String fault =
                    e instanceof Refused ? String.valueOf(e.getMessage()) : "its type fails with " + e.getClass();
            LOG.error("Nothing is sent to sink {}: {}", sink.name(), fault);
            return new Opened(sink, Optional.empty(), "", fault);
        }
    }

    private SinkSpec spec(GroupState sink, Destination to) {
        return new SinkSpec(
                sink.name(),
                sink.planVersion(),
                to.address(),
                sink.config().ordering() == GroupConfig.Ordering.KEY,
                SinkFields.of(sink.config()).failingSinceWallMillis(),
                to.limits(),
                () -> new PositionedSink(
                        to.sinks().get(),
                        refusal(sink),
                        origins(sink),
                        service.tablesOf(sink),
                        generation -> lowWatermark(sink.id(), generation),
                        gap -> service.write(sink.name(), sink.id(), group -> changing(SinkFields.recording(gap)))));
    }

    /** A version without histories has used offsets again when it restored a cluster. */
    private Optional<Outcome> refusal(GroupState sink) {
        SinkFields fields = SinkFields.of(sink.config());
        boolean restored = !fields.cluster().equals(cluster())
                && state.history().flatMap(ClusterHistory::parent).isEmpty();
        return restored && service.destinations().type(fields.type()).usesOffsetsAsVersions()
                ? Optional.of(RESTORED)
                : Optional.empty();
    }

    private String cluster() {
        return service.destinations().cluster();
    }

    /** The offsets of a restored stream can jump while the sink is open. */
    private Supplier<SinkBatch.Origin> origins(GroupState sink) {
        SinkBatch.Origin plain = origin(sink);
        Optional<ClusterHistory> restored =
                state.history().filter(history -> history.parent().isPresent());
        return () ->
                new SinkBatch.Origin(plain.stream(), plain.group(), restored.map(history -> restore(sink, history)));
    }

    private Restore restore(GroupState sink, ClusterHistory history) {
        try (MachineView view = state.openView()) {
            return new Restore(
                    history.id(),
                    history.ancestors().stream()
                            .flatMap(ancestor -> ancestor.id().stream())
                            .toList(),
                    history.index(),
                    view.numbering(sink.streamId()).jumps().stream()
                            .map(Numbering.Jump::shown)
                            .toList(),
                    SinkFields.of(sink.config()).cluster().equals(restoredAs()));
        }
    }

    /** Tells this restore from any other, even if the id of a cluster is used again. */
    private String restoredAs() {
        return cluster()
                + state.history()
                        .filter(history -> history.parent().isPresent())
                        .map(history -> "/" + history.id())
                        .orElse("");
    }

    private SinkBatch.Origin origin(GroupState sink) {
        String stream = SinkFields.of(sink.config()).streamOrigin();
        return new SinkBatch.Origin(
                stream, stream + "/" + restoredAs() + "/" + sink.id() + "/" + sink.createdWallMillis());
    }

    private long lowWatermark(int groupId, long generation) {
        try (MachineView view = state.openView()) {
            return view.group(groupId)
                    .filter(group -> group.generation() == generation)
                    .map(group -> view.numbering(group.streamId()).shown(view.lowWatermark(group)))
                    .orElse(0L);
        }
    }

    @Override
    public void onChange(Runnable listener) {
        service.onChange(listener);
    }

    @Override
    public CompletableFuture<?> disable(SinkSpec sink, String reason) {
        TaggedFields fields = SinkFields.disabling(reason);
        if (reason.equals(RESTORED.reason()) || reason.equals(Restore.UNCERTAIN.reason())) {
            // A restore stops the sink only once, so that the operator can resume it.
            fields = fields.changedBy(SinkFields.belongingTo(restoredAs()));
        }
        GroupChange pause = new GroupChange.Builder().paused(true).build().withSettings(fields);
        return write(sink, pause)
                .thenRun(() -> LOG.warn(
                        "Sink {} is disabled: {}; 'penstock sinks show' has the whole reason. Resume it once its test succeeds",
                        sink.group(),
                        ForeignText.knownWords(reason)));
    }

    @Override
    public CompletableFuture<?> recordFailingSince(SinkSpec sink, long wallMillis) {
        return write(sink, changing(SinkFields.failingSince(wallMillis)));
    }

    private static GroupChange changing(TaggedFields fields) {
        return new GroupChange.Builder().build().withSettings(fields);
    }

    private CompletableFuture<?> write(SinkSpec sink, GroupChange change) {
        return service.write(sink.group(), group -> {
            if (group.planVersion() != sink.revision()) {
                throw new Refused(ErrorCode.GROUP_CHANGED, "sink '" + sink.group() + "' was changed meanwhile");
            }
            return change;
        });
    }

    @Override
    public void showPause(String group, long untilWallMillis) {
        pauses.compute(group, (name, before) -> untilWallMillis == 0 ? null : untilWallMillis);
    }

    @Override
    public void showHanging(String group, boolean hangs) {
        if (!hangs) {
            hanging.remove(group);
        } else if (hanging.add(group)) {
            LOG.warn("A call of sink {} has outlasted its timeout, and does not react to an interrupt", group);
        }
    }

    @Override
    public void sent(String group, int events, List<Outcome> outcomes, long millis) {
        int accepted = count(outcomes, Fault.NONE);
        int invalid = count(outcomes, Fault.INVALID_EVENT);
        int rejected = (int) outcomes.stream().filter(Outcome::counts).count();
        observer.sent(group, accepted, rejected, events - accepted - rejected, millis);
        if (accepted + invalid > 0) {
            failures.remove(group);
        } else if (outcomes.get(0).fault() != Fault.BATCH_SIZE) {
            failures.put(group, ErrorText.cut(outcomes.get(0).reason()));
        }
    }

    private static int count(List<Outcome> outcomes, Fault fault) {
        return (int) outcomes.stream().filter(one -> one.fault() == fault).count();
    }
}
