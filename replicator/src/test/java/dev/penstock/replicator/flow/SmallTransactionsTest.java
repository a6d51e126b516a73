package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Small transactions in quick succession, with a log that takes its time for each batch. */
class SmallTransactionsTest {

    private static final long MILLI = 1_000_000;
    private static final long APPEND_NANOS = 6 * MILLI;

    private record Reply(long dueNanos, Runnable complete) {}

    private final Queue<Reply> replies = new ArrayDeque<>();
    private final FakeWalsender walsender = new FakeWalsender(new SplittableRandom(1), confirmed -> {});
    private final FakeReplicatedLog log = new FakeReplicatedLog("main", this::slowly);
    private final SourceLoop loop = new SourceLoop(
            new SourceConfig(
                    "main",
                    "jdbc:none",
                    "role",
                    () -> "",
                    FakeWalsender.SLOT,
                    FakeWalsender.PUBLICATION,
                    List.of(),
                    "cluster",
                    "n1",
                    SourceConfig.Limits.defaults(),
                    false,
                    SettingValues.NONE),
            log,
            walsender.serverFor("penstock:cluster:n1:1"),
            Runnable::run,
            Runnable::run,
            1,
            Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
            new Random(1),
            () -> nextNanos = 0);
    private long nowNanos = 1;
    private long nextNanos;
    private int steps;
    private int waits;

    private <T> CompletableFuture<T> slowly(Supplier<T> command) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        replies.add(new Reply(nowNanos + APPEND_NANOS, () -> reply.complete(command.get())));
        return reply;
    }

    private void run(long nanos) {
        for (long end = nowNanos + nanos; nowNanos < end; nowNanos += MILLI / 10) {
            while (!replies.isEmpty() && replies.peek().dueNanos() <= nowNanos) {
                replies.remove().complete().run();
            }
            if (nowNanos >= nextNanos) {
                nextNanos = nowNanos + loop.step(nowNanos);
                steps++;
            }
        }
    }

    /** Wakes the loop if it waits for an arrival. */
    private void commit() {
        walsender.commitSomething();
        if (walsender.waits > waits) {
            waits = walsender.waits;
            nextNanos = 0;
        }
    }

    @Test
    void shouldGatherWhatComesWhileABatchIsBeingStored() {
        // given
        run(1_000 * MILLI);
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.STREAMING);
        int batches = log.batches().size();
        steps = 0;

        // when: a transaction each millisecond
        for (int i = 0; i < 300; i++) {
            commit();
            run(MILLI);
        }
        run(20 * MILLI);

        // then
        assertThat(log.batches().size() - batches).isBetween(20, 60);
        assertThat(steps).isLessThan(300);
    }
}
