package dev.penstock.broker.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.WebSocketHandshake;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A WebSocket in memory, whose client takes what the test lets it. */
class WebSocketConnectionTest {

    private static final byte[] PING = {(byte) 0x89, (byte) 0x80, 0, 0, 0, 0};

    /** A client is stalled if it took nothing between two checks. */
    private static final HttpLimits LIMITS = HttpLimits.defaults()
            .withTimes(Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ZERO);

    private final HttpCounters counters = new HttpCounters();

    private static final class Client implements Response.Listener {
        @Override
        public void received(String text) {}

        @Override
        public void closed() {}

        @Override
        public int closeCode() {
            return WebSocketHandshake.COME_AGAIN;
        }
    }

    private WebSocketConnection connection(Response.Feed feed) {
        return new WebSocketConnection(Response.empty(101).followedBy(feed).heardBy(new Client()), LIMITS, counters);
    }

    @Test
    void shouldCloseWhenTheFeedThrows() {
        EmbeddedChannel channel = new EmbeddedChannel();

        channel.pipeline().addLast(connection(() -> {
            throw new IllegalStateException("no view");
        }));
        channel.runPendingTasks();

        ByteBuf close = channel.readOutbound();
        assertThat(close.getUnsignedByte(0)).isEqualTo((short) 0x88);
        assertThat(close.getUnsignedShort(2)).isEqualTo(WebSocketHandshake.COME_AGAIN);
        assertThat(channel.isActive()).isFalse();
        channel.finishAndReleaseAll();
    }

    @ParameterizedTest
    @CsvSource({
        "an unmasked frame, 810161, 1002",
        "a reserved bit, c1800000000000, 1002",
        "text that is not UTF-8, 818100000000ff, 1007",
        "a binary message, 828000000000, 1003",
        "a character in two fragments and then a close, 018100000000c3808100000000a48882000000000fa0, 4000",
    })
    void shouldCloseWithTheCodeOfTheCause(String cause, String frames, int code) {
        EmbeddedChannel channel = new EmbeddedChannel(connection(CompletableFuture::new));

        channel.writeInbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex(frames)));

        ByteBuf close = channel.readOutbound();
        assertThat(close.getUnsignedShort(2)).as(cause).isEqualTo(code);
        channel.finishAndReleaseAll();
    }

    @Test
    void shouldCloseAClientThatSendsPingsAndReadsNothing() {
        EmbeddedChannel channel = new EmbeddedChannel(connection(CompletableFuture::new)) {
            @Override
            protected void doWrite(ChannelOutboundBuffer out) {
                // The client's window is full.
            }
        };
        channel.freezeTime();
        channel.writeInbound(Unpooled.wrappedBuffer(PING));
        channel.advanceTimeBy(LIMITS.tickMillis(), TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        for (int i = 0; i < 10_000; i++) {
            channel.writeInbound(Unpooled.wrappedBuffer(PING));
        }
        assertThat(channel.unsafe().outboundBuffer().size()).isLessThan(1_000);

        channel.advanceTimeBy(LIMITS.tickMillis(), TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();

        assertThat(counters.hits(HttpCounters.Limit.WRITE_STALL)).isEqualTo(1);
        assertThat(channel.isActive()).isFalse();
        channel.finishAndReleaseAll();
    }
}
