package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.Batches;
import dev.penstock.storage.codec.GoldenFile;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.Transaction.Checks;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.table.RangeManifest;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A released log with dead letters gives the recorded replies, digests, rows and manifest on any version. */
class GoldenDeadLettersTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final String LOG = "dead-letters-log-v1.txt";
    private static final String ROWS = "dead-letters-rows-v1.txt";

    /**
     * One dead letter is kept, one redriven and leased, one dropped; one message is exhausted; a deleted group's dead
     * letter waits for a sweep.
     */
    private static List<Replica.Logged> log() {
        MachineFixture f = new MachineFixture();
        f.append(100, 8);
        f.create("jobs", Ordering.NONE);
        f.create("by-key", Ordering.KEY);
        f.create("gone", Ordering.NONE);
        for (String group : List.of("jobs", "by-key", "gone")) {
            f.maxDeliveries(group, 1);
        }
        List<LeaseRef> jobs = f.grant("jobs", 5, 1000);
        List<LeaseRef> keyed = f.grant("by-key", 2, 1000, 7, 0, 8, 7);
        List<LeaseRef> gone = f.grant("gone", 1, 1000);
        f.wallMillis += 1500;
        f.nack("jobs", jobs.subList(0, 4), 0);
        f.nack("by-key", keyed.subList(0, 1), 0);
        f.nack("gone", gone, 0);
        f.moveToDeadLetters("jobs", 0, 1, 2);
        f.moveToDeadLetters("by-key", 0);
        f.moveToDeadLetters("gone", 0);
        f.redrive("jobs", 1);
        f.retry("jobs", 5000, MachineFixture.redriven(1));
        f.redrive("by-key", 3);
        f.drop("jobs", 2);
        f.apply(new GroupCommand.DeleteGroup(
                f.group("gone").id(), f.group("gone").generation()));
        f.apply(new DeadLetterCommand.DeadLetter(
                f.group("jobs").id(),
                f.group("jobs").generation(),
                List.of(new DeadLetterCommand.Dead(0, "max_deliveries", payload("main")))));
        f.apply(new Command.Mark());
        return f.log;
    }

    private static byte[] payload(String source) {
        return BatchCodec.encode(Batches.transaction(source, SourcePosition.ORIGIN, 1, 100, 1));
    }

    private static List<String> written() {
        return GoldenLog.replay(new Machine(new InMemoryStore(), Checks.FULL), log());
    }

    private static List<String> rows(InMemoryStore store) {
        List<String> rows = GoldenLog.rows(store);
        rows.add("MANIFEST " + HEX.formatHex(RangeManifest.of(store).encode()));
        return rows;
    }

    @Test
    void shouldReplayTheRecordedLogToTheRecordedRows() {
        List<String> recorded = GoldenFile.lines(LOG, GoldenDeadLettersTest::written);
        InMemoryStore store = new InMemoryStore();

        assertThat(GoldenLog.replay(new Machine(store, Checks.FULL), GoldenLog.parse(recorded)))
                .isEqualTo(recorded);

        GoldenFile.check(ROWS, rows(store));
        assertThat(rows(store))
                .as("rows of dead letters and of messages that are dying")
                .anyMatch(row -> row.startsWith("STATE 14"))
                .anyMatch(row -> row.startsWith("STATE 15"));
    }

    @Test
    void shouldWriteTheRecordedLogByteForByte() {
        assertThat(written()).isEqualTo(GoldenFile.lines(LOG, GoldenDeadLettersTest::written));
    }
}
