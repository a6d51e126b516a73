package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.SourceView;
import dev.penstock.broker.features.sources.ClusterSources.ConfiguredSource;
import dev.penstock.replicator.emit.MessageEmitter;
import dev.penstock.replicator.flow.PausedSlot;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.flow.SourceEmitter;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.Takeover;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sources that this node reads while it leads. {@code LeaderTasks} changes them, on its one thread; all else is
 * thread-safe, and finds none while this node does not lead.
 */
public final class SourceReaders implements SourceView {

    private static final Logger LOG = LoggerFactory.getLogger(SourceReaders.class);
    private static final Set<String> OF_ANOTHER_CLUSTER =
            Set.of(SourceStatus.SLOT_CONTESTED, SourceStatus.SLOT_WATCHED);

    private static final long POLL_MILLIS = 250;

    private final CommandSubmitter submitter;
    private final AppliedState state;
    private final ClusterSources sources;
    private final SlotGuard guard;
    private final ToIntFunction<BackfillState> pace;
    private volatile List<Reading> readings = List.of();
    private volatile CompletableFuture<Void> endedReaders = CompletableFuture.completedFuture(null);

    /**
     * @param replicator empty while the source is paused
     * @param log that of the replicator
     * @param paused present only while it is
     * @param emitter sends messages into its database, also while it is paused: they arrive when it is read again
     */
    private record Reading(
            ConfiguredSource source,
            Optional<Replicator> replicator,
            Optional<RaftReplicatedLog> log,
            Optional<PausedSlot> paused,
            MessageEmitter emitter)
            implements AutoCloseable {

        SourceStatus status() {
            return replicator
                    .map(Replicator::status)
                    .or(() -> paused.map(PausedSlot::status))
                    .orElseThrow();
        }

        @Override
        public void close() {
            emitter.close();
            replicator.ifPresent(Replicator::close);
            paused.ifPresent(PausedSlot::close);
        }
    }

    /** @param pace returns how many rows a paced backfill may add now */
    public SourceReaders(
            CommandSubmitter submitter,
            AppliedState state,
            ClusterSources sources,
            SlotGuard guard,
            ToIntFunction<BackfillState> pace) {
        this.pace = pace;
        this.guard = guard;
        this.submitter = submitter;
        this.state = state;
        this.sources = sources;
    }

    /** The status of each source, paused ones included. */
    public List<SourceStatus> status() {
        return readings.stream().map(Reading::status).toList();
    }

    /** Empty also while the source is paused. */
    public Optional<Replicator> replicator(String source) {
        return reading(source).flatMap(Reading::replicator);
    }

    @Override
    public Published published(String source) {
        boolean wholeRows = reading(source)
                .filter(one -> one.source().config().readsWholeRows())
                .isPresent();
        return replicator(source)
                .map(one -> one.status().coverage())
                .map(coverage -> new Published(
                        coverage.known(),
                        coverage.columns(),
                        coverage.oldValues(),
                        coverage.children(),
                        coverage.publication(),
                        sources.documents(source),
                        wholeRows))
                .orElse(Published.UNKNOWN);
    }

    @Override
    public Published lastSeen(String source) {
        Published published = published(source);
        if (published.known()) {
            return published;
        }
        Optional<Boolean> wholeRows =
                sources.find(source).map(one -> one.config().readsWholeRows());
        List<DocumentDefinition> documents = sources.documents(source);
        try (MachineView view = state.openView()) {
            return view.source(source)
                    .flatMap(known -> wholeRows.map(
                            whole -> StoredPublication.of(view.tables(known.streamId()), documents, whole)))
                    .orElse(published);
        }
    }

    @Override
    public boolean isOpening(String source) {
        return reading(source)
                .map(one -> switch (one.status().state()) {
                    case IDLE, CONNECTING -> true;
                    case STREAMING, RETRYING, STOPPED, PAUSED -> false;
                })
                .orElseGet(() ->
                        sources.toRead().stream().anyMatch(one -> one.name().equals(source)));
    }

