package dev.penstock.cluster.bench;

import dev.penstock.cluster.measure.Samples;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What a benchmark has measured: members of JSON for programs, a table and a plot for people. Not thread-safe. */
public final class Report {
    private final Map<String, Object> members = new LinkedHashMap<>();
    private final List<Figure> figures = new ArrayList<>();
    private boolean checkFailed;

    Report(String bench) {
        members.put("bench", bench);
        members.put("cores", Runtime.getRuntime().availableProcessors());
        members.put("java", System.getProperty("java.version"));
    }

    void put(String member, Object value) {
        members.put(member, value);
    }

    /** Adds a figure with a reference; the members that begin with the name have the rates of both, and their ratio. */
    void compare(String name, Figure figure) {
        add(figure);
        put(name + "_per_s", figure.rounds().rounded());
        put(name + "_peer_per_s", figure.reference().orElseThrow().rounds().rounded());
        put(name + "_ratio", figure.ratio());
    }

    Figure add(Figure figure) {
        figures.add(figure);
        return figure;
    }

    /** The cluster did not do what it was asked to: the figures say nothing. */
    void failCheck() {
        checkFailed = true;
    }

    /** Records whether a target was met. The member {@code met} says whether all were. */
    void target(boolean isMet) {
        checkFailed |= !isMet;
        put("met", !checkFailed);
    }

    public boolean checkFailed() {
        return checkFailed;
    }

    public String name() {
        return String.valueOf(members.get("bench"));
    }

    public Map<String, Object> members() {
        return Collections.unmodifiableMap(members);
    }

    /** In Markdown, with aligned columns. */
    public String table() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(name(), "median (lowest to highest)", "beside", "its median (lowest to highest)", "ratio"));
        rows.add(Collections.nCopies(rows.get(0).size(), "---"));
        figures.forEach(figure -> rows.add(cells(figure)));
        StringBuilder table = new StringBuilder();
        for (List<String> row : rows) {
            for (int column = 0; column < row.size(); column++) {
                String cell = row.get(column);
                table.append("| ").append(cell).append(" ".repeat(width(rows, column) - cell.length() + 1));
            }
            table.append("|\n");
        }
        return table.toString();
    }

    public String svg() {
        return new BarPlot("penstock bench: " + name(), figures).svg();
    }

    private static List<String> cells(Figure figure) {
        String own = spread(figure.unit(), figure.rounds());
        return figure.reference()
                .map(other -> List.of(
                        figure.what(),
                        own,
                        other.name(),
                        spread(figure.unit(), other.rounds()),
                        String.format(Locale.ROOT, "%.2f", figure.ratio())))
                .orElse(List.of(figure.what(), own, "", "", ""));
    }

    private static String spread(Figure.Unit unit, Samples rounds) {
        return unit.text(rounds.median()) + " (" + unit.text(rounds.lowest()) + " to " + unit.text(rounds.highest())
                + ")";
    }

    private static int width(List<List<String>> rows, int column) {
        return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
    }
}
