package dev.penstock.broker.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BodyPiecesTest {

    private final BodyPieces body = new BodyPieces(Stream.of("", "abc", "", "", "d", "efghijk", "")
            .map(piece -> piece.getBytes(US_ASCII))
            .toList());

    private String take(int maxBytes) {
        ByteBuf taken = body.take(UnpooledByteBufAllocator.DEFAULT, maxBytes);
        String text = taken.toString(US_ASCII);
        taken.release();
        return text;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 11, 12})
    void shouldFillEachBufferWhereverThePiecesEnd(int maxBytes) {
        for (int at = 0; at < 11; at += maxBytes) {
            assertThat(body.remaining()).isEqualTo(11 - at);
            assertThat(take(maxBytes)).isEqualTo("abcdefghijk".substring(at, Math.min(11, at + maxBytes)));
        }

        assertThat(body.remaining()).isZero();
        assertThat(take(maxBytes)).isEmpty();
    }
}
