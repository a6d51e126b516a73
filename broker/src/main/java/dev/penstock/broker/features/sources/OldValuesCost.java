package dev.penstock.broker.features.sources;

import dev.penstock.base.alerts.Words;
import dev.penstock.replicator.postgres.publication.WalEstimate;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what REPLICA IDENTITY FULL costs, in sentences for people. Pure. */
public final class OldValuesCost {

    /** Ends the cost during an upgrade from a release without definitions. */
    public static final String NOT_REMEMBERED =
            "The source cannot remember these tables yet, so their later partitions get no old values. Repeat this after you finalize the upgrade.";

    private static final int MAX_TABLES = 10;

    private static final String IN_GENERAL =
            "Postgres then writes the whole old row to the WAL for each update and delete. The change locks each table for a moment. Earlier events stay without their old values.";

    private OldValuesCost() {}

    /** Names the most expensive tables first. */
    public static String of(List<WalEstimate> estimates) {
        List<WalEstimate> known = estimates.stream()
                .filter(one -> one.bytesPerChange().isPresent())
                .toList();
        List<String> unknown = estimates.stream()
                .filter(one -> one.bytesPerChange().isEmpty())
                .map(WalEstimate::table)
                .toList();
        Stream<String> lacking = unknown.isEmpty()
                ? Stream.empty()
                : Stream.of("There is no estimate for " + Words.names(unknown) + ", because "
                        + (unknown.size() == 1 ? "it is empty or has" : "they are empty or have")
                        + " no statistics yet, which ANALYZE makes.");
        Stream<String> tables = known.stream()
                .sorted(Comparator.comparingLong(one -> -one.bytesPerDay().orElse(0)))
                .limit(MAX_TABLES)
                .map(OldValuesCost::of);
        Stream<String> others = known.size() > MAX_TABLES
                ? Stream.of("There are " + Words.count(known.size() - MAX_TABLES, "more table") + ".")
                : Stream.empty();
        return Stream.of(Stream.of(IN_GENERAL), tables, others, lacking)
                .flatMap(some -> some)
                .collect(Collectors.joining(" "));
    }

    private static String of(WalEstimate table) {

        String each = "For " + table.table() + " that is about "
                + size(table.bytesPerChange().getAsLong()) + " more WAL each time"
                + (table.toastBytes() > 0
                        ? ", of which " + size(table.toastBytes()) + " are large values (TOAST)."
                        : ".");
        String period = "in the last " + Words.duration(TimeUnit.SECONDS.toMillis(table.seconds()));
        return table.bytesPerDay().isEmpty()
                ? each + " Postgres has counted no updates or deletes " + period + ", so their rate is unknown."
                : each + " Postgres has counted " + Words.count(table.changes(), "such change") + " " + period
                        + " or longer, which makes up to about "
                        + size(table.bytesPerDay().getAsLong()) + " a day.";
    }

    private static String size(long bytes) {
        return bytes < 1024 ? Words.count(bytes, "byte") : Words.bytes(bytes);
    }
}
