package dev.penstock.broker.features.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.sinks.log.Checkpoint;
import dev.penstock.broker.engine.sinks.log.CheckpointCommands;
import dev.penstock.broker.features.destinations.ServedSinks;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.spi.TestPorts;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DocumentCommand;
import dev.penstock.storage.command.FillCommand;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.TimerProgress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One worker of each kind over a real state machine, in steps of one simulated second. Groups and webhooks get their messages from the real
 * delivery. Of the other workers only the commands are real, which is all that the watch sees of them.
 */
final class SimulatedWorkers implements AutoCloseable {

    private static final String FILLED = "main.replay";

    final LocalLog log = new LocalLog();
    final Clock clock = ((InstantSource) () -> Instant.ofEpochMilli(log.logTimeMillis())).withZone(ZoneOffset.UTC);
    final GroupService groups = ServedGroups.over(log, clock, 100_000);
    private final Events events = Events.open(log);

    private final byte[] archived =
            Events.open(new LocalLog()).next(Events.ORDERS, "{}").batch();

    private record Commit(Command.Append append, long wallMillis) {}

    private final Deque<Commit> wal = new ArrayDeque<>();
    private long walEnd = 0x1000;
    private long storedCommitMillis;
    private long scanned;

    List<SourceStatus> statuses = List.of();
    Optional<BackfillWait> backfillWait = Optional.empty();

    /** @param config of the group and the webhook */
    SimulatedWorkers(GroupConfig config) {
        StartPosition start = new StartPosition.Latest();
        groups.create("group", "main", start, config).join();
        new ServedSinks(groups, TestPorts.of(TestPorts.OFFLINE.http(), clock, log), ServedSinks.MASTER_KEY)
                .createWebhook("webhook", "main", start, config, Map.of("url", "https://example.com/"))
                .join();
        groups.create(
                        "sink",
                        "main",
                        start,
                        GroupConfig.defaults().withSettings(SinkFields.storing("memory", TaggedFields.NONE)))
                .join();
        apply(new BackfillCommand.StartBackfill(1, "public", "orders", "", 1));
        apply(new DocumentCommand.PutDocuments(
                1,
                DocumentScenes.documents(Optional.empty(), List.of()).stored().definition(),
                false));
        apply(new DocumentCommand.PutDocuments(
                1, DocumentScenes.timer(false).stored().definition(), false));
        Fill range = new Fill("history", 0, 1_000_000, start, 0, TaggedFields.NONE);
        apply(new FillCommand.BeginFill(FILLED, read(view -> view.numbering(1)), 0, range));
        replayAnew();
    }

    void apply(Command command) {
        assertThat(log.submit(List.of(command)).join().replies()).noneMatch(Reply.Rejected.class::isInstance);
    }

    <T> T read(Function<MachineView, T> reader) {
        try (MachineView view = log.openView()) {
            return reader.apply(view);
        }
    }

    void commit() {
        wal.add(new Commit(events.next(Events.ORDERS, "{}"), clock.millis()));
        walEnd += 0x100;
    }

    /** Does the work of one second. */
    void work(Worker.Kind kind) {
        switch (kind) {
            case SOURCE -> store(20);
            case BACKFILL -> chunk();
            case GROUP, WEBHOOK -> {
                List<String> receipts =
                        ServedGroups.receipts(receive(kind.word()).join());
                if (!receipts.isEmpty()) {
                    groups.ack(kind.word(), receipts).join();
                }
            }
            case SINK -> write();
            case DOCUMENTS -> build("order_docs", true);
            case TIMER -> build("unpaid", true);
            case FILL -> fill(archived);
            case REPLAY -> replayAnew();
        }
    }

    /** Is busy for one second, and finishes nothing new. */
    void goInCircles(Worker.Kind kind) {
        switch (kind) {
            case SOURCE -> store(0);
            case BACKFILL -> {
                scanned %= 20;
                chunk();
            }
            case GROUP -> askInVain();
            case WEBHOOK -> receive("webhook").join();
            case SINK -> groups.activities().written("sink", 1, 0, new long[] {1});
            case DOCUMENTS -> build("order_docs", false);
            case TIMER -> build("unpaid", false);
            case FILL -> fill(new byte[0]);
            case REPLAY -> feedNothing();
        }
    }

