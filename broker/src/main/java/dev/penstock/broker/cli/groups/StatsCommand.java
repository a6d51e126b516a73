package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.Stats;
import java.math.BigDecimal;
import java.math.MathContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows rates and backlogs. */
@Command(
        name = "stats",
        description = {
            "Shows rates, backlogs and latencies of up to an hour.",
            "Each figure has its present value, its mean and its peak. Latencies are from commit to acknowledgement."
        },
        footer = {"", "Example: penstock stats --group orders --range 1h"})
public final class StatsCommand extends ClientCommand implements Runnable {

    private static final Set<String> RATES = Set.of("events", "delivered", "acknowledged", "redelivered", "dead");
    private static final int SHOWN_TABLES = 10;

    @Option(names = "--group", paramLabel = "GROUP", description = "Only this group or webhook. Default: all together.")
    private @Nullable String group;

    @Option(names = "--range", paramLabel = "DURATION", description = "How far to look back, 1m to 1h. Default: 10m.")
    private Duration range = Duration.ofMinutes(10);

    @Override
    public void run() {
        if (session.isJson()) {
            session.out()
                    .println(session.client()
                            .json("/v1/stats?range=" + range.toSeconds() + "s"
                                    + (group == null
                                            ? ""
                                            : "&group=" + URLEncoder.encode(group, StandardCharsets.UTF_8))));
            return;
        }
        Stats stats = session.client().stats(range, group);
        TextTable figures = new TextTable("figure", "now", "mean", "peak");
        stats.series().forEach((name, values) -> {
            DoubleSummaryStatistics known = values.stream()
                    .filter(Objects::nonNull)
                    .mapToDouble(Double::doubleValue)
                    .summaryStatistics();
            figures.row(
                    name.replace('_', ' ') + (RATES.contains(name) ? " per second" : ""),
                    shown(values.get(values.size() - 1)),
                    shown(known.getCount() == 0 ? null : known.getAverage()),
                    shown(known.getCount() == 0 ? null : known.getMax()));
        });
        figures.print(session.out());
        List<Stats.Table> busiest = stats.tables();
        if (busiest != null && !busiest.isEmpty()) {
            TextTable tables = new TextTable("stream", "table", "events per second");
            busiest.stream()
                    .limit(SHOWN_TABLES)
                    .forEach(table -> tables.row(table.stream(), table.table(), shown(table.eventsPerSecond())));
            session.out().println();
            tables.print(session.out());
        }
    }

    private static String shown(@Nullable Double value) {
        if (value == null) {
            return "?";
        }
        return value >= 100
                ? Long.toString(Math.round(value))
                : BigDecimal.valueOf(value)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString();
    }
}
