package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairSchedulerTest {

    @Test
    void shouldLetGroupsTakeTurnsAndKeepTheOrderOfEach() {
        // given
        List<Runnable> threads = new ArrayList<>();
        List<String> done = new ArrayList<>();
        FairScheduler turns = new FairScheduler(threads::add);

        // when
        for (int i = 1; i <= 3; i++) {
            String large = "large " + i;
            turns.execute(1, () -> done.add(large));
        }
        turns.execute(2, () -> done.add("small 1"));
        turns.execute(2, () -> done.add("small 2"));
        threads.forEach(Runnable::run);

        // then
        assertThat(done).containsExactly("large 1", "small 1", "large 2", "small 2", "large 3");
    }
}
