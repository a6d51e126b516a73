package dev.penstock.peers.report;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    private final List<Column> columns;

    /** @param figures by {@link Figure#key} */
    public record Column(String system, Map<String, String> figures, List<String> remarks) {
        private boolean has(Figure figure) {
            return figures.containsKey(figure.key());
        }

        private String text(Figure figure) {
            return figures.getOrDefault(figure.key(), "-");
        }

        private Optional<Double> number(Figure figure) {
            return Optional.of(text(figure)).filter(NUMBER.asMatchPredicate()).map(Double::valueOf);
        }
    }

    public Tables(List<Column> columns) {
        this.columns = List.copyOf(columns);
    }

    public String markdown() {
        StringBuilder text = new StringBuilder();
        text.append(table(
                "Work",
                List.of(
                        rate(Work.CHANGES),
                        Figure.LATENCY_P50,
                        Figure.LATENCY_P99,
                        Figure.LATENCY_LOAD,
                        rate(Work.BY_10),
                        rate(Work.BY_500),
                        Figure.FAILOVER_GAP)));
        text.append(table(
                "After a restart of all nodes",
                List.of(Figure.UNTIL_READY, Figure.FIRST_SHARE, Figure.UNTIL_HALF, Figure.UNTIL_NINE_TENTHS)));
        for (Work work : Work.values()) {
            text.append(table(
                    work.title,
                    OF_EACH_WORK.stream().map(figure -> figure.of(work)).toList()));
        }
        text.append("A ratio in brackets says how many times better `penstock` is. Below 1 the peer is better.\n\n");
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
        return column.number(figure)
                .map(value -> String.format(Locale.ROOT, value < 100 ? "%.1f" : "%,.0f", value)
                        + ratio(column, figure, value))
                .orElse(column.text(figure));
    }

    private String ratio(Column column, Figure figure, double value) {
        if (column.system.equals(BASELINE) || figure.better() == Figure.Better.NEITHER) {
            return "";
        }
        return columns.stream()
                .filter(other -> other.system.equals(BASELINE))
                .findFirst()
                .flatMap(baseline -> baseline.number(figure))
                .map(ours -> figure.better() == Figure.Better.HIGHER ? ours / value : value / ours)
                .filter(Double::isFinite)
                .map(ratio -> String.format(Locale.ROOT, " (%.2f)", ratio))
                .orElse("");
    }
}
