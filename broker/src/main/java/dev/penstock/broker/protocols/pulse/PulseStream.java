package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.net.Ignored;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Ulid;
import dev.penstock.broker.engine.events.EventReader.Page;
import dev.penstock.broker.engine.events.EventSelector;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.planning.ReaderFilter;
import dev.penstock.broker.features.streams.api.EventPages;
import dev.penstock.broker.features.streams.api.StreamGrowth;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Pieces;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.WebSocketHandshake;
import dev.penstock.broker.http.route.LeaderContact;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's way along the log: reads events, and keeps the cursor of a named stream. It begins where the log ended at the
 * handshake, or at the cursor. It stays through an election, because a stream without a name misses what is committed while it reconnects.
 * The cursor follows later. Thread-safe.
 */
final class PulseStream implements Response.Feed, Response.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(PulseStream.class);

    /** Another connection of the same name, or a seek, took the cursor. */
    static final int REPLACED = 4409;

    /** Nothing to send; the connection asks again. */
    private static final List<byte[]> NOTHING = List.of(new byte[0]);

    private static final int MAX_EVENTS = 1_000;
    private static final long MAX_PIECE_BYTES = 64 * 1024;

    /** Prisma's form of a list can have fifteen times the size of its event. */
    static final long MAX_MESSAGE_BYTES = Runtime.getRuntime().maxMemory() / 8;

    /** The key is checked whenever {@link #next} completes, so a revoked one ends an idle stream within this time. */
    static final long IDLE_MILLIS = 150;

    static final long PAUSE_MILLIS = 200;

    /** One who has all there is looks again after this at the earliest: many may follow a stream that grows all the time. */
    private static final long GATHER_MILLIS = 20;

    /** What the streams of a node share. */
    record Ports(
            EventPages pages,
            AppliedState state,
            StreamGrowth growth,
            LeaderContact contact,
            ReaderPool readers,
            Cursors cursors,
            HttpCounters counters,
            long maxMessageBytes) {}

    /** @param name empty: without a cursor */
    record Subscription(String name, String stream, PrismaModel model, JsonNode arguments, Cursors.Caller caller) {}

    private final Ports ports;
    private final Subscription subscription;
    private final ScheduledExecutorService executor;
    private final Optional<CursorTracker> cursor;

    /** Offset to read next; negative until it is known. */
    private volatile long next = -1;

    private volatile @Nullable PulseFilter filter;

    /** The applied index at which there was nothing to send; negative if there may be something. */
    private volatile long idleIndex = -1;

    /** Whether changes may be missing since the last event that was sent. */
    private volatile boolean afterGap;

    /** Whether the filter could not decide on an event since the last one that was sent. */
    private volatile boolean withholds;

    private volatile long nextWarningNanos = System.nanoTime();

    /** Until this node has applied this generation, the group may still have the filter of an earlier client. */
    private volatile long openedGeneration;

    private volatile boolean opened;
    private volatile int closeCode = WebSocketHandshake.COME_AGAIN;

    PulseStream(Ports ports, Subscription subscription, ScheduledExecutorService executor) {
        this.ports = ports;
        this.subscription = subscription;
        this.executor = executor;
        this.cursor = subscription.name().isEmpty()
                ? Optional.empty()
                : Optional.of(new CursorTracker(
                        ports.cursors(),
                        subscription.name(),
                        subscription.caller().requestId(),
                        executor));
    }

    /** Fixes the position, unless this node does not know yet where the log ends. Looks into the store: for reader threads. */
    boolean begin() {
        if (ports.state().isCaughtUp()) {
            try (MachineView view = ports.state().openView()) {
                next = view.stream(subscription.stream())
                        .map(stream -> stream.shown(stream.end()))
                        .orElse(0L);
            }
        }
        return next >= 0;
    }

    /**
     * Completes when the leader knows of the stream, or cannot be asked now; exceptionally with a {@link Refused} that would
     * not pass.
     */
    CompletableFuture<Void> open() {
        if (next < 0) {
            return CompletableFuture.completedFuture(null);
        }
        return compile()
                .thenCompose(compiled -> {
                    filter = compiled;
                    return ports.cursors()
                            .open(
                                    subscription.name(),
                                    subscription.stream(),
                                    compiled.table(),
                                    next,
                                    subscription.caller());
                })
                .handle((found, failure) -> {
                    if (found != null) {
                        next = found.offset();
                        openedGeneration = found.generation();
                        cursor.ifPresent(kept -> kept.begin(found));
                        opened = true;
                        return null;
                    }
                    if (failure.getCause() instanceof HttpFailure invalid) {
                        throw invalid;
                    }
                    Refused refused = CommandExecutor.refusalOf(failure);
                    if (refused.code() == ErrorCode.IN_FLIGHT_LIMIT) {
                        // The name exists. Should it be deleted, it begins again at the end of the log as it is then.
                        next = -1;
                    }
                    if (refused.code().temporary() || refused.code() == ErrorCode.GROUP_CHANGED) {
                        // An unnamed stream needs no leader once it knows its table.
                        opened = cursor.isEmpty() && filter != null;
                        return null;
                    }
                    throw refused;
                });
    }

    /** While the database is down, only a stream without enums and conditions can do without the types of its columns. */
    private CompletableFuture<PulseFilter> compile() {
        PulseFilter known = filter;
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        PrismaModel model = subscription.model();
        return CompletableFuture.completedFuture(model)
                .thenCompose(asked -> ports.cursors().table(subscription.name(), subscription.stream(), asked))
                .thenApply(table -> new PulseFilter(table, subscription.arguments()))
                .exceptionallyCompose(failure -> {
                    if (failure.getCause() instanceof Refused refused
                            && refused.code() == ErrorCode.SOURCE_UNAVAILABLE) {
                        PulseFilter assumed = new PulseFilter(ModelTable.assumed(model), subscription.arguments());
                        if (!assumed.testsValues() && model.fields().stream().noneMatch(PrismaModel.Field::isEnum)) {
                            return CompletableFuture.completedFuture(assumed);
                        }
                    }
                    return CompletableFuture.failedFuture(failure);
                });
    }

    @Override
    public CompletableFuture<List<byte[]>> next() {
        if (isReplaced()) {
            closeCode = REPLACED;
            return CompletableFuture.completedFuture(List.of());
        }
        if (ports.state().isFallingBehind() || ports.contact().isLostForLong()) {
            return CompletableFuture.completedFuture(List.of());
        }
        if (next < 0) {
            return ports.readers()
                    .read(this::begin)
                    .thenCompose(known -> known ? CompletableFuture.completedFuture(NOTHING) : after(PAUSE_MILLIS))
                    .exceptionallyCompose(this::afterFailure);
        }
        if (!opened) {
            return open().thenCompose(
                            done -> opened ? CompletableFuture.completedFuture(NOTHING) : after(PAUSE_MILLIS));
        }
        int room = cursor.map(CursorTracker::room).orElse(MAX_EVENTS);
        return room > 0 ? read(room) : awaitRoom(cursor.orElseThrow());
    }

    private CompletableFuture<List<byte[]>> awaitRoom(CursorTracker full) {
        return ports.readers()
                .read(() -> full.sent(List.of(), next, generation(group())))
                .thenCompose(ours ->
                        ours ? full.awaitRoom().thenApply(free -> NOTHING) : CompletableFuture.completedFuture(NOTHING))
                .exceptionallyCompose(this::afterFailure);
    }

    private boolean isReplaced() {
        return cursor.filter(CursorTracker::isLost).isPresent();
    }

    private CompletableFuture<List<byte[]>> read(int room) {
        // Registered before the read, so that no growth falls between the two.
        StreamGrowth.StreamWaiter grown = ports.growth().watch();
        long index = ports.state().appliedIndex();
        if (index == idleIndex) {
            return awaitGrowth(grown, index);
        }
        return ports.readers()
                .readEvents(() -> take(Math.min(room, MAX_EVENTS)))
                .whenComplete((taken, failure) -> {
                    if (failure != null || !taken.isEnd()) {
                        grown.leave();
                    }
                })
                .thenCompose(taken -> taken.isEnd()
                        ? awaitGrowth(grown, index)
                        : CompletableFuture.completedFuture(taken.pieces().isEmpty() ? NOTHING : taken.pieces()))
                .exceptionallyCompose(this::afterFailure);
    }

    private CompletableFuture<List<byte[]>> awaitGrowth(StreamGrowth.StreamWaiter grown, long index) {
        return grown.within(TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS)).thenCompose(more -> {
            idleIndex = more ? -1 : index;
            return after(GATHER_MILLIS);
        });
    }

    /** Overload and the like do not end the stream. */
    private CompletableFuture<List<byte[]>> afterFailure(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        if (cause instanceof Refused refused && refused.code() == ErrorCode.OFFSET_TRIMMED) {
            next = refused.earliest();
            afterGap = true;
        }
        boolean passes = cause instanceof HttpFailure
                || (cause instanceof Refused refused && refused.code() != ErrorCode.UNKNOWN_STREAM);
        return passes ? after(PAUSE_MILLIS) : CompletableFuture.failedFuture(cause);
    }

    /** @param isEnd there is nothing to send until the stream grows */
    private record Taken(List<byte[]> pieces, boolean isEnd) {}

    /**
     * Messages for the next events that the client and its group select. There are none if the group is paused, or if
     * another connection has the cursor by now. For reader threads.
     */
    private Taken take(int max) {
        Optional<GroupState> planned = group();
        boolean delivers = planned.filter(group -> !group.paused() && group.generation() >= openedGeneration)
                .isPresent();
        if (cursor.isPresent() && !delivers) {
            return new Taken(List.of(), cursor.get().sent(List.of(), next, generation(planned)));
        }
        EventSelector selector = EventSelector.of(
                planned.map(group -> ReaderFilter.of(group.config())).orElse(ReaderFilter.of(EventFilter.ALL)),
                ReaderFilter.of(Objects.requireNonNull(filter).events()),
                false);
        Page page = ports.pages().read(subscription.stream(), next, selector, max, MAX_PIECE_BYTES);
        Optional<GroupState> group = group();
        if (!group.map(GroupState::planVersion).equals(planned.map(GroupState::planVersion))) {
            return new Taken(List.of(), false);
        }
        List<byte[]> pieces = new ArrayList<>();
        List<CursorTracker.Sent> sent = new ArrayList<>();
        for (RenderedEvent event : page.events()) {
            afterGap |= event.action() == Action.GAP;
            switch (outcome(event)) {
                case PrismaRows.Message message -> {
                    pieces.add(message.bytes());
                    sent.add(new CursorTracker.Sent(event.offset(), event.id()));
                    afterGap = false;
                    withholds = false;
                }
                case PrismaRows.Undecided _ -> withhold(event, sent);
                case PrismaRows.Unselected _ -> {}
            }
        }
        if (cursor.isPresent() && !cursor.get().sent(sent, page.next(), generation(group))) {
            return new Taken(List.of(), false);
        }
        next = page.next();
        return new Taken(pieces, pieces.isEmpty() && page.atEnd());
    }

    /**
     * The next message tells the client. The first such event before it counts as unacknowledged, so that the cursor stays there until that
     * message is acknowledged, and another connection decides on it again.
     */
    private void withhold(RenderedEvent event, List<CursorTracker.Sent> unacknowledged) {
        if (!withholds) {
            unacknowledged.add(new CursorTracker.Sent(event.offset(), event.id()));
        }
        withholds = true;
        afterGap = true;
        long now = System.nanoTime();
        if (now - nextWarningNanos >= 0) {
            nextWarningNanos = now + TimeUnit.MINUTES.toNanos(1);
            LOG.warn(
                    "offset {} is withheld from {}, because its where cannot be decided on that event",
                    event.offset(),
                    client());
        }
    }

    private String client() {
        return "a client of Prisma Pulse" + (cursor.isEmpty() ? "" : " with the stream " + subscription.name());
    }

    /** A message that is too large ends the connection, because the client has no dead letters and must not miss it. */
    private PrismaRows.Outcome outcome(RenderedEvent event) {
        try {
            return PrismaRows.event(event, Objects.requireNonNull(filter), afterGap, ports.maxMessageBytes());
        } catch (Pieces.TooLarge large) {
            ports.counters().hit(HttpCounters.Limit.PULSE_MESSAGE);
            throw new IllegalStateException(
                    "cannot send offset " + event.offset() + " to " + client() + ": "
                            + large.getMessage()
                            + ", an eighth of the heap; omit the large field, or give the node a larger heap",
                    large);
        }
    }

    /**
     * The group as this node has applied it; empty also if this node is still behind its creation. Blocks while a snapshot is
     * installed: for reader threads.
     */
    private Optional<GroupState> group() {
        if (cursor.isEmpty()) {
            return Optional.empty();
        }
        try (MachineView view = ports.state().openView()) {
            Optional<GroupState> group = view.group(subscription.name());
            if (group.isEmpty()) {
                cursor.get().missingAt(view.appliedIndex());
            }
            return group;
        }
    }

    private static long generation(Optional<GroupState> group) {
        return group.map(GroupState::generation).orElse(0L);
    }

    private CompletableFuture<List<byte[]>> after(long millis) {
        CompletableFuture<List<byte[]>> later = new CompletableFuture<>();
        Ignored.outcome(executor.schedule(() -> later.complete(NOTHING), millis, TimeUnit.MILLISECONDS));
        return later;
    }

    @Override
    public void received(String text) {
        cursor.ifPresent(kept -> {
            try {
                Ulid.parse(Json.object(text.getBytes(StandardCharsets.UTF_8))
                                .path("id")
                                .asText())
                        .ifPresent(kept::acknowledge);
            } catch (HttpFailure notJson) {
                // The client sends nothing but acknowledgements: what is none acknowledges nothing.
            }
        });
    }

    @Override
    public void heard() {
        cursor.ifPresent(CursorTracker::heard);
    }

    @Override
    public void closed() {
        cursor.ifPresent(CursorTracker::close);
    }

    @Override
    public int closeCode() {
        return closeCode;
    }
}
