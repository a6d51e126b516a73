package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.kv.KeyRange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Proxies, client certificates and long timeouts of webhooks in the log and in the state, byte for byte. */
class GoldenWebhookTransportsTest {

    private static final GoldenRun RUN =
            GoldenRun.retired("webhook-transports-v1.txt", new KeyRange(new byte[] {0x1c}, new byte[] {0x1e}));

    @Test
    void shouldReadTheRecordedCommandsToTheRecordedRows() {
        List<String> recorded = RUN.checkReading();

        assertThat(recorded)
                .filteredOn(line -> line.startsWith("ROW 1d"))
                .map(line -> line.split(" ", 3)[1])
                .containsExactly("1d00000001", "1d00000004");
    }
}
