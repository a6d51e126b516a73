package dev.penstock.storage.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.storage.codec.Digests;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The first name and the newest names of each history in a directory. Their file has the time at which the folder of the descriptions was last
 * changed, and counts only while that is so. So a program that does not know the file, such as an older leader or {@code rm}, voids it. One
 * thread.
 */
final class RecentNames {

    static final String FILE = "files.cache";

    private static final String FORMAT = "1 ";
    private static final int CHECKSUM_BYTES = 64;

    private record Dropped(String after, String before) {}

    private final int count;
    private final SortedMap<String, FileName> firsts = new TreeMap<>();
    private final SortedMap<String, NavigableSet<FileName>> newest = new TreeMap<>();
    private List<Dropped> dropped = List.of();
    private long parsed;

    /** @param count how many of the newest names each history keeps */
    RecentNames(int count) {
        this.count = count;
    }

    /**
     * Takes the name of any file, in any order. Names sort as their ranges do, so most of them lie between two that were taken before, and are
     * dropped without the cost of parsing them.
     */
    void add(String file) {
        for (Dropped between : dropped) {
            if (file.compareTo(between.after) > 0 && file.compareTo(between.before) < 0) {
                return;
            }
        }
        FileName.parse(file).ifPresent(this::add);
        if (++parsed % count == 0) {
            dropped = firsts.values().stream()
                    .filter(first -> of(first.history()).size() == count)
                    .map(first -> new Dropped(
                            first.description(), of(first.history()).first().description()))
                    .toList();
        }
    }

    void add(FileName name) {
        firsts.merge(name.history(), name, BinaryOperator.minBy(FileName.ORDER));
        keepLast(newest.computeIfAbsent(name.history(), _ -> new TreeSet<>(FileName.ORDER)), name, count);
    }

    static void keepLast(NavigableSet<FileName> names, FileName name, int count) {
        if (names.add(name) && names.size() > count) {
            names.removeFirst();
        }
    }

    Set<String> histories() {
        return firsts.keySet();
    }

    @Nullable
    FileName firstOf(String history) {
        return firsts.get(history);
    }

    NavigableSet<FileName> of(String history) {
        return newest.getOrDefault(history, new TreeSet<>(FileName.ORDER));
    }

    boolean endsWith(FileName name) {
        return newest.containsKey(name.history()) && of(name.history()).last().equals(name);
    }

    boolean leavesOutSome() {
        return firsts.values().stream().anyMatch(first -> !of(first.history()).contains(first));
    }

    byte[] encoded(String changedAt) {
        StringBuilder text = new StringBuilder(heading(changedAt));
        firsts.forEach((history, first) -> {
            text.append(first.description()).append('\n');
            of(history).forEach(name -> text.append(name.description()).append('\n'));
        });
        return withChecksum(text.toString());
    }

    /** Empty if the bytes are damaged, or of another format, count or time. */
    static Optional<RecentNames> decode(byte[] bytes, String changedAt, int count) {
        RecentNames names = new RecentNames(count);
        String text = new String(bytes, 0, Math.max(0, bytes.length - CHECKSUM_BYTES), UTF_8);
        if (!text.startsWith(names.heading(changedAt)) || !Arrays.equals(bytes, withChecksum(text))) {
            return Optional.empty();
        }
        text.lines().forEach(names::add);
        return Optional.of(names);
    }

    private String heading(String changedAt) {
        return FORMAT + count + " " + changedAt + "\n";
    }

    private static byte[] withChecksum(String text) {
        return (text + HexFormat.of().formatHex(Digests.sha256().digest(text.getBytes(UTF_8)))).getBytes(UTF_8);
    }
}
