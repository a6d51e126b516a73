package dev.penstock.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.AppliedState.Listener;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.sources.ClusterSources;
import dev.penstock.broker.features.sources.SlotGuard;
import dev.penstock.broker.features.sources.SourceReaders;
import dev.penstock.broker.features.streams.DiskShareInputs;
import dev.penstock.storage.machine.MachineView;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Order(2)
class LeaderTasksTest {

    /** Each of the four tasks reads the index once at its first look, and twice when it goes to rest. */
    private static final int READS_UNTIL_ALL_REST = 12;

    private final LocalLog log = new LocalLog();
    private final AtomicInteger reads = new AtomicInteger();
    private volatile Thread scheduler = Thread.currentThread();

    private final AppliedState state = new AppliedState() {
        @Override
        public MachineView openView() {
            return log.openView();
        }

        @Override
        public long appliedIndex() {
            scheduler = Thread.currentThread();
            reads.incrementAndGet();
            return log.appliedIndex();
        }

        @Override
        public boolean isCaughtUp() {
            return log.isCaughtUp();
        }

        @Override
        public long logTimeMillis() {
            return log.logTimeMillis();
        }

        @Override
        public void onApplied(Listener listener) {
            log.onApplied(listener);
        }
    };

    @Test
    void shouldEndItsThread() throws Exception {
        assertEndsWithin(Duration.ofSeconds(40));
    }

    /** The tasks of a leader without traffic rest for seconds: its stop must not wait for them. */
    @Test
    @Tag("faults")
    void shouldEndWhileItsTasksRest() throws Exception {
        assertEndsWithin(Duration.ofSeconds(2));
    }

    private void assertEndsWithin(Duration limit) throws Exception {
        ClusterSources sources = new ClusterSources(List.of(), state, added -> {
            throw new AssertionError("there is no source");
        });
        LeaderTasks tasks = new LeaderTasks(
                log,
                log,
                state,
                new SourceReaders(log, state, sources, SlotGuard.NONE, any -> 1),
                new LargeEventTurn());
        tasks.start("shop", DiskShareInputs.NONE);
        await().until(() -> reads.get() >= READS_UNTIL_ALL_REST);

        tasks.close();

        assertThat(scheduler.join(limit)).isTrue();
    }
}
