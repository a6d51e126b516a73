package dev.penstock.cluster.bench;

import dev.penstock.cluster.measure.Samples;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Figures of one unit as SVG: a bar for each median, from zero, with a line from the lowest round to the highest. */
record BarPlot(String title, List<Figure> figures) {
    private static final int LABEL_WIDTH = 340;
    private static final int BAR_WIDTH = 420;
    private static final int VALUE_WIDTH = 110;
    private static final int ROW_HEIGHT = 22;
    private static final String OWN_COLOUR = "#2b6cb0";
    private static final String REFERENCE_COLOUR = "#a0aec0";

    String svg() {
        StringBuilder bars = new StringBuilder();
        int y = 2 * ROW_HEIGHT;
        for (Figure figure : figures) {
            bars.append(bar(y, figure.what(), figure.unit(), figure.rounds(), OWN_COLOUR));
            y += ROW_HEIGHT;
            if (figure.reference().isPresent()) {
                Figure.Reference other = figure.reference().get();
                bars.append(bar(y, other.name(), figure.unit(), other.rounds(), REFERENCE_COLOUR));
                y += ROW_HEIGHT;
            }
            y += ROW_HEIGHT / 2;
        }
        return String.format(Locale.ROOT, """
                <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="13">
                <rect width="100%%" height="100%%" fill="white"/>
                <text x="10" y="22" font-weight="bold">%s</text>
                %s</svg>
                """, LABEL_WIDTH + BAR_WIDTH + VALUE_WIDTH, y, escaped(title), bars);
    }

    private String bar(int y, String label, Figure.Unit unit, Samples rounds, String colour) {
        return String.format(
                Locale.ROOT,
                """
                <g transform="translate(%d %d)">
                <text x="-8" y="13" text-anchor="end">%s</text>
                <rect width="%.1f" height="18" fill="%s"/>
                <path d="M%.1f 9H%.1f" stroke="black"/>
                <text x="%.1f" y="13">%s</text>
                </g>
                """,
                LABEL_WIDTH,
                y,
                escaped(label),
                width(rounds.median()),
                colour,
                width(rounds.lowest()),
                width(rounds.highest()),
                width(rounds.highest()) + 8,
                unit.text(rounds.median()));
    }

    private double width(double value) {
        double highest = figures.stream()
                .flatMap(figure -> Stream.concat(
                        Stream.of(figure.rounds()), figure.reference().map(Figure.Reference::rounds).stream()))
                .mapToDouble(Samples::highest)
                .max()
                .orElse(0);
        return highest > 0 ? value / highest * BAR_WIDTH : 0;
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
