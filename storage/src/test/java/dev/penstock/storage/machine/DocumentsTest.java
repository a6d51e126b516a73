package dev.penstock.storage.machine;

import static dev.penstock.storage.command.GoldenDocuments.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.command.DocumentCommand;
import dev.penstock.storage.command.GoldenDocuments;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.DocumentShape;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.LinkPage;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.OverdueRows;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerControl;
import dev.penstock.storage.model.TimerProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Definitions, progress and links of documents in the machine, and their stored bytes. */
class DocumentsTest {

    private static final List<Command> OPENING = List.of(
            new Command.SourceIntent("main", "shop", "slot", "pub"), new Command.SourceReady(1, "7", 1, new Lsn(5)));
    private static final byte[] NO_BATCH = {};
    private static final EventSubject SUBJECT = new EventSubject(
            EventSubject.Type.TABLE, "documents", "order_docs", List.of("id"), 1, Optional.empty(), true);

    private final Machine machine = new Machine(new InMemoryStore(), Transaction.Checks.FULL);
    private long id;

    @BeforeEach
    void define() {
        OPENING.forEach(this::apply);
        apply(new DocumentCommand.PutDocuments(1, ORDERS, false));
        id = stored().id();
    }

    @Test
    void shouldStoreDocumentsOnlyWithTheProgressThatFollows() {
        assertThat(append(99, progress(10), batch())).isInstanceOf(Reply.Rejected.class);
        assertThat(append(id, progress(10), batch())).isEqualTo(new Reply.Appended(0, 1));
        assertThat(append(10, progress(11), batch())).isInstanceOf(Reply.Duplicate.class);

        assertThat(stored().progress().token()).isEqualTo(10);
        byte[] encoded = read(view -> view.batchAt(1, 0)).orElseThrow().encoded();
        assertThat(BatchCodec.header(encoded).subjects()).containsExactly(SUBJECT);
    }

    @Test
    void shouldBuildAgainOnlyForAnotherTreeOrOnRequest() {
        append(id, progress(10), NO_BATCH);

        apply(new DocumentCommand.PutDocuments(
                1, new DocumentDefinition(ORDERS.name(), ORDERS.root(), 1, "other"), false));
        assertThat(stored().isBuilding()).isFalse();

        apply(new DocumentCommand.PutDocuments(1, ORDERS, true));
        assertThat(stored().isBuilding()).isTrue();
        assertThat(stored().progress().problem()).isEmpty();
    }

    @Test
    void shouldKeepTheProgressOfARemovedDefinitionFromItsSuccessor() {
        apply(new DocumentCommand.RemoveDocuments(1, ORDERS.name()));
        apply(new DocumentCommand.PutDocuments(1, ORDERS, false));

        assertThat(append(id, progress(10), batch())).isInstanceOf(Reply.Appended.class);

        assertThat(stored().progress().revision()).isZero();
    }

    @Test
    void shouldSweepTheLinksThatAreNoLongerUsed() {
        append(id, GoldenDocuments.progress(10, 0, 7), NO_BATCH);
        append(10, GoldenDocuments.progress(11, 0, 8), NO_BATCH);

        assertThat(apply(new Command.Sweep(1))).isEqualTo(new Reply.Swept(1, true));
        assertThat(apply(new Command.Sweep(9))).isEqualTo(new Reply.Swept(1, false));
        assertThat(links(7)).isEmpty();
        assertThat(links(8)).containsExactly(2);

        apply(new Command.DeleteStream(1));
        apply(new Command.Sweep(9));
        assertThat(links(8)).isEmpty();
    }

    @Test
    void shouldHoldUnreadEventsUnlessTheDefinitionIsBroken() {
        apply(new RetentionCommand.SetRetention(1, new Retention(0, 1, 1 << 20)));
        append(id, progress(10), batch());
        assertThat(trim()).isZero();

        append(10, progress(11).withProblem(Optional.of(new DocumentProgress.Problem(true, "dropped", 0))), NO_BATCH);

        assertThat(trim()).isEqualTo(1);
    }

    @Test
    void shouldStoreConditionsAndSentDocumentsByteForByte() {
        DocumentTree open = new DocumentTree(
                "items",
                new TableName("public", "items"),
                List.of(),
                true,
                List.of(new DocumentTree.Join("order_id", "id")),
                List.of(),
                Optional.of(new DocumentTree.Condition("(not gone)", List.of("gone"))),
                Optional.empty());
        DocumentDefinition definition = new DocumentDefinition(
                "docs", DocumentTree.root(new TableName("public", "orders"), List.of(), List.of(open)), 0, "");
        DocumentProgress progress = new DocumentProgress(
                9,
                1,
                2,
                0,
                DocumentShape.NONE,
                true,
                List.of(),
                DocumentProgress.Oversized.NONE,
                Optional.empty(),
                new DocumentProgress.Sent(5, 6, true, false, List.of(7L)),
                Optional.empty());
        List<Command> commands = new ArrayList<>(OPENING);
        commands.add(new DocumentCommand.PutDocuments(1, definition, false));
        commands.add(new DocumentCommand.AppendDocuments(1, "docs", 3, 3, progress, List.of(), NO_BATCH));
        GoldenRun run =
                new GoldenRun("sent-documents-v1.txt", new KeyRange(new byte[] {0x2c}, new byte[] {0x2d}), commands);

        run.checkWriting();

        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW"))
                .singleElement()
                .asString()
                .endsWith("0000000000000007");
    }

