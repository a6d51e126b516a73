package dev.penstock.storage.archive;

import static dev.penstock.storage.archive.CatalogTest.drain;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.codec.GoldenFile;
import dev.penstock.storage.command.GoldenVersions;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The archive has three files of three events. The event at offset n was committed at second n + 1, with the LSN 8 * (n + 1). */
class ArchiveTest {

    private static final String HISTORY = FileName.history(new UUID(1, 2), 3);
    private static final Numbering NUMBERING = new Numbering(new Numbering.PositionIds(0, 0, 5), false, List.of());
    private static final EventSubject ORDERS = EventSubject.table("public", "orders", List.of("id"));
    private static final Scratch SCRATCH = Scratch.ofThisMachine();

    private final MemoryTarget target = new MemoryTarget();
    private final List<ArchiveFile> files = new ArrayList<>();

    @BeforeEach
    void write() throws IOException {
        ArchiveProgress progress = ArchiveProgress.none(0);
        for (long from = 0; from < 9; from += 3) {
            files.add(write(from, HISTORY, progress.predecessors(HISTORY, from)));
            progress = progress.uploading(files.get(files.size() - 1)).uploaded();
        }
    }

    /** The compressed bytes may differ between versions of zlib, so only what they contain is compared. */
    @Test
    void shouldReadAndWriteTheGoldenFiles() throws IOException {
        MemoryTarget golden = new MemoryTarget();
        GoldenFile.lines(
                        "archive-1.txt",
                        () -> target.files.entrySet().stream()
                                .map(file ->
                                        file.getKey() + " " + HexFormat.of().formatHex(file.getValue()))
                                .toList())
                .forEach(line ->
                        golden.files.put(line.split(" ", 2)[0], HexFormat.of().parseHex(line.split(" ", 2)[1])));
        Archive archive = open(golden);

        assertThat(ArchiveCheck.of(archive, 0, Assertions::fail, Assertions::fail))
                .isEqualTo(new ArchiveCheck(3, 9, 0));
        for (int i = 0; i < 3; i++) {
            ArchiveFile file = archive.describe(archive.at(3L * i).orElseThrow());
            assertThat(file.encoded()).isEqualTo(golden.files.get(file.name().description()));
            assertThat(file)
                    .usingRecursiveComparison()
                    .ignoringFields("events", "index")
                    .isEqualTo(files.get(i));
            for (FileName.Kind kind : FileName.Kind.values()) {
                assertThat(content(archive, file.part(kind)))
                        .isEqualTo(content(open(target), files.get(i).part(kind)));
            }
            assertThat(IndexReader.versionsIn(archive, file)).containsExactly(version());
            assertThat(events(archive, file, 0, 9))
                    .usingRecursiveComparison()
                    .isEqualTo(List.of(event(3L * i), event(3L * i + 1), event(3L * i + 2)));
        }
    }

    @Test
    void shouldHaveOneLineForEachEventAndCutABatchAtTheRange() throws IOException {
        Archive archive = open(target);

        assertThat(new String(content(archive, files.get(1).events()), UTF_8).lines())
                .hasSize(3);
        assertThat(events(archive, files.get(1), 4, 5))
                .usingRecursiveComparison()
                .isEqualTo(List.of(event(4)));
    }

    @Test
    void shouldNameEachFileThatIsMissingDamagedOrSurplus() throws IOException {
        String surplus = files.get(2).name().of(FileName.Kind.EVENTS, "0".repeat(16));
        target.files.remove(files.get(0).index().name());
        target.files.remove(files.get(1).name().description());
        target.files.get(files.get(2).events().name())[20] ^= 1;
        target.files.put(surplus, new byte[1]);

        assertThat(problems(0))
                .map(problem -> problem.split(" ", 4))
                .map(words -> words[0] + " " + words[2].replaceAll("\\W", ""))
                .containsExactly(
                        files.get(0).index().name() + " missing",
                        files.get(1).name().description() + " missing",
                        files.get(2).events().name() + " damaged",
                        surplus + " events");
        assertThatThrownBy(() -> drain(open(target).files(1, 8)))
                .hasMessageContaining(files.get(1).name().description());
        assertThatThrownBy(() -> open(target).bytesOf(0, 2))
                .hasMessageContaining(files.get(0).index().name());
    }

    @Test
    void shouldNameTheEventsAfterTheLastDescription() throws IOException {
        target.files.remove(files.get(2).name().description());
        List<String> undescribed = new ArrayList<>();

        assertThat(ArchiveCheck.of(open(target), 0, Assertions::fail, undescribed::add))
                .isEqualTo(new ArchiveCheck(2, 6, 0));
        assertThat(undescribed).containsExactly(files.get(2).events().name());
    }

    @Test
    void shouldNoticeEveryChangedByteOfADescription() throws IOException {
        String name = files.get(2).name().description();
        for (int i = 0; i < target.files.get(name).length; i++) {
            target.files.get(name)[i] ^= 1;
            assertThat(problems(0)).containsExactly(name + " is damaged");
            target.files.get(name)[i] ^= 1;
        }
    }

    @Test
    void shouldResolvePositionsOnlyWhereTheArchiveIsWhole() throws IOException {
        target.files.keySet().removeIf(name -> name.contains("0000000000000000-"));
        ArchivePositions positions = new ArchivePositions(open(target));

        for (long offset = 3; offset < 9; offset++) {
            assertThat(positions.resolve(time(offset * 1_000_000 + 1))).isEqualTo(offset);
            assertThat(positions.resolve(lsn(8 * offset + 8))).isEqualTo(offset);
            assertThat(positions.earlierMicros(offset)).isEqualTo(offset * 1_000_000);
        }
        for (StartPosition outside : List.of(
                time(3_000_000),
                time(9_000_001),
                lsn(24),
                lsn(80),
                new StartPosition.AtOffset(2),
                new StartPosition.AtOffset(10))) {
            assertThatThrownBy(() -> positions.resolve(outside)).hasMessageContaining("is not whole at");
        }
        assertThat(problems(0)).singleElement().asString().endsWith("--at 0000000000000003");
        assertThat(problems(3)).isEmpty();
    }

