package dev.penstock.broker.features.destinations.redis;

import dev.penstock.sinks.Migration;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Applies truncates and migrations to a cache. It deletes the keys of a table in many small transactions, and remembers how far it is. */
final class CacheTables {

    private static final int KEYS_IN_A_STEP = 5_000;
    private static final String START = "0";

    private final RedisConnection redis;
    private final CacheKeys keys;
    private final Deque<TableName> toClear = new ArrayDeque<>();
    private String cursor = START;
    private long offset = -1;

    CacheTables(RedisConnection redis, CacheKeys keys) {
        this.redis = redis;
        this.keys = keys;
    }

    /** Returns the next step for an event with the action truncate or schema. */
    Structure.Writes plan(SinkEvent event, SourceTables tables) {
        if (toClear.isEmpty() || offset != event.offset()) {
            offset = event.offset();
            cursor = START;
            toClear.clear();
            toClear.addAll(
                    event.action() == Action.TRUNCATE
                            ? List.of(new TableName(event.schema(), event.table()))
                            : follow(event, tables));
        }
        if (keys.expression().isPresent() && !toClear.isEmpty()) {
            tables.reportStale(
                    "the cache may have former rows of " + toClear.element().text()
                            + " after a truncate or a migration, because the sink cannot find the keys of an expression; delete them, and start a backfill");
            toClear.clear();
        }
        List<RedisCommand> commands = toClear.isEmpty() ? List.of() : nextDeletes();
        return new Structure.Writes(commands, toClear.isEmpty() ? 1 : 0);
    }

    private List<RedisCommand> nextDeletes() {
        TableName table = toClear.element();
        List<RedisReply> page = redis.call(
                        "SCAN",
                        cursor,
                        "MATCH",
                        keys.startOf(table.schema(), table.table()) + "*",
                        "COUNT",
                        KEYS_IN_A_STEP)
                .elements();
        cursor = page.get(0).text();
        if (cursor.equals(START)) {
            toClear.remove();
        }
        return page.get(1).elements().stream()
                .map(key -> new RedisCommand("UNLINK", key.bytes()))
                .toList();
    }

    /** Asks for a backfill if the cached rows are outdated, and returns the tables whose keys it would not overwrite. */
    private List<TableName> follow(SinkEvent event, SourceTables tables) {
        TableVersion table = event.version().orElse(null);
        if (table == null || table.isDropped()) {
            return List.of();
        }
        Optional<Migration> migration = tables.migration(event);
        migration.ifPresent(tables::followPartitions);
        List<TableName> former = new ArrayList<>();
        migration
                .filter(one -> one.renamesTable() || !keyOf(one.before()).equals(keyOf(one.after())))
                .ifPresent(one -> former.add(one.before().name()));
        if (migration.map(Migration::replacesTable).orElse(!table.replaces().isEmpty())) {
            former.add(table.name());
        }
        if (!former.isEmpty()
                || migration
                        .filter(one ->
                                one.outdatesRows() || !columnsOf(one.after()).containsAll(columnsOf(one.before())))
                        .isPresent()) {
            tables.backfill(table.tableId());
        }
        return former;
    }

    private static List<List<Object>> keyOf(TableVersion version) {
        return version.key().stream()
                .flatMap(name -> version.column(name).stream())
                .map(column -> List.<Object>of(column.id(), column.type()))
                .toList();
    }

    private static List<Long> columnsOf(TableVersion version) {
        return version.columns().stream().map(TableColumn::id).toList();
    }
}
