package dev.penstock.storage.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeysTest {

    @Test
    void shouldCompareAsUnsignedBytes() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] one = new byte[random.nextInt(35)];
            random.nextBytes(one);
            byte[] other = Arrays.copyOf(one, random.nextBoolean() ? one.length : random.nextInt(35));
            if (other.length > 0 && random.nextBoolean()) {
                other[random.nextInt(other.length)] = (byte) random.nextInt();
            }

            assertThat(Integer.signum(Keys.compare(one, other)))
                    .isEqualTo(Integer.signum(Arrays.compareUnsigned(one, other)));
        }
    }
}
