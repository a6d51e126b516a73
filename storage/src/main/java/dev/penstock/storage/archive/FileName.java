package dev.penstock.storage.archive;

import dev.penstock.storage.model.ClusterHistory;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the three files of one range. Offsets are as clients know them.
 *
 * @param history the id of the cluster's history and that of the sink's group, which together have one writer
 */
public record FileName(String history, long first, long last) {

    static final String DESCRIPTIONS = "files/";

    /** The order of the stream, within one history. */
    static final Comparator<FileName> ORDER =
            Comparator.comparingLong(FileName::first).thenComparingLong(FileName::last);

    /** The highest offset of 16 digits, which no stream reaches. */
    static final long MAX_OFFSET = 9_999_999_999_999_999L;

    private static final Pattern FORM =
            Pattern.compile(DESCRIPTIONS + "([0-9a-f-]{36}_[0-9]{1,10})_([0-9]{16,18})-([0-9]{16,18})\\.json");

    /** The two files that a description names. */
    public enum Kind {
        EVENTS("events/", ".jsonl.gz"),
        INDEX("index/", ".index.gz");

        private final String folder;
        private final String suffix;

        Kind(String folder, String suffix) {
            this.folder = folder;
            this.suffix = suffix;
        }

        String folder(String history) {
            return folder + history + "/";
        }

        boolean isFile(String name) {
            return name.endsWith(suffix);
        }
    }

    public static String history(UUID cluster, int groupId) {
        return cluster + "_" + groupId;
    }

    /** Returns the present history of a sink, and those that it had before each restore. */
    public static Set<String> histories(ClusterHistory cluster, int groupId) {
        return Stream.concat(
                        Stream.of(cluster.id()), cluster.ancestors().stream().flatMap(one -> one.id().stream()))
                .map(id -> history(id, groupId))
                .collect(Collectors.toSet());
    }

    /** Empty for any other file, such as one that is still being written. */
    static Optional<FileName> parse(String description) {
        Matcher name = FORM.matcher(description);
        return name.matches()
                ? Optional.of(new FileName(name.group(1), Long.parseLong(name.group(2)), Long.parseLong(name.group(3))))
                : Optional.empty();
    }

    public String description() {
        return DESCRIPTIONS + history + "_" + range() + ".json";
    }

    /** Returns the name without its digest. */
    String prefix(Kind kind) {
        return kind.folder(history) + range() + "-";
    }

    /** The name has a part of the digest, so that other bytes for the same range can never replace a file. */
    String of(Kind kind, String sha256) {
        return prefix(kind) + sha256.substring(0, 16) + kind.suffix;
    }

    private String range() {
        return offset(first) + "-" + offset(last);
    }

    public static String offset(long offset) {
        return String.format(Locale.ROOT, "%016d", offset);
    }
}
