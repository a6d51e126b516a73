package dev.penstock.broker.node.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.status.Fitness;
import dev.penstock.base.status.Worker;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FitnessPeersTest {

    private static final Worker CRM = new Worker(Worker.Kind.SOURCE, "crm");
    private static final Worker MAIN = new Worker(Worker.Kind.SOURCE, "main");

    /** The answer of 0.6.0, which reaches main only. */
    private static final String RELEASED = "room=true\nsource.main=reached\n";

    @Test
    void shouldReadAndWriteTheReleasedAnswer() {
        Fitness read = FitnessPeers.decode(RELEASED.getBytes(StandardCharsets.UTF_8), Set.of(CRM, MAIN));

        assertThat(read).isEqualTo(new Fitness(true, Set.of(CRM)));
        assertThat(FitnessPeers.encode(read, Set.of(CRM, MAIN)))
                .asString(StandardCharsets.UTF_8)
                .startsWith(RELEASED)
                .doesNotContain("source.crm");
    }

    @Test
    void shouldTellOfSinksAndOfSourcesThatTheAnsweringNodeDoesNotKnow() {
        Worker sink = new Worker(Worker.Kind.SINK, "copy");

        byte[] answer = FitnessPeers.encode(new Fitness(false, Set.of(sink)), Set.of(MAIN));

        assertThat(FitnessPeers.decode(answer, Set.of(CRM, MAIN))).isEqualTo(new Fitness(false, Set.of(sink, CRM)));
    }
}
