package dev.penstock.peers.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("peers")
class TallyTest {

    @Test
    void shouldNotLetRepeatedMessagesStandInForAMissingOne() {
        Tally tally = new Tally(10, 2, new AtomicLong()::incrementAndGet);

        LongStream.of(10, 10, 9).forEach(tally::received);

        assertThat(tally.awaitsMore()).isTrue();
        assertThat(tally).hasToString("1 of 2 messages (2 repeated)");

        tally.received(11);

        assertThat(tally.awaitsMore()).isFalse();
    }
}
