package dev.penstock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.raft.TestCluster.Member;
import dev.penstock.raft.state.CountingMachine;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Few requests may be in flight, so their size decides how fast a distant follower catches up. */
@Tag("slow")
class LaggingFollowerIT {

    @Test
    void shouldSendManySmallEntriesInOneRequest(@TempDir Path root) throws Exception {
        try (TestCluster cluster = new TestCluster(root).startAll()) {
            // given
            Member follower = cluster.follower();
            cluster.kill(follower);
            for (int id = 0; id < 300; id++) {
                cluster.append(CountingMachine.append(1, id, 100));
            }
            AtomicInteger most = new AtomicInteger();
            TestCluster.onArrival(follower, arrival -> most.accumulateAndGet(arrival.entries(), Math::max));

            // when
            cluster.start(follower.nodeId);
            cluster.awaitSameState();

            // then
            assertThat(most).hasValueGreaterThanOrEqualTo(64);
        }
    }
}
