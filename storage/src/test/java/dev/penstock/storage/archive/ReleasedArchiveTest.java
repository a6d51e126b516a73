package dev.penstock.storage.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.codec.GoldenFile;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.TableColumn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** This version reads the archive that a node of 0.8.0 wrote. The README of the released states describes what it has. */
class ReleasedArchiveTest {

    private final MemoryTarget target = new MemoryTarget();
    private Archive archive;

    @BeforeEach
    void open() throws IOException {
        for (String line : GoldenFile.lines("archive-8da2b9e5.txt", List::of)) {
            String[] file = line.split(" ", 2);
            target.files.put(file[0], HexFormat.of().parseHex(file[1]));
        }
        archive = Archive.open(target, Optional.empty(), Scratch.ofThisMachine());
    }

    @Test
    void shouldFindItWholeAndWriteTheSameDescriptions() throws IOException {
        assertThat(ArchiveCheck.of(archive, 0, Assertions::fail, Assertions::fail))
                .isEqualTo(new ArchiveCheck(3, 11, 0));
        for (ArchiveFile file : files()) {
            assertThat(file.encoded()).isEqualTo(target.files.get(file.name().description()));
        }
    }

    @Test
    void shouldReadItsEvents() throws IOException {
        List<ChangeEvent> events = new ArrayList<>();
        for (ArchiveFile file : files()) {
            try (IndexReader index = new IndexReader(archive, file);
                    FileReader lines = new FileReader(archive, file)) {
                for (Optional<IndexEntry> entry = index.next(); entry.isPresent(); entry = index.next()) {
                    EventBatch batch = lines.read(entry.get(), 0, 11, _ -> {})
                            .orElseThrow()
                            .events();
                    IntStream.range(0, batch.size()).mapToObj(batch::event).forEach(events::add);
                }
            }
        }

        assertThat(events)
                .map(event -> event.action().name())
                .containsExactly(
                        "READ", "READ", "INSERT", "INSERT", "INSERT", "INSERT", "UPDATE", "DELETE", "INSERT", "MESSAGE",
                        "MESSAGE");
        assertThat(new String(events.get(6).record(), UTF_8)).isEqualTo("{\"id\":1,\"note\":\"changed\"}");
    }

    @Test
    void shouldReadTheVersionOfATableWithoutItsHiddenColumn() throws IOException {
        List<List<String>> columns = IndexReader.versionsIn(archive, files().get(1)).stream()
                .map(stored -> stored.version().columns().stream()
                        .map(TableColumn::name)
                        .toList())
                .toList();

        assertThat(columns).contains(List.of("id", "note")).noneMatch(names -> names.contains("amount"));
    }

    @Test
    void shouldKnowTheMarkWithWhichItsSinkClaimedTheTarget() throws IOException {
        assertThat(Mark.allIn(target)).singleElement().satisfies(mark -> {
            assertThat(mark.history()).isEqualTo(archive.last().history());
            assertThat(mark.end()).isZero();
        });
    }

    private List<ArchiveFile> files() throws IOException {
        return CatalogTest.drain(archive.files(0, 11));
    }
}
