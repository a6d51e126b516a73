package dev.penstock.replicator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.storage.model.Lsn;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LargeTransactionWatchTest {

    private static final Lsn END = Lsn.parse("1/0");

    private final LargeTransactionWatch watch = new LargeTransactionWatch();

    private static HealthWatch.Seen seen(long askedNanos, String waitsFor, long spilledBytes) {
        var sender = new SourceProbe.WalSender(1, waitsFor, List.of(), spilledBytes);
        return new HealthWatch.Seen(
                new SourceProbe.Health(OptionalLong.empty(), END, false, Optional.empty(), -1, -1, sender), askedNanos);
    }

    @Test
    void shouldNameALargeTransactionUntilItsCommit() {
        watch.begin(0);
        watch.arrived(-1, 40_000, 0);
        assertThat(watch.note(null, Lsn.ZERO)).isEmpty();

        watch.arrived(-1, 50_000, TimeUnit.SECONDS.toNanos(3));
        assertThat(watch.note(null, Lsn.ZERO)).contains("xid 4294967295, 50,000 changes in 3 s");

        watch.commit();
        assertThat(watch.note(null, Lsn.ZERO)).isEmpty();
    }

    @Test
    void shouldTellOfDecodingOnlyWhilePostgresSpillsAndTheStreamIsBehind() {
        assertThat(watch.note(seen(1, "", 100), Lsn.ZERO)).isEmpty();
        assertThat(watch.note(seen(2, "", 200), Lsn.ZERO)).contains("decoding a large transaction");
        assertThat(watch.note(seen(2, "", 200), Lsn.ZERO)).isNotEmpty();
        assertThat(watch.note(seen(2, "", 200), END)).isEmpty();
        assertThat(watch.note(seen(3, "", 200), Lsn.ZERO)).isEmpty();
        assertThat(watch.note(seen(4, "Client/WalSenderWaitForWal", 300), Lsn.ZERO))
                .isEmpty();
    }
}
