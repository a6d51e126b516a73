package dev.penstock.broker.boot;

import dev.penstock.broker.ports.CommandExecutor;
import dev.penstock.broker.ports.CommandSubmitter.SubmitResult;
import dev.penstock.broker.raft.RaftNode;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StartPosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Fills a leading node's log with what light traffic leaves there, without a Postgres: transactions of one row, and groups that
 * receive and acknowledge one message at a time. All go where several entries may be on their way, so that a day's entries take
 * minutes. One thread for each group.
 */
public final class LightTraffic {
    private static final String STREAM = "soak";
    private static final EventSubject SUBJECT = EventSubject.table("public", STREAM, List.of("id"));
    private static final int GROUPS = 32;
    private static final long LEASE_MILLIS = 30_000;

    private final RaftNode raft;
    private final long untilIndex;
    private final int streamId;
    private final AtomicLong end;
    /** Guarded by this. */
    private SourcePosition last;

    private LightTraffic(RaftNode raft, long untilIndex) {
        this.raft = raft;
        this.untilIndex = untilIndex;
        SourceState source = source();
        this.streamId = source.streamId();
        this.last = source.last();
        try (MachineView view = raft.openView()) {
            this.end = new AtomicLong(view.stream(streamId).orElseThrow().end());
        }
    }

    /** Goes on where an earlier run ended; returns when the entry {@code untilIndex} is applied. */
    public static void write(RaftNode raft, long untilIndex) throws InterruptedException, ExecutionException {
        while (!raft.leaderView().leadership().leads()) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        LightTraffic entries = new LightTraffic(raft, untilIndex);
        ExecutorService consumers = Executors.newFixedThreadPool(GROUPS);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < GROUPS; i++) {
                GroupState group = entries.group(STREAM + "-" + i);
                running.add(consumers.submit(() -> entries.consume(group)));
            }
            for (Future<?> each : running) {
                each.get();
            }
        } finally {
            consumers.shutdownNow();
        }
    }

    private SourceState source() {
        try (MachineView view = raft.openView()) {
            if (view.source(STREAM).isPresent()) {
                return view.source(STREAM).orElseThrow();
            }
        }
        Reply.SourceOpened opened =
                execute(Reply.SourceOpened.class, new Command.SourceIntent(STREAM, STREAM, STREAM, STREAM));
        execute(Reply.Done.class, new Command.SourceReady(opened.streamId(), "1", 1, new Lsn(1)));
        return source();
    }

    private GroupState group(String name) {
        execute(
                Reply.GroupCreated.class,
                new GroupCommand.CreateGroup(
                        name, streamId, new StartPosition.Earliest(), new GroupConfig.Builder().build()));
        try (MachineView view = raft.openView()) {
            return view.group(name).orElseThrow();
        }
    }

    /** A group that has acknowledged everything adds the next row. */
    private void consume(GroupState group) {
        long readPosition = group.readPosition();
        while (raft.appliedIndex() < untilIndex) {
            if (readPosition < end.get()) {
                receiveAndAck(group, readPosition);
                readPosition++;
            } else {
                append();
            }
        }
    }

    private void receiveAndAck(GroupState group, long offset) {
        Reply.Granted granted = execute(
                Reply.Granted.class,
                new Command.Grant(
                        group.id(),
                        group.generation(),
                        group.planVersion(),
                        offset,
                        offset + 1,
                        new long[] {offset},
                        new long[0],
                        KeyPlan.NONE,
                        LEASE_MILLIS));
        LeaseRef lease = new LeaseRef(offset, granted.leaseIndex(), granted.firstOrdinal());
        execute(Reply.LeasesChanged.class, new Command.Ack(group.id(), group.generation(), List.of(lease)));
    }

    private void append() {
        CompletableFuture<SubmitResult> stored;
        synchronized (this) {
            EventBatch batch = transaction(last);
            last = batch.header().last();
            stored = raft.submitter().append(new Command.Append(streamId, BatchCodec.encode(batch)));
        }
        long newEnd = reply(Reply.Appended.class, stored).endOffset();
        end.accumulateAndGet(newEnd, Math::max);
    }

    private static EventBatch transaction(SourcePosition previous) {
        long id = previous.commitLsn().value() + 8;
        byte[] key = ("{\"id\":" + id + "}").getBytes(StandardCharsets.UTF_8);
        EventBatch.Builder builder = new EventBatch.Builder(STREAM, STREAM, previous);
        builder.add(new ChangeEvent.Builder(new SourcePosition(1, new Lsn(id), 0), Action.INSERT, SUBJECT)
                .commitMicros(id)
                .keyHash(id)
                .record(key)
                .key(key)
                .build());
        builder.endTransaction(new Lsn(id + 4));
        return builder.build();
    }

    private <T extends Reply> T execute(Class<T> type, Command command) {
        return reply(type, raft.submitter().append(command));
    }

    private static <T extends Reply> T reply(Class<T> type, CompletableFuture<SubmitResult> result) {
        return CommandExecutor.expect(type, result.join().replies().get(0));
    }
}
