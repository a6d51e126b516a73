package dev.penstock.storage.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.backup.DirectoryTarget;
import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogTest {

    private static final String PARENT = FileName.history(new UUID(9, 9), 1);
    private static final String CHILD = FileName.history(new UUID(1, 1), 1);

    /** Its name begins with that of the child. */
    private static final String OTHER = FileName.history(new UUID(1, 1), 12);

    private static final int RECENT = 4;

    @TempDir
    Path root;

    /** The judge is a list of all names. They have all sizes, holes, the jump of a restore, and the files of others between them. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void shouldFindInABucketAndInADirectoryWhatAListOfAllNamesHas(int seed) throws IOException {
        Random random = new Random(seed);
        List<FileName> parent = names(random, PARENT, random.nextInt(3));
        FileName branch = parent.get(random.nextInt(parent.size()));
        List<FileName> child = names(random, CHILD, branch.last() + 1);
        MemoryTarget bucket = new MemoryTarget();
        Files.createDirectories(root.resolve(FileName.DESCRIPTIONS));
        for (List<FileName> history : List.of(parent, child, names(random, OTHER, 0))) {
            for (FileName name : history) {
                for (String file : random.nextInt(5) == 0
                        ? List.of(name.description(), name.description() + ".tmp")
                        : List.of(name.description())) {
                    bucket.write(file, new byte[0]);
                    Files.createFile(root.resolve(file));
                }
            }
        }
        bucket.write(FileName.DESCRIPTIONS, new byte[0]);
        List<FileName> all = new ArrayList<>(parent.subList(0, parent.indexOf(branch) + 1));
        all.addAll(child);

        for (Catalog catalog : List.of(Catalog.of(bucket), new DirectoryCatalog(directory(), RECENT, 16))) {
            assertThat(catalog.histories()).containsExactlyInAnyOrder(PARENT, CHILD, OTHER);
            assertThat(catalog.last(PARENT)).isEqualTo(parent.getLast());
            requireSame(new Lineage(catalog, List.of(branch), catalog.last(CHILD)), all, random);
        }
    }

    private static List<FileName> names(Random random, String history, long first) {
        List<FileName> names = new ArrayList<>();
        long next = first;
        for (int i = 1 + random.nextInt(100); i > 0; i--) {
            boolean jumps = history.equals(CHILD) && random.nextInt(50) == 0;
            long last = next + random.nextInt(1 << random.nextInt(20)) + (jumps ? Numbering.LOWEST_JUMP : 0);
            names.add(new FileName(history, next, last));
            next = last + 1 + (random.nextInt(10) == 0 ? random.nextInt(1_000) : 0);
        }
        return names;
    }

    private static void requireSame(Lineage lineage, List<FileName> all, Random random) throws IOException {
        assertThat(lineage.first()).isEqualTo(all.getFirst());
        assertThat(lineage.last()).isEqualTo(all.getLast());
        assertThat(drain(lineage.between(0, FileName.MAX_OFFSET))).isEqualTo(all);
        assertThat(drain(lineage.backFrom(FileName.MAX_OFFSET))).isEqualTo(all.reversed());
        for (int i = 0; i < 25; i++) {
            FileName near = i == 0 ? all.getFirst() : all.get(random.nextInt(all.size()));
            long offset = Math.max(0, (random.nextBoolean() ? near.first() : near.last()) + random.nextInt(-1, 2));
            assertThat(lineage.floor(offset))
                    .isEqualTo(all.reversed().stream()
                            .filter(name -> name.first() <= offset)
                            .findFirst());
            assertThat(lineage.ceiling(offset))
                    .isEqualTo(
                            all.stream().filter(name -> name.first() >= offset).findFirst());
        }
    }

    @Test
    void shouldGiveAnExistingDirectoryItsRecentNamesWithTheNextFile() throws IOException {
        for (int i = 0; i < 10; i++) {
            directory().write(name(i).description(), new byte[0]);
        }

        add(10);
        add(11);

        assertThat(stored().orElseThrow().of(CHILD)).containsExactly(name(8), name(9), name(10), name(11));
        assertThat(stored().orElseThrow().firstOf(CHILD)).isEqualTo(name(0));
    }

    @Test
    void shouldReadNoNamesWhileTheStoredOnesCount() throws IOException {
        directory().write(name(0).description(), new byte[0]);
        RecentNames madeUp = new RecentNames(RECENT);
        madeUp.add(name(7));
        byte[] bytes = madeUp.encoded(directory().changedAt(FileName.DESCRIPTIONS));

        directory().write(RecentNames.FILE, bytes);
        assertThat(catalog().last(CHILD)).isEqualTo(name(7));

        bytes[bytes.length / 2] ^= 1;
        directory().write(RecentNames.FILE, bytes);
        assertThat(catalog().last(CHILD)).isEqualTo(name(0));
    }

    @Test
    void shouldNoticeWhatOthersHaveDoneToADirectory() throws IOException {
        for (int i = 0; i < 6; i++) {
            add(i);
        }

        awaitLaterTime();
        directory().write(name(6).description(), new byte[0]);
        assertThat(catalog().last(CHILD)).as("after a file of an older leader").isEqualTo(name(6));

        add(7);
        add(3);
        assertThat(stored().orElseThrow().of(CHILD))
                .as("after the late file of a deposed leader")
                .containsExactly(name(4), name(5), name(6), name(7));

        awaitLaterTime();
        directory().delete(name(0).description());
        assertThat(catalog().first(CHILD)).as("after a file has expired").isEqualTo(name(1));
    }

    private void add(int number) throws IOException {
        awaitLaterTime();
        ArchiveFile.Part part = new ArchiveFile.Part("", 0, "");
        catalog()
                .add(new ArchiveFile(
                        name(number),
                        "main",
                        part,
                        part,
                        new ArchiveFile.Predecessors(
                                number == 0 ? Optional.empty() : Optional.of(name(number - 1)), List.of()),
                        Numbering.PLAIN,
                        0,
                        new ArchiveFile.Commits(0, 0, Lsn.ZERO, 1, Lsn.ZERO, true),
                        List.of(),
                        List.of()));
    }

    /** The clock of a file system advances in steps of some milliseconds, and real files are further apart. */
    private void awaitLaterTime() throws IOException {
        Path clock = Files.createDirectories(root.resolve("clock"));
        Files.delete(Files.createFile(clock.resolve("tick")));
        String now = directory().changedAt("clock");
        while (directory().changedAt("clock").equals(now)) {
            Files.delete(Files.createFile(clock.resolve("tick")));
        }
    }

    private Optional<RecentNames> stored() throws IOException {
        return RecentNames.decode(
                Files.readAllBytes(root.resolve(RecentNames.FILE)),
                directory().changedAt(FileName.DESCRIPTIONS),
                RECENT);
    }

    private static FileName name(int number) {
        return new FileName(CHILD, 10L * number, 10L * number + 9);
    }

    private DirectoryTarget directory() {
        return new DirectoryTarget(root);
    }

    private Catalog catalog() {
        return new DirectoryCatalog(directory(), RECENT, 16);
    }

    static <T> List<T> drain(Walk<T> walk) throws IOException {
        try (walk) {
            List<T> all = new ArrayList<>();
            for (Optional<T> one = walk.next(); one.isPresent(); one = walk.next()) {
                all.add(one.get());
            }
            return all;
        }
    }
}
