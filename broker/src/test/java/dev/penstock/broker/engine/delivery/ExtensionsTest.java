package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** For how long a message can be hidden in all, over the real machine. */
class ExtensionsTest {

    private static final long HOUR = TimeUnit.HOURS.toMillis(1);

    private final LocalLog log = new LocalLog();
    private final Events events = Events.open(log);
    private long jumpMillis;
    private final InstantSource wallClock = () -> Instant.ofEpochMilli(log.logTimeMillis() + jumpMillis);
    private final GroupService groups = ServedGroups.over(log, wallClock.withZone(ZoneOffset.UTC), 50);
    private List<String> receipts = List.of();

    @BeforeEach
    void receive() throws Exception {
        groups.create("g", "main", new StartPosition.Earliest(), GroupConfig.defaults())
                .get(40, TimeUnit.SECONDS);
        events.insert(Events.ORDERS, 1);
        receipts = ServedGroups.receipts(
                groups.receive(new ReceiveRequest("g", 1, 0, OptionalLong.of(12 * HOUR), 64 << 20))
                        .get(40, TimeUnit.SECONDS));
    }

    @AfterEach
    void close() {
        groups.close();
    }

    private ItemOutcome extend(long millis, ReceiptRule by) throws Exception {
        return groups.extend("g", receipts, millis, by)
                .get(40, TimeUnit.SECONDS)
                .results()
                .get(0);
    }

    @ParameterizedTest
    @EnumSource(
            value = ReceiptRule.class,
            names = {"STANDARD_QUEUE", "FIFO_QUEUE"})
    void shouldHideAMessageOfAQueueForTwelveHoursInAll(ReceiptRule queue) throws Exception {
        // given
        assertThat(extend(12 * HOUR, queue)).as("at once").isEqualTo(ItemOutcome.OK);

        // when
        log.advance(HOUR);

        // then
        assertThat(extend(12 * HOUR, queue)).isEqualTo(ItemOutcome.TOO_LONG);
        assertThat(extend(10 * HOUR, queue)).isEqualTo(ItemOutcome.OK);
        assertThat(extend(12 * HOUR, ReceiptRule.GROUP)).as("of a group").isEqualTo(ItemOutcome.OK);
    }

    @Test
    void shouldExtendWhateverTheWallClockSays() throws Exception {
        for (long jump : new long[] {-10_000 * HOUR, -HOUR, 13 * HOUR, 10_000 * HOUR}) {
            jumpMillis = jump;

            assertThat(extend(HOUR, ReceiptRule.STANDARD_QUEUE))
                    .as("%s ms", jump)
                    .isEqualTo(ItemOutcome.OK);
        }
    }
}
