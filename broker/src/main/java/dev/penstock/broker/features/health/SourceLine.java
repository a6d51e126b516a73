package dev.penstock.broker.features.health;

import dev.penstock.base.status.SourceMeasures;
import dev.penstock.base.status.SourceProgress;
import dev.penstock.base.status.SourceReport;
import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.storage.model.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The status of a source among the leader's status lines ({@link StatusLines}). Nodes of two versions read it during an upgrade, so the values
 * of a line keep their order, and a new fact gets a line of its own. Pure.
 */
public final class SourceLine {

    private static final String PROGRESS = "source.";
    private static final String MEASURES = "measures.";
    private static final String MISSING = "missing.";
    private static final String UNREAD = "unread.";
    private static final int VALUES = 8;

    /** The first of the measures, which only keeps the others in their places. */
    private static final long UNUSED = -1;

    private SourceLine() {}

    static void write(Map<String, String> lines, String name, SourceReport source) {
        lines.put(PROGRESS + name, encode(source.progress()));
        FailureLines.write(lines, PROGRESS + name, source.progress().detail());
        SourceMeasures measures = source.measures();
        lines.put(
                MEASURES + name,
                KeyValueLines.numbers(
                        UNUSED,
                        measures.retainedWalBytes(),
                        measures.safeWalBytes(),
                        measures.unseenMillis(),
                        measures.largestEventBytes()));
        List<String> missing = new ArrayList<>();
        source.missing().forEach((group, names) -> names.forEach(one -> missing.add(group + " " + one)));
        if (!missing.isEmpty()) {
            lines.put(MISSING + name, KeyValueLines.joined(missing));
        }
        if (!source.unreadValues().isEmpty()) {
            lines.put(UNREAD + name, KeyValueLines.joined(source.unreadValues()));
        }
    }

    static Map<String, SourceReport> read(Map<String, String> lines) {
        Map<String, SourceReport> sources = new LinkedHashMap<>();
        KeyValueLines.withPrefix(lines, PROGRESS)
                .forEach((name, line) -> sources.put(
                        name,
                        new SourceReport(
                                decode(line, whole -> FailureLines.read(lines, PROGRESS + name, whole)),
                                measures(lines, name),
                                missing(lines, name),
                                KeyValueLines.parted(lines.getOrDefault(UNREAD + name, "")))));
        return sources;
    }

    private static SourceMeasures measures(Map<String, String> lines, String source) {
        long[] values = KeyValueLines.numbers(KeyValueLines.required(lines, MEASURES + source), 5);
        return new SourceMeasures(values[1], values[2], values[3], values[4]);
    }

    private static Map<String, List<String>> missing(Map<String, String> lines, String source) {
        Map<String, List<String>> byGroup = new LinkedHashMap<>();
        for (String text : KeyValueLines.parted(lines.getOrDefault(MISSING + source, ""))) {
            String[] parts = text.split(" ", 2);
            if (parts.length == 2) {
                byGroup.computeIfAbsent(parts[0], unused -> new ArrayList<>()).add(parts[1]);
            }
        }
        return byGroup;
    }

    public static String encode(SourceProgress source) {
        return String.join(
                "|",
                source.state(),
                source.code(),
                source.confirmed(),
                source.durable(),
                Long.toString(source.lagBytes()),
                Integer.toString(source.tables()),
                KeyValueLines.joined(source.uncovered()),
                source.detail().whole().replace('\n', ' ').replace('\r', ' '));
    }

    public static SourceProgress decode(String line, Function<String, Failure> detail) {
        // The last value is a sentence, which may hold the separator.
        String[] values = line.split("\\|", VALUES);
        if (values.length < VALUES) {
            throw new IllegalArgumentException(
                    "expected a source's status of " + VALUES + " values, but got " + values.length);
        }
        return new SourceProgress(
                values[0],
                values[1],
                values[2],
                values[3],
                Long.parseLong(values[4]),
                Integer.parseInt(values[5]),
                KeyValueLines.parted(values[6]),
                detail.apply(values[7]));
    }
}
