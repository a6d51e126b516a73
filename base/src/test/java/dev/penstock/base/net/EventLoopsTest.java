package dev.penstock.base.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class EventLoopsTest {

    @Test
    void shouldHaveEndedItsThreadsWhenItIsClosed() {
        EventLoops loops = new EventLoops(1);

        loops.close();

        assertThat(loops.acceptor().isTerminated()).isTrue();
        assertThat(loops.workers().isTerminated()).isTrue();
    }

    @Test
    void shouldGiveUpABlockedThreadAfterTheTimeoutOfItsOwner() {
        EventLoops loops = new EventLoops(1, Duration.ofMillis(50));
        Semaphore blocked = new Semaphore(0);
        loops.workers().execute(blocked::acquireUninterruptibly);
        try {
            assertThatIllegalStateException().isThrownBy(loops::close).withMessageContaining("within 50 ms");
        } finally {
            blocked.release();
        }
    }
}
