package dev.penstock.broker.cli.common;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Table that fits {@link Lines#WIDTH} columns and cuts nothing. Columns of numbers are aligned to the right.
 *
 * <p>If the cells are too wide, the longest ones leave their row: one of the first column gets a line of its own, one
 * of the last column is wrapped, and any other stands below the row with its heading. If that is not enough, the last
 * columns go below their rows too. So the most important columns should come first.
 */
public final class TextTable {

    private static final String GAP = "  ";
    private static final String EMPTY = "-";

    /** Stands for a cell that is below its row. */
    private static final String MOVED = "...";

    /** A cell up to this width, such as an offset or a time, stays in its column. */
    private static final int SHORT = 20;

    private final List<String> headings;
    private final List<List<String>> rows = new ArrayList<>();
    private final int columns;

    public TextTable(String... headings) {
        this.headings = new ArrayList<>(List.of(headings));
        this.columns = headings.length;
    }

    /** Adds headings for further cells of each row, which stand below it unless they are empty. */
    public TextTable below(String... more) {
        headings.addAll(List.of(more));
        return this;
    }

    public TextTable row(Object... cells) {
        rows.add(Arrays.stream(cells).map(TextTable::text).toList());
        return this;
    }

    private static String text(Object cell) {
        // Control characters in a name from the network must not reach the terminal.
        String text = cell.toString().replaceAll("\\p{Cntrl}", "?");
        return text.isEmpty() ? EMPTY : text;
    }

    public void print(PrintWriter out) {
        int[] widths = IntStream.iterate(columns, count -> count - 1)
                .mapToObj(this::widths)
                .filter(found -> found.length == 1 || total(found) <= Lines.WIDTH)
                .findFirst()
                .orElseThrow();
        boolean[] numeric = new boolean[widths.length];
        for (int column = 0; column < widths.length; column++) {
            numeric[column] = !rows.isEmpty() && cells(column).allMatch(cell -> cell.matches("-?[0-9][0-9.,]*|-"));
        }
        List<String> head = headings.stream()
                .limit(widths.length)
                .map(heading -> heading.toUpperCase(Locale.ROOT))
                .toList();
        lines(head, widths, numeric).forEach(out::println);
        rows.forEach(row -> lines(row, widths, numeric).forEach(out::println));
    }

    private Stream<String> cells(int column) {
        return rows.stream().map(row -> row.get(column));
    }

    /** Widths of the first columns: as wide as their cells, or as narrow as it takes to fit, if that is possible. */
    private int[] widths(int count) {
        int[] widths = IntStream.range(0, count)
                .map(column -> widestBelow(column, Integer.MAX_VALUE))
                .toArray();
        while (total(widths) > Lines.WIDTH) {
            int widest = IntStream.range(0, count)
                    .reduce((one, other) -> widths[one] > widths[other] ? one : other)
                    .orElseThrow();
            int narrower = widest == count - 1 ? widths[widest] - 1 : widestBelow(widest, widths[widest]);
            if (widths[widest] <= SHORT || narrower == widths[widest]) {
                break;
            }
            widths[widest] = narrower;
        }
        return widths;
    }

    private int widestBelow(int column, int limit) {
        int least = Math.max(headings.get(column).length(), limit == Integer.MAX_VALUE ? 0 : MOVED.length());
        return cells(column)
                .mapToInt(Lines::width)
                .filter(width -> width < limit)
                .reduce(least, Math::max);
    }

    private static int total(int[] widths) {
        return Arrays.stream(widths).sum() + GAP.length() * (widths.length - 1);
    }

    private List<String> lines(List<String> row, int[] widths, boolean[] numeric) {
        List<String> lines = new ArrayList<>();
        List<Integer> below = new ArrayList<>();
        StringBuilder start = new StringBuilder();
        int last = widths.length - 1;
        for (int column = 0; column < last; column++) {
            String cell = row.get(column);
            if (Lines.width(cell) > widths[column] && column == 0) {
                lines.add(cell);
                cell = "";
            } else if (Lines.width(cell) > widths[column]) {
                below.add(column);
                cell = MOVED;
            }
            start.append(padded(cell, widths[column], numeric[column])).append(GAP);
        }
        String end = padded(row.get(last), widths[last], numeric[last]);
        lines.addAll(Lines.wrapped(start.toString(), end, Lines.width(start.toString())));
        IntStream.range(widths.length, row.size()).forEach(below::add);
        lines.addAll(linesBelow(row, below));
        return lines;
    }

    private static String padded(String cell, int width, boolean toTheRight) {
        String padding = " ".repeat(Math.max(0, width - Lines.width(cell)));
        return toTheRight ? padding + cell : cell + padding;
    }

    /** Cells with their headings, as many on a line as fit. */
    private List<String> linesBelow(List<String> row, List<Integer> below) {
        List<String> lines = new ArrayList<>();
        boolean isLineOpen = false;
        for (int column : below) {
            String cell = row.get(column);
            if (cell.equals(EMPTY)) {
                continue;
            }
            String label = GAP + headings.get(column) + ": ";
            int last = lines.size() - 1;
            if (isLineOpen && Lines.width(lines.get(last) + label + cell) <= Lines.WIDTH) {
                lines.set(last, lines.get(last) + label + cell);
            } else {
                List<String> wrapped = Lines.wrapped(label, cell, 2 * GAP.length());
                lines.addAll(wrapped);
                isLineOpen = wrapped.size() == 1;
            }
        }
        return lines;
    }
}
