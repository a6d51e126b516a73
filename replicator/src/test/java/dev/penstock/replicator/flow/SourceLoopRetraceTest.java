package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A restored source meets the message of a backfill of the lost cluster. */
class SourceLoopRetraceTest extends SourceLoopFixture {

    private void commitSeveral() {
        for (int i = 0; i < 10; i++) {
            walsender.commitSomething();
        }
    }

    @Test
    void shouldDivergeBetweenTheChangesAroundTheMessage() {
        stream();
        log.retraces = true;
        commitSeveral();
        int before = walsender.expected().size();
        walsender.markForAnother();
        commitSeveral();

        pass(10);

        assertThat(log.divergedAt).isEqualTo(before);
        assertThat(log.events()).hasSameSizeAs(walsender.expected());
    }

    @Test
    void shouldMeetTheMessageAgainIfTheLogHasNotDiverged() {
        stream();
        log.retraces = true;
        gate.failing = true;
        walsender.markForAnother();
        commitSeveral();
        untilRetrying();

        gate.failing = false;
        pass(60);

        assertThat(log.divergedAt).isZero();
        assertThat(log.events()).hasSameSizeAs(walsender.expected());
    }
}
