package dev.penstock.peers.report;

import dev.penstock.cluster.measure.Samples;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders results as Markdown. Rows, columns and tables without any figure are left out. Immutable. */
public final class Tables {
    private static final String BASELINE = "penstock";
    private static final Pattern NUMBER = Pattern.compile("\\d+\\.\\d+(E-?\\d+)?");
    private static final List<Figure> OF_EACH_WORK = List.of(
            Figure.SPREAD,
            Figure.SERVER_CPU,
            Figure.LEADER_CPU,
            Figure.FOLLOWER_CPU,
            Figure.CLIENT_CPU,
            Figure.MEMORY,
            Figure.STORED);
    private static final List<Figure> OF_EACH_LOAD = List.of(
            Figure.HIGHEST_RATE,
            Figure.WRITTEN,
            Figure.DELAY,
            Figure.DELAY_P99,
            Figure.DELAY_ORDERED,
            Figure.DELAY_UNORDERED,
            Figure.SERVER_CORES,
            Figure.SERVER_CPU,
            Figure.LEADER_CPU,
            Figure.FOLLOWER_CPU,
            Figure.CONNECTOR_CPU,
            Figure.COMPILER_CPU,
            Figure.CLIENT_CPU,
            Figure.MEMORY,
            Figure.SOURCE_CPU,
            Figure.RELAY_CORES,
            Figure.RELAY_LATE,
            Figure.MACHINE);

    private final List<Column> columns;

    /** @param figures by {@link Figure#key} */
    public record Column(String system, Map<String, String> figures, List<String> remarks) {
        private boolean has(Figure figure) {
            return figures.containsKey(figure.key());
        }

        private String text(Figure figure) {
            return figures.getOrDefault(figure.key(), "-");
        }

        private List<Double> rounds(Figure figure) {
            List<String> words = List.of(text(figure).split(" ", -1));
            return words.stream().allMatch(NUMBER.asMatchPredicate())
                    ? words.stream().map(Double::valueOf).toList()
                    : List.of();
        }
    }

    public Tables(List<Column> columns) {
        this.columns = List.copyOf(columns);
    }

    public String markdown() {
        StringBuilder text = new StringBuilder();
        for (Load load : Load.values()) {
            text.append(table(
                    load.title,
                    OF_EACH_LOAD.stream().map(figure -> figure.of(load)).toList()));
        }
        text.append(table(
                "The leader is killed under load",
                List.of(Figure.FAILOVER_RATE, Figure.FAILOVER_USUAL, Figure.FAILOVER_LONGEST, Figure.FAILOVER_END)));
        text.append(table(
                "Work",
                List.of(
                        rate(Work.BY_10),
                        rate(Work.BY_500),
                        rate(Work.BY_SDK),
                        rate(Work.WEBHOOK),
                        rate(Work.WEBHOOK_BY_KEY),
                        Figure.FAILOVER_GAP)));
        text.append(table(
                "After a restart of all nodes",
                List.of(Figure.UNTIL_READY, Figure.FIRST_SHARE, Figure.UNTIL_HALF, Figure.UNTIL_NINE_TENTHS)));
        for (Work work : Work.values()) {
            text.append(table(
                    work.title,
                    OF_EACH_WORK.stream().map(figure -> figure.of(work)).toList()));
        }
        text.append(
                "A ratio in brackets says how many times better `penstock` is, with the range of the rounds. Below 1 the peer is better.\n\n");
        for (Column column : columns) {
            column.remarks.forEach(remark -> text.append("- `" + column.system + "`: " + remark + "\n"));
        }
        return text.toString();
    }

    private static Figure rate(Work work) {
        Figure rate = Figure.RATE.of(work);
        return new Figure(rate.key(), work.title + ", " + rate.title(), rate.better());
    }

    private String table(String heading, List<Figure> figures) {
        List<Column> shown = columns.stream()
                .filter(column -> figures.stream().anyMatch(column::has))
                .toList();
        if (shown.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder(row(heading, shown.stream().map(Column::system)));
        text.append(row("---", shown.stream().map(column -> "---:")));
        for (Figure figure : figures) {
            if (shown.stream().anyMatch(column -> column.has(figure))) {
                text.append(row(figure.title(), shown.stream().map(column -> cell(column, figure))));
            }
        }
        return text + "\n";
    }

    private static String row(String title, Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| " + title + " | ", " |\n"));
    }

    private String cell(Column column, Figure figure) {
        List<Double> rounds = column.rounds(figure);
        if (rounds.isEmpty()) {
            return column.text(figure);
        }
        double median = new Samples(rounds.stream().mapToDouble(Double::doubleValue)).median();
        boolean hasRatio = !column.system.equals(BASELINE) && figure.better() != Figure.Better.NEITHER;
        return String.format(Locale.ROOT, median < 100 ? "%.1f" : "%,.0f", median)
                + (hasRatio ? ratio(figure, rounds, warning(column)) : "");
    }

    /** A ratio says little if one of its two systems was not warm. */
    private String warning(Column peer) {
        return columns.stream()
                .filter(column -> column.equals(peer) || column.system.equals(BASELINE))
                .filter(column -> column.has(Figure.NOT_WARM))
                .map(column -> "; **" + column.system + " not warm**")
                .collect(Collectors.joining());
    }

    /** Compares each round with the same round of the baseline. */
    private String ratio(Figure figure, List<Double> theirs, String warning) {
        List<Double> ours = columns.stream()
                .filter(column -> column.system.equals(BASELINE))
                .flatMap(column -> column.rounds(figure).stream())
                .toList();
        double[] each = IntStream.range(0, Math.min(ours.size(), theirs.size()))
                .mapToDouble(i -> figure.better() == Figure.Better.HIGHER
                        ? ours.get(i) / theirs.get(i)
                        : theirs.get(i) / ours.get(i))
                .filter(Double::isFinite)
                .toArray();
        if (each.length == 0) {
            return "";
        }
        Samples ratios = new Samples(DoubleStream.of(each));
        return each.length == 1
                ? String.format(Locale.ROOT, " (%.2f%s)", ratios.median(), warning)
                : String.format(
                        Locale.ROOT,
                        " (%.2f; %.2f to %.2f%s)",
                        ratios.median(),
                        ratios.lowest(),
                        ratios.highest(),
                        warning);
    }
}
