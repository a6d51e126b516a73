package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.Batches;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.DeletedStreams;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.DeletedStreamsTable;
import dev.penstock.storage.table.StreamTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** No offset of a deleted stream means an event of a later stream with its name. */
class UsedNamesTest {

    private static final Command UPGRADE = new Command.RaiseFeatureLevel(Feature.USED_NAMES.level());

    private final MachineFixture f = new MachineFixture();

    private StreamState add(String name, int events) {
        int id = ((Reply.SourceOpened) f.apply(new Command.SourceIntent(name, "shop", name, "pub"))).streamId();
        f.apply(new Command.SourceReady(id, "7", 1, new Lsn(5)));
        if (events > 0) {
            f.apply(new Command.Append(id, batch(name, events)));
        }
        return StreamTable.get(f.store, id).orElseThrow();
    }

    private static byte[] batch(String source, int events) {
        return BatchCodec.encode(Batches.transaction(source, SourcePosition.ORIGIN, 1, 100, events));
    }

    private void delete(StreamState stream) {
        f.apply(new Command.DeleteStream(stream.id()));
    }

    @Test
    void shouldAbandonEachFormerOffsetThroughUpgradesRestoresAndWrongClocks() {
        for (int seed = 0; seed < 30; seed++) {
            new UsedNamesTest().live(new Random(seed));
        }
    }

    private void live(Random random) {
        Map<String, List<Long>> known = new HashMap<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            StreamState early = add("s" + i, 3);
            known.put(early.name(), new ArrayList<>(List.of(0L, 1L, 2L)));
            delete(early);
        }
        f.wallMillis = 1_000_000;
        f.apply(UPGRADE);
        for (int step = 0; step < 20; step++) {
            f.wallMillis += random.nextInt(-2, 3);
            if (random.nextInt(10) == 0) {
                f.apply(new HistoryCommand.BeginHistory(new UUID(0, step), "new", ClusterHistory.Kind.RESTORED, "old"));
                f.restart();
            }
            StreamState stream = add("s" + random.nextInt(4), random.nextInt(4));
            List<Long> former = known.computeIfAbsent(stream.name(), _ -> new ArrayList<>());
            assertThat(former)
                    .allMatch(offset -> stream.numbering().skips(offset)
                            && stream.numbering().isAbandoned(offset + 1));
            LongStream.range(0, stream.end()).map(stream::shown).forEach(former::add);
            delete(stream);
        }
    }

    @Test
    void shouldBeginAtZeroWithANameThatHadNoEvents() {
        f.apply(UPGRADE);
        delete(add("used", 1));
        delete(add("empty", 0));

        assertThat(add("empty", 1).shown(0)).isZero();
        assertThat(add("new", 1).shown(0)).isZero();
        assertThat(add("used", 1).shown(0)).isEqualTo(5_000_000);
    }

    @Test
    void shouldNumberAsTheReleaseBeforeUntilTheLevelIsRaised() {
        f.apply(new Command.RaiseFeatureLevel(Feature.USED_NAMES.level() - 1));
        delete(add("used", 1));

        assertThat(add("used", 1).shown(0)).isZero();
        assertThat(DeletedStreamsTable.get(f.store)).isEqualTo(DeletedStreams.NONE);
    }

    @Test
    void shouldTakeEveryNameAsUsedWhenItCannotRememberAll() {
        f.checkEachStep = false;
        f.apply(UPGRADE);
        for (int i = 0; i <= DeletedStreams.MAX_NAMES; i++) {
            delete(add("s" + i, 1));
        }

        assertThat(DeletedStreamsTable.get(f.store).names()).hasSize(DeletedStreams.MAX_NAMES);
        assertThat(add("s" + DeletedStreams.MAX_NAMES, 1).shown(0)).isPositive();
    }

    @Test
    void shouldWriteAndReadTheRowsByteForByte() {
        GoldenRun run = new GoldenRun(
                "deleted-streams-v1.txt",
                new KeyRange(new byte[] {0x03}, new byte[] {0x3b}),
                List.of(
                        UPGRADE,
                        new Command.SourceIntent("main", "shop", "slot", "pub"),
                        new Command.SourceReady(1, "1", 1, Lsn.ZERO),
                        new Command.Append(1, batch("main", 3)),
                        new Command.DeleteStream(1),
                        new Command.SourceIntent("main", "shop", "slot", "pub"),
                        new Command.SourceReady(2, "1", 1, Lsn.ZERO),
                        new Command.Append(2, message(SourcePosition.ORIGIN, 100)),
                        new Command.Append(2, message(new SourcePosition(1, new Lsn(100), 0), 200)),
                        new RetentionCommand.SetRetention(2, new Retention(0, 1, 0)),
                        new RetentionCommand.Trim(2, 1)));

        run.checkWriting();
        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW 3a"))
                .containsExactly("ROW 3a = 01010301046d61696e", "ROW 3a00000002 = 01000101ffffffff0701");
    }

    private static byte[] message(SourcePosition previous, long lsn) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", previous);
        batch.add(new ChangeEvent.Builder(
                        new SourcePosition(1, new Lsn(lsn), 0), Action.MESSAGE, EventSubject.message("note"))
                .build());
        return BatchCodec.encode(batch.build());
    }
}
