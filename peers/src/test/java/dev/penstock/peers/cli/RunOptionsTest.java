package dev.penstock.peers.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.peers.systems.Contender;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("peers")
class RunOptionsTest {

    @Test
    void shouldMeasureOnlyWhatIsNamed() throws IOException {
        RunOptions options = RunOptions.parse("nats-fsync", "--parts", "drain,failover", "postgres");

        assertThat(options.systems).containsExactly(Contender.NATS_FSYNC, Contender.POSTGRES);
        assertThat(options.parts).containsExactly(RunOptions.Part.DRAIN, RunOptions.Part.FAILOVER);
    }

    @Test
    void shouldRunOnlyTheHeadlineByDefault() throws IOException {
        RunOptions options = RunOptions.parse();

        assertThat(options.systems(RunOptions.Setup.PRODUCTION))
                .containsExactly(Contender.PENSTOCK, Contender.KAFKA_PLAIN);
        assertThat(options.systems(RunOptions.Setup.PLAIN)).isEmpty();
    }

    @Test
    void shouldAcceptReleasedCommandLines() throws IOException {
        RunOptions options = RunOptions.parse("penstock", "bare-loop", "--parts", "changes,order,webhooks");

        assertThat(options.systems(RunOptions.Setup.PRODUCTION)).containsExactly(Contender.PENSTOCK);
        assertThat(options.systems(RunOptions.Setup.PLAIN)).containsExactly(Contender.PENSTOCK, Contender.BARE_LOOP);
        assertThat(RunOptions.parse("nats").parts).contains(RunOptions.Part.DRAIN, RunOptions.Part.FAILOVER);
    }

    @Test
    void shouldListTheSystemsIfOneIsUnknown() {
        assertThatThrownBy(() -> RunOptions.parse("rabbit")).hasMessageContainingAll("rabbitmq", "'rabbit'");
        assertThatThrownBy(() -> RunOptions.parse("kafka", "rabbit")).hasMessageContainingAll("rabbitmq", "'rabbit'");
    }

    @Test
    void shouldNameAllProblemsAtOnce() {
        assertThatThrownBy(
                        () -> RunOptions.parse("--rounds=0", "--parts=restart", "--data-dir=missing", "nats", "nats"))
                .hasMessageContainingAll(
                        "1 to 100 for --rounds, but got 0", "needs the part drain", "--data-dir", "each system once");
    }
}