    @Test
    void shouldContinueAfterARestoreOnlyFromAFileWhosePositionWasStored() throws IOException {
        String child = FileName.history(new UUID(4, 5), 3);
        ArchiveProgress backedUp =
                ArchiveProgress.none(0).uploading(files.get(1)).uploaded();
        assertThat(backedUp.predecessors(child, 6).ancestors())
                .containsExactly(files.get(1).name());

        ArchiveFile branch = write(3, child, backedUp.predecessors(child, 3));

        assertThat(drain(Archive.open(target, Optional.of(child), SCRATCH).files(0, 9)))
                .map(ArchiveFile::name)
                .containsExactly(files.get(0).name(), branch.name());
        assertThatThrownBy(() -> open(target)).hasMessageContaining("several histories");
    }

    private ArchiveFile write(long from, String history, ArchiveFile.Predecessors before) throws IOException {
        SourcePosition previous =
                from == 0 ? SourcePosition.ORIGIN : event(from - 1).position();
        try (FileWriter writer = new FileWriter(SCRATCH, from, previous, from * 1_000_000)) {
            writer.add(version());
            for (long offset = from; offset < from + 3; offset++) {
                ChangeEvent event = event(offset);
                BatchHeader header = new BatchHeader(
                        "main",
                        "shop",
                        previous,
                        event.position(),
                        event.position(),
                        event.position().commitLsn(),
                        true,
                        1,
                        0,
                        List.of());
                writer.add(header, skeleton(offset).build(), offset == 4, json(event));
            }
            ArchiveFile file = writer.finish(new FileWriter.Context(
                    history,
                    "main",
                    before,
                    NUMBERING,
                    List.of(new ArchiveFile.Backfill(new TableName("public", "orders"), 0, from))));
            writer.upload(file, target);
            target.write(file.name().description(), file.encoded());
            return file;
        }
    }

    private static StreamTables.Stored version() {
        return new StreamTables.Stored(GoldenVersions.version(4), 0, 0, 17);
    }

    private static ChangeEvent.Builder skeleton(long offset) {
        return new ChangeEvent.Builder(new SourcePosition(1, new Lsn(8 * offset + 8), 0), Action.UPDATE, ORDERS)
                .commitMicros((offset + 1) * 1_000_000)
                .keyHash(offset + 1);
    }

    private static ChangeEvent event(long offset) {
        return skeleton(offset)
                .record(bytes("{\"id\":" + offset + ",\"doc\":\n{\"a\\\"}\":\r\n [1]},\"none\": null}"))
                .changes(bytes(offset % 2 == 0 ? "" : "{\"id\":0}"))
                .key(bytes("{\"id\":" + offset + "}"))
                .unparsed(bytes(offset % 3 == 0 ? "" : "[],\"omitted\":{\"record\":{\"context\":9},\"changes\":{}}"))
                .build()
                .withContext(bytes(offset % 2 == 0 ? "{\"user\":\"ann\"}" : ""));
    }

    private static byte[] json(ChangeEvent event) {
        return bytes("{\"id\":\"I\",\"offset\":\"0\",\"action\":\"update\",\"record\":"
                + text("", event.record(), "null")
                + ",\"changes\":" + text("", event.changes(), "{}")
                + ",\"unchanged\":[],\"metadata\":{\"stream\":\"main\",\"database\":\"shop\",\"schema\":\"public\",\"table\":\"orders\",\"key\":"
                + text("", event.key(), "null")
                + ",\"commit_lsn\":\"0/8\",\"commit_ordinal\":0,\"commit_timestamp\":\"T\",\"xid\":null"
                + text(",\"unparsed\":", event.unparsed(), "") + text(",\"context\":", event.context(), "") + "}}");
    }

    private static String text(String before, byte[] fragment, String whenAbsent) {
        return fragment.length == 0 ? whenAbsent : before + new String(fragment, UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static List<ChangeEvent> events(Archive archive, ArchiveFile file, long from, long to) throws IOException {
        try (IndexReader index = new IndexReader(archive, file);
                FileReader lines = new FileReader(archive, file)) {
            EventBatch batch = lines.read(index.next().orElseThrow(), from, to, size -> {})
                    .orElseThrow()
                    .events();
            return IntStream.range(0, batch.size()).mapToObj(batch::event).toList();
        }
    }

    private static byte[] content(Archive archive, ArchiveFile.Part part) throws IOException {
        try (InputStream in = archive.fetch(part)) {
            return in.readAllBytes();
        }
    }

    private List<String> problems(long start) throws IOException {
        List<String> problems = new ArrayList<>();
        ArchiveCheck check = ArchiveCheck.of(open(target), start, problems::add, Assertions::fail);
        assertThat(problems).hasSize((int) check.problems());
        return problems;
    }

    private static Archive open(MemoryTarget target) throws IOException {
        return Archive.open(target, Optional.empty(), SCRATCH);
    }

    private static StartPosition time(long micros) {
        return new StartPosition.AtTime(micros, StartPosition.UNRESOLVED);
    }

    private static StartPosition lsn(long lsn) {
        return new StartPosition.AtLsn(new Lsn(lsn), StartPosition.UNRESOLVED);
    }
}
