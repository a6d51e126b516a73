package dev.penstock.broker.features.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.status.Worker;
import dev.penstock.storage.model.Failure;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObstacleLinesTest {

    @Test
    void shouldTellOtherNodesTheObstaclesThatANodeKnowsAsItsOwn() {
        Map<Worker, Failure> obstacles = new HashMap<>();
        Worker source = new Worker(Worker.Kind.SOURCE, "main");
        obstacles.put(source, Failure.of("the password is wrong"));
        IntStream.range(0, 200)
                .forEach(i -> obstacles.put(new Worker(Worker.Kind.SINK, "s" + i), Failure.of("no key")));
        Map<String, String> lines = new HashMap<>();

        ObstacleLines.write(lines, obstacles);

        assertThat(ObstacleLines.read(lines).keySet())
                .hasSize(51)
                .contains(source)
                .isEqualTo(ObstacleLines.reported(obstacles).keySet());
    }
}
