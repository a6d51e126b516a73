package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.machine.QueueFixture.Sent;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.table.Invariants;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A source can start again under the name of a removed one. */
class DeletedStreamsTest {

    private static final Command.DeleteStream DELETE = new Command.DeleteStream(1);

    private final MachineFixture f = new MachineFixture();

    private void recreate() {
        assertThat(f.apply(new Command.SourceIntent("main", "another", "slot2", "pub2")))
                .isEqualTo(new Reply.SourceOpened(2));
        f.apply(new Command.SourceReady(2, "8", 1, new Lsn(3)));
    }

    private boolean isLogEmpty() {
        try (Cursor cursor = f.store.cursor(ColumnFamily.LOG, new KeyRange(new byte[0], new byte[] {1}))) {
            return !cursor.isValid();
        }
    }

    @Test
    void shouldDeleteALongStreamPieceByPieceAndAllOfItsSource() {
        // given
        f.checkEachStep = false;
        for (int i = 0; i <= TrimHandler.MAX_BATCHES; i++) {
            f.append(100 + i, 1);
        }
        f.apply(new BackfillCommand.StartBackfill(1, "public", "orders", "", 0));
        f.apply(new Command.PauseSource("main", true));

        // when
        Reply first = f.apply(DELETE);
        Reply last = f.apply(DELETE);

        // then
        assertThat(first).isEqualTo(new Reply.Trimmed(1_000, 1_000, List.of(), true));
        assertThat(last).isEqualTo(new Reply.Trimmed(1_001, 1, List.of(), false));
        assertThat(((Rejected) f.apply(DELETE)).reason()).isEqualTo(Rejection.UNKNOWN_STREAM);
        assertThat(isLogEmpty()).isTrue();
        f.restart();
        recreate();
        try (MachineView view = f.machine.openView()) {
            assertThat(view.streams()).singleElement().satisfies(stream -> {
                assertThat(stream.id()).isEqualTo(2);
                assertThat(stream.end()).isZero();
            });
            assertThat(view.source("main").orElseThrow().last()).isEqualTo(SourcePosition.ORIGIN);
            assertThat(view.backfills(1)).isEmpty();
            assertThat(view.pausedSources()).isEmpty();
        }
        Invariants.checkAll(f.store);
    }

    @Test
    void shouldKeepAStreamThatIsWrittenOrRead() {
        f.append(100, 3);
        f.create("readers", Ordering.NONE);
        Reply read = f.apply(DELETE);
        GroupState group = f.group("readers");
        f.apply(new GroupCommand.DeleteGroup(group.id(), group.generation()));
        f.apply(new Command.PutSource(
                "main", new SourceSetup("url", "shop", "slot", "pub", List.of(), "string", "", new byte[0])));
        Reply written = f.apply(DELETE);

        assertThat(read).isInstanceOfSatisfying(Rejected.class, rejected -> {
            assertThat(rejected.reason()).isEqualTo(Rejection.SOURCE_CONFLICT);
            assertThat(rejected.detail()).contains("readers");
        });
        assertThat(((Rejected) written).reason()).isEqualTo(Rejection.SOURCE_CONFLICT);
        assertThat(f.end()).isEqualTo(3);
    }

    @Test
    void shouldFreeWhatWasTrimmedBeforeWithTheNextCheckpoint(@TempDir Path directory) {
        f.append(100, 3);
        f.append(200, 3);
        f.apply(new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)));
        f.apply(new RetentionCommand.Trim(1, 1));
        f.apply(DELETE);
        boolean stillThere = !isLogEmpty();

        f.machine.checkpoint(directory.resolve("after"));

        assertThat(stillThere).isTrue();
        assertThat(isLogEmpty()).isTrue();
    }

    /** Message ids are remembered with offsets, which start again from 0. */
    @Test
    void shouldNotTakeAMessageForOneOfADeletedStream() {
        // given
        GroupCommand.CreateGroup queue = QueueFixture.queue("line", Ordering.KEY);
        f.apply(queue);
        f.apply(QueueFixture.append(SourcePosition.ORIGIN, 100, Sent.of("line", 7), Sent.of("line", 8)));
        GroupState group = f.group("line");
        f.apply(new GroupCommand.DeleteGroup(group.id(), group.generation()));
        f.apply(DELETE);
        f.stampMillis++;
        recreate();
        f.apply(new GroupCommand.CreateGroup("line", 2, queue.start(), queue.config()));

        // when
        Command.Append one = QueueFixture.append(SourcePosition.ORIGIN, 10, Sent.of("line", 7));
        f.apply(new Command.Append(2, one.batch()));
        Command.Append more = QueueFixture.append(f.source().last(), 20, Sent.of("line", 8), Sent.of("line", 7));
        f.apply(new Command.Append(2, more.batch()));

        // then
        try (MachineView view = f.machine.openView()) {
            assertThat(view.batchAt(2, 0).orElseThrow().duplicates()).isEmpty();
            assertThat(view.batchAt(2, 1).orElseThrow().duplicates()).containsExactly(1);
        }
    }
}
