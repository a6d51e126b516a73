package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrimmedTimesTest {

    private static Command append(long lsn, long micros) {
        SourcePosition previous = lsn == 1 ? SourcePosition.ORIGIN : new SourcePosition(1, new Lsn(lsn - 1), 0);
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", previous);
        batch.add(new ChangeEvent.Builder(
                        new SourcePosition(1, new Lsn(lsn), 0),
                        Action.INSERT,
                        EventSubject.table("public", "t", List.of()))
                .commitMicros(micros)
                .build());
        return new Command.Append(1, BatchCodec.encode(batch.build()));
    }

    @Test
    void shouldWriteAndReadTheRowByteForByte() {
        GoldenRun run = new GoldenRun(
                "trimmed-times-v1.txt",
                new KeyRange(new byte[] {0x32}, new byte[] {0x33}),
                List.of(
                        new Command.SourceIntent("main", "shop", "slot", "pub"),
                        new Command.SourceReady(1, "1", 1, Lsn.ZERO),
                        new Command.RaiseFeatureLevel(Feature.TRIMMED_TIMES.level()),
                        new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)),
                        append(1, 0x4711),
                        new RetentionCommand.Trim(1, 9),
                        append(2, 0x4700),
                        new RetentionCommand.Trim(1, 9)));

        run.checkWriting();

        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW 32"))
                .containsExactly("ROW 3200000001 = 010000000000004711");
    }
}
