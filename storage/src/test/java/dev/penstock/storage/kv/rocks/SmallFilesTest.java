package dev.penstock.storage.kv.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.kv.rocks.SmallFiles.TableFile;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SmallFilesTest {

    private static final long KIB = 1 << 10;
    private static final long MIB = 1 << 20;

    private final List<TableFile> files = new ArrayList<>();
    private int names;
    private long merged;
    private int most;
    private long maxBytes = Long.MAX_VALUE;

    private List<TableFile> toMerge() {
        return SmallFiles.toMerge(files, maxBytes);
    }

    private TableFile file(int level, int stream, long bytes) {
        return new TableFile("file " + names++, level, stream, bytes, false);
    }

    /** Flushes one source; files are dropped once {@code keptBytes} follow them. */
    private void flush(int times, long bytes, long keptBytes) {
        for (int i = 0; i < times; i++) {
            files.add(file(6, 1, bytes));
            for (List<TableFile> run = toMerge(); !run.isEmpty(); run = toMerge()) {
                long sum = bytes(run);
                merged += sum;
                // {@code run} is a view of the list.
                run.clear();
                run.add(file(6, 1, sum));
            }
            while (bytes(files) - files.get(0).bytes() >= keptBytes) {
                files.remove(0);
            }
            most = Math.max(most, files.size());
        }
    }

    private static long bytes(List<TableFile> of) {
        return of.stream().mapToLong(TableFile::bytes).sum();
    }

    @Test
    void shouldKeepFewFilesOfADayOfLittleTraffic() {
        flush(17_280, 100 * KIB, Long.MAX_VALUE);

        assertThat(most).isLessThan(80);
        assertThat(files).allSatisfy(file -> assertThat(file.bytes()).isLessThanOrEqualTo(SmallFiles.MAX_BYTES));
        assertThat((double) merged / bytes(files)).isLessThan(3.5);
    }

    @Test
    void shouldNotWriteLargeFilesAgain() {
        flush(1_000, 30 * MIB, Long.MAX_VALUE);

        assertThat(merged).isZero();
    }

    /** Heavy writes once a day, light ones for the rest of it: small files must not accumulate. */
    @Test
    void shouldLeaveNoSmallFilesBetweenLargeOnes() {
        for (int day = 0; day < 30; day++) {
            flush(200, 5 * KIB, Long.MAX_VALUE);
            flush(1, 30 * MIB, Long.MAX_VALUE);
        }

        assertThat(files).hasSizeLessThanOrEqualTo(60);
    }

    /** Trimmed rows may share a file with others for a while, but not with most of a stream. */
    @Test
    void shouldKeepLittleThatWasTrimmed() {
        flush(5_000, 100 * KIB, 50 * MIB);

        assertThat(bytes(files)).isLessThan(50 * MIB * 3 / 2);
        assertThat(most).isLessThan(60);
    }

    @Test
    void shouldMergeNeighboursOfOneStreamAndLevelOnly() {
        for (int i = 0; i < 49; i++) {
            files.add(file(2 + i / 21, 1 + i / 7, MIB));
        }
        assertThat(toMerge()).isEmpty();

        files.clear();
        files.add(file(6, 1, 100 * MIB));
        for (int i = 0; i < 9; i++) {
            files.add(file(6, 1, MIB));
        }
        files.add(file(6, 2, MIB));
        assertThat(toMerge()).isEqualTo(files.subList(1, 10));

        files.set(5, new TableFile("busy", 6, 1, MIB, true));
        assertThat(toMerge()).isEmpty();
    }

    @Test
    void shouldMergeNoMoreThanATightDiskHasSpaceFor() {
        maxBytes = 4 * MIB;

        flush(1_000, 100 * KIB, Long.MAX_VALUE);

        assertThat(files).allSatisfy(file -> assertThat(file.bytes()).isLessThanOrEqualTo(maxBytes));
        assertThat(most).isLessThan(150);
    }
}
