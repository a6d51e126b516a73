package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.replicator.feed.KeySpelling;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.Timer;
import java.util.List;
import java.util.stream.Stream;

/** Warnings for a sink that orders by the text of a key, about the keys that have several texts for one value. Stateless. */
public final class SpellingWarnings {

    private SpellingWarnings() {}

    /** @param tables the newest version of each table */
    public static List<Warning> of(GroupFilter filter, List<TableVersion> tables) {
        if (!filter.wants(Action.UPDATE) && !filter.wants(Action.DELETE)) {
            return List.of();
        }
        return tables.stream()
                .filter(table -> table.isPublished() && filter.tables().wants(table.name(), table.isDerived()))
                // A timer has only inserts.
                .filter(table -> !(table.isDerived() && table.name().schema().equals(Timer.SCHEMA)))
                .flatMap(table -> columns(table).map(column -> of(table.name().text(), column)))
                .limit(FilterWarnings.MAX_WARNINGS)
                .toList();
    }

    private static Warning of(String table, String column) {
        return Warning.of(Hazard.of(
                        Risk.KEY_SPELLING,
                        "the key " + table + "." + column
                                + " can have several spellings of one value, as Bob and bob, and the destination orders each of them by itself,"
                                + " so the delete of Bob can arrive after the insert of bob",
                        "Give the messages a key that has one spelling, unless each key is always written in one way or the consumers compare keys as text")
                .about("key", table, column));
    }

    private static Stream<String> columns(TableVersion table) {
        return table.orderColumns().stream()
                .filter(column ->
                        table.leftOutOfOrder().contains(column.name()) || KeySpelling.ignoresCase(column.type()))
                .map(column -> column.name());
    }
}
