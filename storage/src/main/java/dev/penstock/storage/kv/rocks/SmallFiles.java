package dev.penstock.storage.kv.rocks;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Selects table files of the LOG column family to merge. Each flush leaves a file per stream, and RocksDB only moves
 * them to the next level, since they do not overlap. Neighbours are merged once there are at least eight, together six
 * times as large as the largest of them: so a byte is rewritten once for each power of six between a flush and a large
 * file, and never after that. Pure.
 */
final class SmallFiles {

    private static final int FEWEST = 8;
    private static final int TIMES_THE_LARGEST = 6;

    /** Limit per merge: the thousands of files of an earlier version must not need as many descriptors. */
    private static final int MOST = 100;

    /** Size above which files are not merged any more: a little less than a full memtable's file. */
    static final long LARGE_BYTES = 16 << 20;

    static final long MAX_BYTES = 128 << 20;

    /** Size below which files are merged whatever the size of their stream. */
    private static final long TINY_BYTES = 256 << 10;

    /**
     * @param stream first bytes of the first key
     * @param busy true while a compaction uses it
     */
    record TableFile(String name, int level, int stream, long bytes, boolean busy) {
        boolean isNeighbourOf(TableFile other) {
            return level == other.level && stream == other.stream;
        }

        boolean isSmall() {
            return !busy && bytes < LARGE_BYTES;
        }
    }

    private SmallFiles() {}

    /**
     * @param files files of all levels but 0, level by level in order of their keys
     * @param maxBytes the disk space that the merged file may take
     */
    static List<TableFile> toMerge(List<TableFile> files, long maxBytes) {
        Map<Integer, Long> streams = new HashMap<>();
        files.forEach(file -> streams.merge(file.stream(), file.bytes(), Long::sum));
        for (int end = files.size(); end > 0; end--) {
            // Disk space is freed by whole files: a file with most of its stream would retain trimmed rows for long.
            long half = Math.max(TINY_BYTES, streams.getOrDefault(files.get(end - 1).stream(), 0L) / 2);
            int begin = begin(files, end, Math.min(half, Math.min(maxBytes, MAX_BYTES)));
            if (begin < end) {
                return files.subList(begin, end);
            }
        }
        return List.of();
    }

    /** Start of the neighbours to merge up to {@code end}; {@code end} itself if there are none. */
    private static int begin(List<TableFile> files, int end, long most) {
        TableFile last = files.get(end - 1);
        // No file can come between these and a large one any more: unmerged they would stay for ever.
        boolean closed = end < files.size()
                && files.get(end).isNeighbourOf(last)
                && files.get(end).bytes() >= LARGE_BYTES;
        long bytes = 0;
        long largest = 0;
        int begin = end;
        while (begin > 0 && end - begin < MOST) {
            TableFile file = files.get(begin - 1);
            boolean enough = !closed && isEnough(end - begin, bytes, largest) && file.bytes() > largest;
            if (enough || !file.isSmall() || !file.isNeighbourOf(last) || bytes + file.bytes() > most) {
                break;
            }
            bytes += file.bytes();
            largest = Math.max(largest, file.bytes());
            begin--;
        }
        int count = end - begin;
        return isEnough(count, bytes, largest) || (closed && count > 1) ? begin : end;
    }

    private static boolean isEnough(int count, long bytes, long largest) {
        return count >= FEWEST && bytes >= TIMES_THE_LARGEST * largest;
    }
}
