package dev.penstock.replicator.postgres.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SocketInputTest {

    private static final String SENT = "each of these bytes has to arrive";

    /** Every other read times out although bytes are available, as that of a socket does if its thread is preempted. */
    private static final class Preempted extends FilterInputStream {

        private int reads;

        Preempted() {
            super(new ByteArrayInputStream(SENT.getBytes(US_ASCII)));
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (++reads % 2 == 0) {
                throw new SocketTimeoutException();
            }
            return super.read(into, from, Math.min(length, 7));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 8 << 10, 64 << 10})
    void shouldLoseNothingWhenAReadTimesOut(int length) throws IOException {
        InputStream input = new SocketInput(new Preempted());
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        byte[] part = new byte[length];

        for (int count = 0; count >= 0; ) {
            received.write(part, 0, count);
            try {
                count = input.read(part);
            } catch (SocketTimeoutException e) {
                count = 0;
            }
        }

        assertThat(received.toString(US_ASCII)).isEqualTo(SENT);
    }
}
