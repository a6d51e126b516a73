package dev.penstock.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class LaneTest {
    @Test
    void shouldLetTheLowestOrderInWhenThereIsRoom() throws InterruptedException {
        Lane lane = new Lane(2);
        lane.enter(2, 0);
        List<Integer> entered = new CopyOnWriteArrayList<>();
        for (int order : List.of(3, 1, 2)) {
            Thread thread = new Thread(new FutureTask<>(() -> {
                lane.enter(2, order);
                entered.add(order);
                lane.leave(2);
                return order;
            }));
            thread.start();
            await().until(() -> thread.getState() == Thread.State.WAITING);
        }
        lane.leave(1);
        assertThat(entered).isEmpty();

        lane.leave(1);

        await().untilAsserted(() -> assertThat(entered).containsExactly(1, 2, 3));
    }
}