    @Test
    void shouldWriteAndReadATimerByteForByte() {
        GoldenRun run = timerRun("timers-v1.txt", TimerControl.NONE, timer -> timer);

        run.checkWriting();

        assertThat(run.checkReading()).anyMatch(line -> line.startsWith("ROW") && line.endsWith("8000000000000000"));
    }

    @Test
    void shouldWriteAndReadHeldRowsByteForByte() {
        TimerControl control = new TimerControl(86_400_000, true, 3, 2, false, false);
        GoldenRun run = timerRun(
                "held-rows-v1.txt",
                control,
                timer -> timer.under(control)
                        .holding(new OverdueRows(3, 17, List.of("id=7"), 5))
                        .lackingIndex(true));

        run.checkWriting();

        assertThat(run.checkReading())
                .anyMatch(line -> line.startsWith("ROW") && line.endsWith("0311010469643d370501"));
    }

    private static GoldenRun timerRun(String file, TimerControl control, UnaryOperator<TimerProgress> further) {
        long since = 1_795_255_200_123_456L;
        DocumentTree root = GoldenDocuments.ORDERS
                .root()
                .timed(
                        Optional.of(new DocumentTree.Condition("(not paid)", List.of("paid"))),
                        new Timer(
                                new Timer.Settings(
                                        "ends_at", Duration.ofDays(-3).toMillis(), "Asia/Tokyo", true),
                                since,
                                control));
        TimerProgress timer = TimerProgress.first(new TimerProgress.Basis(since, 1, 2, 3))
                .reaching(since + 1_000_000, 4)
                .on(new TimerProgress.Basis(since, 5, 6, 3));
        DocumentProgress progress = new DocumentProgress(
                9,
                1,
                2,
                0,
                DocumentShape.NONE,
                false,
                List.of(),
                DocumentProgress.Oversized.NONE,
                Optional.empty(),
                new DocumentProgress.Sent(5, 6, true, false, List.of()),
                Optional.of(further.apply(timer)));
        List<Command> commands = new ArrayList<>(OPENING);
        commands.add(new DocumentCommand.PutDocuments(1, new DocumentDefinition("ends", root, 0, ""), false));
        commands.add(new DocumentCommand.AppendDocuments(1, "ends", 3, 3, progress, List.of(), NO_BATCH));
        return new GoldenRun(file, new KeyRange(new byte[] {0x2c}, new byte[] {0x2d}), commands);
    }

    @Test
    void shouldWriteAndReadCommandsAndRowsByteForByte() {
        List<Command> commands = new ArrayList<>(OPENING);
        commands.addAll(GoldenDocuments.commands());
        TableColumn lines =
                new TableColumn(2, "lines", ColumnType.joined(List.of(new TableColumn(1, "sku", ColumnType.TEXT))));
        commands.add(new VersionCommand.AppendVersions(
                1,
                SourcePosition.ORIGIN,
                List.of(new TableVersion(1, 1, ORDERS.table(), List.of(lines), List.of())),
                batch()));
        GoldenRun run = new GoldenRun("documents-v1.txt", new KeyRange(new byte[] {0x2a}, new byte[] {0x2e}), commands);

        run.checkWriting();
        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW"))
                .hasSize(4);
    }

    private static DocumentProgress progress(long token) {
        return GoldenDocuments.progress(token, 0, 7);
    }

    private static byte[] batch() {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
        batch.add(new ChangeEvent.Builder(new SourcePosition(1, new Lsn(100), 0), Action.READ, SUBJECT).build());
        return BatchCodec.encode(batch.build());
    }

    private Reply append(long previousToken, DocumentProgress progress, byte[] batch) {
        List<LinkPage> pages = List.of(new LinkPage(1, new byte[] {1}), new LinkPage(2, new byte[] {2}));
        return apply(new DocumentCommand.AppendDocuments(1, ORDERS.name(), id, previousToken, progress, pages, batch));
    }

    private long trim() {
        return ((Reply.Trimmed) apply(new RetentionCommand.Trim(1, 10))).earliest();
    }

    private byte[] links(long set) {
        return read(view -> view.links(set, 2));
    }

    private DocumentState stored() {
        return read(view -> view.documents(1, ORDERS.name())).orElseThrow();
    }

    private <T> T read(Function<MachineView, T> reading) {
        try (MachineView view = machine.openView()) {
            return reading.apply(view);
        }
    }

    private Reply apply(Command command) {
        byte[] entry = CommandCodec.envelope(1, 0, 0, List.of(CommandCodec.encodeCommand(command)));
        return machine.apply(1, machine.appliedIndex() + 1, entry).replies().get(0);
    }
}
