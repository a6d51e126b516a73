package dev.penstock.broker.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TextTableTest {

    private static String printed(TextTable table) {
        StringWriter text = new StringWriter();
        table.print(new PrintWriter(text, true));
        return text.toString();
    }

    @Test
    void shouldGiveALongNameALineOfItsOwn() {
        String name = "n".repeat(80);
        TextTable table = new TextTable("group", "backlog", "state")
                .row("workers", 12, "active")
                .row(name, 3, "paused");

        assertThat(printed(table)).isEqualTo("""
                GROUP    BACKLOG  STATE
                workers       12  active
                %s
                               3  paused
                """.formatted(name));
    }

    @Test
    void shouldMoveALongCellBelowItsRow() {
        String url = "https://example.com/" + "p".repeat(50);
        TextTable table = new TextTable("webhook", "url", "state")
                .row("short", "https://a.example", "active")
                .row("long", url, "active");

        assertThat(printed(table)).isEqualTo("""
                WEBHOOK  URL                STATE
                short    https://a.example  active
                long     ...                active
                  url: %s
                """.formatted(url));
    }

    @Test
    void shouldWrapTheLastColumnButNotInQuotes() {
        TextTable table = new TextTable("property", "value")
                .row("where", "record.amount > 100 and record.country != 'DE' and record.note == 'on  its way'");

        assertThat(printed(table)).isEqualTo("""
                PROPERTY  VALUE
                where     record.amount > 100 and record.country != 'DE' and record.note ==
                          'on  its way'
                """);
    }

    @Test
    void shouldCountTheColumnsThatATerminalTakes() {
        TextTable table = new TextTable("table", "rows").row("public.注文", 1).row("public.köln", 22);

        assertThat(printed(table)).isEqualTo("""
                TABLE        ROWS
                public.注文     1
                public.köln    22
                """);
    }

    @Test
    void shouldKeepACommandOnOneLine() {
        assertThat(Lines.wrapped("", "x".repeat(60) + " finish it with ./penstock cluster finalize-upgrade", 2))
                .endsWith("  ./penstock cluster finalize-upgrade");
    }

    @Test
    void shouldFitAndKeepEveryCellOfAnyTable() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            int columns = 1 + random.nextInt(10);
            TextTable table = new TextTable(
                    IntStream.range(0, columns).mapToObj(n -> "heading " + n).toArray(String[]::new));
            List<String> cells = new ArrayList<>();
            for (int row = 0; row < 3; row++) {
                List<String> ofRow = IntStream.range(cells.size(), cells.size() + columns)
                        .mapToObj(n -> "<" + n + "x".repeat(random.nextInt(random.nextBoolean() ? 8 : 77)) + ">")
                        .toList();
                table.row(ofRow.toArray());
                cells.addAll(ofRow);
            }

            String text = printed(table);

            assertThat(text).contains(cells);
            assertThat(text.lines()).allMatch(line -> line.length() <= 80);
        }
    }
}
