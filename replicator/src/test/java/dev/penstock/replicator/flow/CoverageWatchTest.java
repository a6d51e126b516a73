package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.watch.CoverageWatch;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CoverageWatchTest {

    /** An operator removes a table while the query runs. */
    @Test
    void shouldNotRestoreATableThatAnOperatorRemoved() {
        // given
        FakeReplicatedLog log = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT) {
            @Override
            public synchronized List<String> publishedTables() {
                List<String> known = super.publishedTables();
                if (known.contains("t.gone")) {
                    recordTables(List.of("t.kept")).join();
                }
                return known;
            }
        };
        log.recordTables(List.of("t.gone", "t.kept")).join();
        FakeWalsender postgres = new FakeWalsender(new SplittableRandom(1), confirmed -> {});
        postgres.publishedTables.add("t.new");

        // when
        new CoverageWatch(postgres.serverFor("any").probe(), Runnable::run, SourceLoopFixture.config(), log, () -> {})
                .check(0);

        // then: a new table makes the watch write
        assertThat(log.publishedTables()).containsExactly("t.kept", "t.new");
    }
}
