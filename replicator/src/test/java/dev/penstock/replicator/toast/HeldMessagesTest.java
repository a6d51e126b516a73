package dev.penstock.replicator.toast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.ChangeFeed.Arrival;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.toast.HeldMessages.Held;
import dev.penstock.storage.model.Lsn;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HeldMessagesTest {

    @Test
    void shouldKeepItsMessagesAndItsLimitWhileTheFileIsUsedAgainAndAgain() throws SourceFault {
        Random random = new Random(1);
        Queue<Held> expected = new ArrayDeque<>();
        long place = 0;
        try (HeldMessages held = new HeldMessages(5 << 20)) {
            for (int round = 0; round < 30; round++) {
                while (held.makeRoom()) {
                    byte[] raw = new byte[random.nextInt(400_000)];
                    random.nextBytes(raw);
                    place++;
                    Held one = new Held(
                            place, Arrival.KEEPALIVE, null, ByteBuffer.wrap(raw), -place, new Lsn(place), round > 9);
                    held.add(one);
                    expected.add(one);
                }
                assertThat(expected.stream().mapToLong(Held::bytes).sum() >> 20).isBetween(18L, 24L);

                List<Held> shown = new ArrayList<>();
                held.showFrom(place - 19, shown::add);
                assertThat(shown).isEqualTo(List.copyOf(expected).subList(expected.size() - 20, expected.size()));

                for (int count = round % 10 == 9 ? expected.size() : 12; count > 0; count--) {
                    assertThat(held.poll()).isEqualTo(expected.remove());
                }
            }
            assertThat(held.poll()).isNull();
        }
    }
}
