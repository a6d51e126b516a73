package dev.penstock.storage.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ReplayCodec;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StartPosition;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stored form of the filter of a replay, which its command and its row share. */
class ReplayFilterTest {

    @Test
    void shouldStoreTheFilterAfterTheFlags() {
        StartPosition start = new StartPosition.AtOffset(0);
        Replay.Request request = new Replay.Request(
                start, start, "", Replay.Way.TO_PRESENT, true, new EventFilter(List.of("a"), List.of("b"), "c"));

        byte[] bytes = ReplayCodec.writeRequest(new ByteWriter(32), request).toBytes();

        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("030003000002030101610101620163");
        assertThat(ReplayCodec.readRequest(new ByteReader("request", bytes))).isEqualTo(request);
    }
}
