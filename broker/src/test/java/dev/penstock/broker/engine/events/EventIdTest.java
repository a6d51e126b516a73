package dev.penstock.broker.engine.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StoredBatch;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Ids by position. {@link EventRendererTest} has those by offset. */
class EventIdTest {

    private static final long MICROS = 1_795_255_200_123_456L;
    private static final Numbering NUMBERING = Numbering.PLAIN.with(new Numbering.PositionIds(0, 0, 0x100));
    private static final SourcePosition AT = new SourcePosition(1, Lsn.parse("16/B374D848"), 3);

    private static byte[] batch(SourcePosition previous, SourcePosition at, long micros, int xid) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", previous);
        batch.add(new ChangeEvent.Builder(at, Action.MESSAGE, EventSubject.message("p"))
                .commitMicros(micros)
                .xid(xid)
                .build());
        return BatchCodec.encode(batch.build());
    }

    private static UUID id(Numbering numbering, long offset, SourcePosition at, long micros, int xid) {
        byte[] encoded = batch(SourcePosition.ORIGIN, at, micros, xid);
        LogBatch batch = new LogBatch(new StoredBatch(1, offset, 1, encoded, 0, 0, 0, 0, 0, List.of(), numbering));
        return EventId.of(new GroupEvent(batch, 0, offset));
    }

    @Test
    void shouldNeverChangeItsBits() {
        assertThat(id(NUMBERING, 7, AT, MICROS, 5)).hasToString("01a1fd8c-697b-8016-b374-d94800000003");
    }

    @Test
    void shouldKeepTheIdOfAChangeAtAnotherOffsetAndInAnotherEpoch() {
        assertThat(id(NUMBERING, 107, new SourcePosition(2, AT.commitLsn(), 3), MICROS, 5))
                .isEqualTo(id(NUMBERING, 7, AT, MICROS, 5));
    }

    @Test
    void shouldKeepTheIdOfAMessageWithoutATransactionThatIsReadLater() {
        assertThat(id(NUMBERING, 7, AT, MICROS + 60_000_000, 0)).isEqualTo(id(NUMBERING, 7, AT, MICROS, 0));
    }

    @Test
    void shouldGiveOtherChangesAtTheSameOffsetOtherIds() {
        assertThat(List.of(3L, 4L, 3 + (1L << 32)))
                .map(ordinal -> id(NUMBERING, 7, new SourcePosition(1, AT.commitLsn(), ordinal), MICROS, 5))
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldKeepTheIdsFromBeforeTheHistory() {
        for (Numbering.PositionIds later :
                List.of(new Numbering.PositionIds(8, 0, 1), new Numbering.PositionIds(0, MICROS + 1, 1))) {
            assertThat(id(NUMBERING.with(later), 7, AT, MICROS, 5)).isEqualTo(EventId.of(MICROS, 1, 7));
        }
    }

    @Test
    void shouldLeadToItsEventInEveryEpochAndAtEveryLsn() {
        LocalLog log = new LocalLog();
        Events.open(log);
        Restores.found(log);
        SourcePosition high = new SourcePosition(1, new Lsn(5L << 47), 0);
        SourcePosition resumed = new SourcePosition(2, AT.commitLsn(), 3);
        log.submit(List.of(
                        new Command.Append(1, batch(SourcePosition.ORIGIN, AT, MICROS, 5)),
                        new Command.StopSource(1, AT, "gap", batch(AT, high, MICROS, 6)),
                        new Command.ResumeSource(1, high, 2, "slot", "8", 1, new Lsn(1)),
                        new Command.Append(1, batch(high, resumed, MICROS + 1_000, 7))))
                .join();

        try (StreamScan scan = StreamScan.open(log, "main", () -> false)) {
            for (long offset = 0; offset < 3; offset++) {
                assertThat(scan.event(EventId.of(scan.event("" + offset)).toString())
                                .offset())
                        .isEqualTo(offset);
            }
        }
    }
}
