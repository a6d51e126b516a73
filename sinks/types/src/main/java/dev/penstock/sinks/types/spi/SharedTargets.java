package dev.penstock.sinks.types.spi;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.settings.Setting;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the copies in which the rows of two tables get one place. It judges by the filter, which also selects later tables. Pure. */
public final class SharedTargets {

    private SharedTargets() {}

    /**
     * @param target the expression that says where a row goes. Without a value each table has a place of its own
     * @param id the expression that tells the rows of one target apart, in place of their keys
     */
    public static List<Hazard> of(SinkConfig config, Setting<String> target, Optional<String> id) {
        Optional<String> place = config.find(target);
        boolean hasIdsOfEvents =
                id.filter(text -> !ValueExpression.compileText(text).isOfRow()).isPresent();
        if (place.isEmpty() || hasIdsOfEvents) {
            return List.of();
        }
        String address = place.get() + " " + id.orElse("");
        List<String> named = config.group().filter().tables();
        List<TablePattern> tables = (named.isEmpty() ? List.of(TablePattern.ALL) : named)
                .stream().map(TablePattern::parse).toList();
        String lacking;
        if (hasSeveralNames(tables) && !reads(address, "table")) {
            lacking = "metadata.table";
        } else if (repeatsName(tables) && !reads(address, "schema")) {
            lacking = "metadata.schema";
        } else {
            return List.of();
        }
        return List.of(Hazard.of(
                        Risk.SHARED_TARGET,
                        "the setting " + target.name()
                                + " gives several tables one place, where rows with the same key replace each other",
                        "Name one table in the filter, or use " + lacking + " in the setting " + target.name())
                .about((tables.isEmpty() ? Stream.of("*.*") : tables.stream().map(TablePattern::text))
                        .map(table -> new Hazard.Id("place", table, ""))
                        .toList()));
    }

    /** Returns whether tables of different schemas can have one name. */
    private static boolean repeatsName(List<TablePattern> tables) {
        return tables.stream().anyMatch(table -> table.schema().isEmpty())
                || tables.stream().map(TablePattern::tableLike).distinct().count()
                        < tables.stream().map(TablePattern::text).distinct().count();
    }

    private static boolean hasSeveralNames(List<TablePattern> tables) {
        return tables.stream().anyMatch(table -> table.table().isEmpty())
                || tables.stream().map(TablePattern::table).distinct().count() != 1;
    }

    private static boolean reads(String expression, String member) {
        return expression.matches("(?s).*\\bmetadata\\W+" + member + "\\b.*");
    }
}
