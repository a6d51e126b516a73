package dev.penstock.expressions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The examples of filters and the limits in docs/shape/filters.md. */
class ManualTest {

    private static final Pattern ROW =
            Pattern.compile("\\| `(\\{.*})` \\| `(.+)` \\| (matches|does not match|fails) \\|");

    @Test
    void shouldDoWhatTheManualShows() throws IOException {
        List<Matcher> rows = ManualExamples.ofFilters().stream()
                .map(ROW::matcher)
                .filter(Matcher::matches)
                .toList();
        assertThat(rows).hasSizeGreaterThan(40);
        for (Matcher row : rows) {
            // A bar within a cell is escaped.
            String expression = row.group(2).replace("\\|", "|");
            FilterResult filterResult = OneEvent.of(row.group(1)).evaluated(expression);
            String said = switch (filterResult.verdict()) {
                case MATCHES -> "matches";
                case DOES_NOT_MATCH -> "does not match";
                case FAILED -> "fails";
            };
            assertThat(said)
                    .as("%s on %s: %s", expression, row.group(1), filterResult.reason())
                    .isEqualTo(row.group(3));
        }
    }

    @Test
    void shouldNameTheBoundsOfTheManual() throws IOException {
        String manual = Files.readString(ManualExamples.PAGE);

        assertThat(manual)
                .contains("| Length of a filter's `where` | 4,096 characters |")
                .contains("| Nesting | 32 levels |")
                .contains("| Literals in a list | 1,000 |")
                .contains("| Steps in a member such as `record.doc.a` | 16 |")
                .contains("| Elements of an array for `in` | 100,000 |")
                .contains("20 million steps");
        assertThat(Where.MAX_CHARACTERS).isEqualTo(4_096);
        assertThat(Tokens.MAX_DEPTH).isEqualTo(32);
        assertThat(Parser.MAX_LIST).isEqualTo(1_000);
        assertThat(Paths.MAX_STEPS).isEqualTo(16);
        assertThat(FragmentReader.MAX_ELEMENTS).isEqualTo(100_000);
        assertThat(Steps.MAX).isEqualTo(20_000_000);
    }
}