    @Override
    public CompletableFuture<Void> refreshPublished(String source) {
        return replicator(source)
                .map(one -> {
                    CompletableFuture<Void> look = CompletableFuture.allOf(one.refreshTables(), one.refreshCoverage());
                    endWithStream(source, one, look);
                    return look;
                })
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** A replicator does not finish a look after its stream has ended. */
    private void endWithStream(String source, Replicator reader, CompletableFuture<Void> look) {
        if (!replicator(source).equals(Optional.of(reader))
                || reader.status().state() != SourceStatus.State.STREAMING) {
            look.complete(null);
        } else if (!look.isDone()) {
            CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(() -> endWithStream(source, reader, look));
        }
    }

    @Override
    public Optional<BackfillWait> backfillWait(String source, long backfill) {
        return reading(source).flatMap(one -> {
            SourceStatus status = one.status();
            return status.state() == SourceStatus.State.STREAMING
                    ? one.replicator()
                            .map(replicator -> replicator.backfillWaits().get(backfill))
                    : Optional.of(new BackfillWait(
                            BackfillWait.Kind.USUAL,
                            Failure.of("waits for the source to be read: ").then(status.detail())));
        });
    }

    /**
     * Sends messages into the source's database; empty if the source is not to be read any more. Refused while the
     * leader tasks do not run: they start a moment after this node leads, and end before its leadership does.
     */
    public Optional<MessageEmitter> emitter(String source) {
        if (readings.isEmpty()) {
            throw new Refused(ErrorCode.NO_LEADER, "the leader tasks of this node do not run at the moment");
        }
        Optional<Reading> found = reading(source);
        if (found.filter(this::mayBeAnothers).isPresent()) {
            throw new Refused(
                    ErrorCode.SOURCE_UNAVAILABLE,
                    "the slot of source '" + source
                            + "' may belong to another cluster, which would get the messages; nothing was sent");
        }
        return found.map(Reading::emitter);
    }

    /** The status does not show the claim while the source is paused, stopped or connecting. A paused cluster refuses by itself. */
    private boolean mayBeAnothers(Reading reading) {
        SourceStatus status = reading.status();
        if (status.state() == SourceStatus.State.STREAMING) {
            return false;
        }
        Takeover takeover = state.takeover();
        SlotClaim claim = takeover.claim(reading.source().name());
        return OF_ANOTHER_CLUSTER.contains(status.code())
                || (!takeover.paused() && (claim == SlotClaim.UNCHECKED || claim == SlotClaim.CONTESTED));
    }

    /** The address of the source's database, also while the source is paused. */
    public Optional<String> host(String source) {
        return reading(source).map(one -> one.source().config().host());
    }

    private Optional<Reading> reading(String source) {
        return readings.stream()
                .filter(one -> one.source().name().equals(source))
                .findFirst();
    }

    /** Reads what the log names now. A source that stays as it is notices nothing. */
    public void follow(long term) {
        List<ConfiguredSource> wanted = sources.all();
        List<Reading> kept = new ArrayList<>();
        for (Reading reading : readings) {
            boolean same = wanted.stream()
                    .anyMatch(one -> one.name().equals(reading.source().name()) && one.isAs(reading.source()));
            if (same) {
                kept.add(reading);
            } else {
                LOG.info(
                        "Source {} has changed: its reader ends",
                        reading.source().name());
                reading.close();
                reading.log().ifPresent(log -> endedReaders = CompletableFuture.allOf(endedReaders, log.settled()));
            }
        }
        for (ConfiguredSource source : wanted) {
            if (kept.stream().noneMatch(one -> one.source().name().equals(source.name()))) {
                kept.add(started(source, term));
            }
        }
        readings = List.copyOf(kept);
    }

    /** Completes when no reader that has ended can add an event, which may have a column that is excluded by now. */
    public CompletableFuture<Void> settled() {
        return endedReaders;
    }

    private Reading started(ConfiguredSource source, long term) {
        MessageEmitter emitter = SourceEmitter.open(source.config());
        if (source.paused()) {
            PausedSlot slot = new PausedSlot(source.config(), source.bound(), term, state.history());
            return new Reading(source, Optional.empty(), Optional.empty(), Optional.of(slot), emitter);
        }
        RaftReplicatedLog log = new RaftReplicatedLog(source.name(), submitter, state, term, guardOf(source), pace);
        Replicator replicator = new Replicator(source.config(), log, term);
        replicator.start();
        return new Reading(source, Optional.of(replicator), Optional.of(log), Optional.empty(), emitter);
    }

    /** A source can be added to the configuration after the first start, when no node checks it any more. */
    private SlotGuard guardOf(ConfiguredSource source) {
        return new SlotGuard(
                guard.hold(),
                exists -> guard.refusal()
                        .apply(exists)
                        .or(() -> sources.isConfigured(source.name()) && !sources.ownsSlot(source.name())
                                ? NewSourceRules.refusalOfConfigured(
                                                source.config(), sources.takesAllTables(source.name()))
                                        .map(why -> new SourceLog.RetryLater("source_refused", why))
                                : Optional.empty()));
    }

    /** Gives up all connections at once, and waits for no thread: a successor needs the slots. */
    public void abort() {
        readings.forEach(reading -> reading.replicator().ifPresent(Replicator::abort));
    }

    /** Hands over all readers, for their caller to close. */
    public List<? extends AutoCloseable> take() {
        List<Reading> taken = readings;
        readings = List.of();
        return taken;
    }
}
