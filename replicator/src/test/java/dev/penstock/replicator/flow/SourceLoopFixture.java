package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.model.Lsn;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** A source loop on a fake walsender and a fake log, which a test steps with its own clock. */
abstract class SourceLoopFixture {

    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;

    /** Transport that can be closed: commands are then not applied, and get a failure or no reply. */
    static final class Gate implements FakeReplicatedLog.Transport {
        boolean shut;
        boolean failing;
        boolean broken;
        boolean withoutMemory;

        @Override
        public <T> CompletableFuture<T> carry(Supplier<T> command) {
            if (broken) {
                throw new IllegalStateException("the way to the log is closed");
            }
            if (withoutMemory) {
                throw new OutOfMemoryError("Cannot reserve 8192 bytes of direct buffer memory");
            }
            if (failing) {
                return CompletableFuture.failedFuture(new TimeoutException("no answer"));
            }
            return shut ? new CompletableFuture<>() : CompletableFuture.completedFuture(command.get());
        }
    }

    final Gate gate = new Gate();
    final FakeReplicatedLog log = new FakeReplicatedLog("main", gate);
    final FakeWalsender walsender = new FakeWalsender(new SplittableRandom(1), confirmed -> {});
    final SourceLoop loop = new SourceLoop(
            config(),
            log,
            walsender.serverFor("penstock:cluster:n1:1"),
            Runnable::run,
            Runnable::run,
            1,
            Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
            new Random(1),
            () -> {});
    long nowNanos = 1;

    static SourceConfig config() {
        return new SourceConfig(
                "main",
                "jdbc:none",
                "role",
                () -> "",
                FakeWalsender.SLOT,
                FakeWalsender.PUBLICATION,
                List.of(),
                "cluster",
                "n1",
                new SourceConfig.Limits(1 << 20, 64, 8, 0, 64, 15_000, true),
                false,
                SettingValues.NONE);
    }

    void stream() {
        for (int i = 0; i < 1_000 && loop.status().state() != SourceStatus.State.STREAMING; i++) {
            nowNanos += Math.max(MILLI, loop.step(nowNanos));
        }
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.STREAMING);
        assertThat(loop.status().durable()).isNotEqualTo(Lsn.ZERO);
    }

    void pass(long seconds) {
        for (long end = nowNanos + seconds * SECOND; nowNanos < end; ) {
            nowNanos += Math.max(MILLI, Math.min(100 * MILLI, loop.step(nowNanos)));
        }
    }

    long untilRetrying() {
        long wait = 0;
        for (int i = 0; i < 1_000 && loop.status().state() != SourceStatus.State.RETRYING; i++) {
            nowNanos += MILLI;
            wait = loop.step(nowNanos);
        }
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.RETRYING);
        return wait;
    }
}
