package dev.penstock.replicator.watch;

import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Published tables whose name another table has taken, as after a load into a new table that replaces the old one.
 * Postgres sends nothing of it, and consumers keep rows that are gone. Known until a backfill of the new table is done,
 * or the leader changes. One thread.
 */
final class ReplacedTables {

    /** As many names as fit into a sentence. */
    private static final int MOST_NAMES = 5;

    private final Map<String, Long> oids = new HashMap<>();
    /** Newest backfill before the replacement was seen, by table. */
    private final Map<String, Long> replaced = new TreeMap<>();

    /** Compares the tables with those of the last time; returns the names that another table has taken since. */
    List<String> compare(Map<String, Long> now, List<BackfillState> backfills) {
        long newest = backfills.stream().mapToLong(BackfillState::id).max().orElse(0);
        List<String> fresh = new ArrayList<>();
        now.forEach((table, oid) -> {
            Long before = oids.put(table, oid);
            if (before != null && !before.equals(oid)) {
                replaced.put(table, newest);
                fresh.add(table);
            }
        });
        for (BackfillState one : backfills) {
            String table = TableName.text(one.schema(), one.table());
            if (one.phase() == BackfillState.Phase.DONE && one.id() > replaced.getOrDefault(table, Long.MAX_VALUE)) {
                replaced.remove(table);
            }
        }
        return fresh;
    }

    /** Empty if there are none. */
    String note() {
        return replaced.isEmpty() ? "" : said(List.copyOf(replaced.keySet()));
    }

    static String said(List<String> tables) {
        String names = String.join(", ", tables.subList(0, Math.min(tables.size(), MOST_NAMES)))
                + (tables.size() > MOST_NAMES ? " and " + (tables.size() - MOST_NAMES) + " more" : "");
        return "another table has taken the name " + names + ": its earlier rows came, and those of the old one went,"
                + " without events; a backfill sends the rows that are there";
    }
}
