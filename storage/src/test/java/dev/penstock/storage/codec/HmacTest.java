package dev.penstock.storage.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Random;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HmacTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 32, 63, 64, 65, 200})
    void shouldGiveTheCodesOfTheJdk(int keyBytes) throws GeneralSecurityException {
        byte[] text = new byte[200];
        new Random(keyBytes).nextBytes(text);
        byte[] key = Arrays.copyOf(text, keyBytes);
        Mac jdk = Mac.getInstance("HmacSHA256");
        jdk.init(new SecretKeySpec(key, "HmacSHA256"));
        Hmac hmac = new Hmac(key);

        for (int length = 0; length < text.length; length++) {
            assertThat(hmac.of(text, length)).isEqualTo(jdk.doFinal(Arrays.copyOf(text, length)));
        }
    }
}