    /** The consumer asks, and the delivery cannot read the state. */
    void askInVain() {
        log.replacing = true;
        receive("group").handle((result, failure) -> 0).join();
        log.replacing = false;
    }

    CompletableFuture<ReceiveResult> receive(String group) {
        return groups.receive(new ReceiveRequest(group, 10, 0, OptionalLong.empty(), 1 << 20));
    }

    /** A new leader has a new replicator, which knows nothing. */
    void restartSource() {
        statuses = List.of();
        storedCommitMillis = 0;
    }

    void store(int commits) {
        for (int i = 0; i < commits && !wal.isEmpty(); i++) {
            storedCommitMillis = wal.element().wallMillis;
            apply(wal.remove().append);
        }
        Lsn bound = read(view -> view.source(1).orElseThrow().bound());
        statuses = List.of(new SourceStatus(
                "main",
                SourceStatus.State.STREAMING,
                "ok",
                Failure.NONE,
                bound,
                bound,
                bound,
                0,
                -1,
                clock.millis(),
                storedCommitMillis * 1_000,
                new SourceStatus.Reach(new Lsn(walEnd), bound),
                new SourceSession.Coverage(List.of(), List.of()),
                0,
                0,
                0,
                List.of()));
    }

    private void chunk() {
        long chunks = read(view -> view.backfill(1, 1).orElseThrow().chunks());
        byte[] cursor = ("#1 0 " + ++scanned + "\nrow").getBytes(StandardCharsets.UTF_8);
        apply(new BackfillCommand.BackfillChunk(1, 1, chunks, cursor, 1, 0, false, new byte[0]));
    }

    private void fill(byte[] batch) {
        StreamState stream = read(view -> view.stream(FILLED).orElseThrow());
        apply(new FillCommand.AppendFilled(stream.id(), stream.end(), List.of(), new long[0], batch));
    }

    private void replayAnew() {
        read(view -> view.replays().newest(1))
                .ifPresent(
                        last -> apply(new ReplayCommand.EndReplay(1, last.id(), Replay.Status.of(Replay.State.DONE))));
        StartPosition any = new StartPosition.Earliest();
        long generation = read(view -> view.group(1).orElseThrow().generation());
        apply(new ReplayCommand.BeginReplay(
                1, generation, new Replay.Request(any, any, "", Replay.Way.TO_PRESENT, false), 0, 0));
        apply(new ReplayCommand.PlanReplay(1, replayId(), 0, 0, 0, 0, 0));
    }

    private void feedNothing() {
        long planVersion = read(view -> view.group(1).orElseThrow().planVersion());
        apply(new ReplayCommand.FeedReplay(1, replayId(), planVersion, 0, 0, new long[0], List.of(), false));
    }

    private long replayId() {
        return read(view -> view.replays().newest(1).orElseThrow().id());
    }

    private void write() {
        GroupState sink = read(view -> view.group("sink").orElseThrow());
        long position = Math.min(end(), sink.readPosition() + 10);
        Checkpoint reached = new Checkpoint(
                sink.id(), sink.generation(), position, List.of(), List.of(), Optional.empty(), Optional.empty());
        assertThat(CheckpointCommands.store(
                                groups.delivery().log(),
                                reached,
                                log.leadership().term())
                        .join())
                .isTrue();
    }

    private void build(String name, boolean finishes) {
        DocumentState stored = read(view -> view.documents(1, name).orElseThrow());
        DocumentProgress was = stored.progress();
        Optional<TimerProgress> horizon = Optional.of(
                        TimerProgress.first(new TimerProgress.Basis(0, 0, 0, 0)).reaching(0, clock.millis()))
                .filter(any -> stored.definition().isTimer());
        DocumentProgress done = new DocumentProgress(
                0,
                stored.revision(),
                end(),
                0,
                was.shape(),
                false,
                List.of(),
                was.oversized(),
                was.problem(),
                was.sent(),
                horizon);
        apply(new DocumentCommand.AppendDocuments(
                1,
                name,
                stored.id(),
                was.token(),
                (finishes ? done : was).withToken(was.token() + 1),
                List.of(),
                new byte[0]));
    }

    private long end() {
        return read(view -> view.stream(1).orElseThrow().end());
    }

    @Override
    public void close() {
        groups.close();
    }
}
