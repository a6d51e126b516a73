package dev.penstock.expressions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The rows of the manual's tables that show an expression with its result. */
final class ManualExamples {

    static final Path PAGE = Path.of("../docs/shape/filters.md");
    private static final Path EDGE_CASES = Path.of("../docs/internals/expressions.md");

    private ManualExamples() {}

    /** Returns the rows under the heading "Comparisons", whose expressions are filters. */
    static List<String> ofFilters() throws IOException {
        return rows(true);
    }

    /** Returns the rows under all other headings, whose expressions make values. */
    static List<String> ofValues() throws IOException {
        return rows(false);
    }

    private static List<String> rows(boolean ofFilters) throws IOException {
        String pages = Files.readString(PAGE) + Files.readString(EDGE_CASES);
        return Stream.of(pages.split("(?m)^#+ "))
                .filter(section -> section.startsWith("Comparisons\n") == ofFilters)
                .flatMap(String::lines)
                .filter(line -> line.startsWith("| `{"))
                .toList();
    }
}
