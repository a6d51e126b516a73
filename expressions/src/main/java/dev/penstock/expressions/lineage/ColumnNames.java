package dev.penstock.expressions.lineage;

import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Says which column of one version a name in a filter means, and which type it has. Thread-safe. */
public final class ColumnNames {
    /** For an event without a version. */
    public static final ColumnNames AS_WRITTEN = new ColumnNames(Meaning::sure, Optional.empty());

    /** @param candidates the columns that the name may mean, unless it means one that is gone */
    private record Meaning(String column, List<String> candidates) {
        static Meaning sure(String column) {
            return new Meaning(column, List.of());
        }
    }

    /** Readers choose the names, so the cache has a limit. */
    private static final int MAX_NAMES = 256;

    private final Function<String, Meaning> meanings;

    private final Optional<TableVersion> version;
    private final Map<String, ColumnType> types = new HashMap<>();

    private ColumnNames(Function<String, Meaning> meanings, Optional<TableVersion> version) {
        this.meanings = meanings;
        this.version = version;
        version.ifPresent(table -> table.columns().forEach(column -> types.put(column.name(), column.type())));
    }

    /** Returns names that mean only the columns which have them in this version. */
    public static ColumnNames asWritten(TableVersion version) {
        return new ColumnNames(Meaning::sure, Optional.of(version));
    }

    /** Returns the names in an event after its transform. The stream is asked only for a name that the event's version lacks. */
    public static ColumnNames shown(Optional<TableVersion> version, Supplier<StreamNames> stream) {
        return version.map(shown -> new ColumnNames(
                        name -> Meaning.sure(
                                shown.column(name).isPresent()
                                        ? name
                                        : stream.get().columns(shown.number()).column(name)),
                        Optional.empty()))
                .orElse(AS_WRITTEN);
    }

    static ColumnNames of(TableVersion version, Supplier<Lineage> lineage) {

        Map<String, Meaning> known = new ConcurrentHashMap<>();
        Function<String, Meaning> find =
                name -> version.column(name).isPresent() ? Meaning.sure(name) : ofAbsent(name, version, lineage.get());
        return new ColumnNames(
                name -> {
                    if (known.size() > MAX_NAMES) {
                        known.clear();
                    }
                    return known.computeIfAbsent(name, find);
                },
                Optional.of(version));
    }

    /** Returns the column's name in this version, or the given name if no column is surely meant. */
    public String column(String name) {
        return meanings.apply(name).column();
    }

    /** Returns the version by which a filter judges the event. Other expressions have none. */
    public Optional<TableVersion> version() {
        return version;
    }

    /** Returns null unless the name means a column of the {@link #version}. */
    public @Nullable ColumnType type(String name) {
        ColumnType type = types.get(name);
        return type != null || types.isEmpty() ? type : types.get(column(name));
    }

    /** Returns the columns that may be meant, because Postgres has left open whether the column was renamed or dropped. */
    public List<String> candidates(String name) {
        return meanings.apply(name).candidates();
    }

    /** Returns these names with one doubt decided. */
    public ColumnNames assuming(String name, String column) {
        return new ColumnNames(asked -> asked.equals(name) ? Meaning.sure(column) : meanings.apply(asked), version);
    }

    private static Meaning ofAbsent(String name, TableVersion version, Lineage lineage) {
        TableLineage table = lineage.table(version);
        Family family = lineage.family(table);
        ColumnLineage meant =
                holder(name, table, family, lineage.momentOf(version)).orElse(null);
        if (meant == null || version.isDropped()) {
            return Meaning.sure(name);
        }
        List<String> candidates = new ArrayList<>();
        for (TableColumn column : version.columns()) {
            ColumnLineage found = family.column(version, column);
            if (found.equals(meant)) {
                return Meaning.sure(column.name());
            }
            if (!found.stoodBeside(meant) && !Collections.disjoint(withDoubts(found), withDoubts(meant))) {
                candidates.add(column.name());
            }
        }
        return new Meaning(name, candidates);
    }

    private static Set<ColumnLineage> withDoubts(ColumnLineage column) {
        Set<ColumnLineage> all = new HashSet<>(column.mayBe(-1, TableLineage.FOR_EVER));
        all.add(column);
        return all;
    }

    /** A partition or a copy that is younger than the rename never had the name, but its relatives did. */
    private static Optional<ColumnLineage> holder(String name, TableLineage table, Family family, int moment) {
        return table.periods().stream()
                .filter(period -> period.version().column(name).isPresent())
                .min(Comparator.comparing(
                                (TableLineage.Period period) -> period.version().isPreview())
                        .thenComparing(period -> period.from() > moment)
                        .thenComparingLong(period -> Math.abs(period.from() - moment)))
                .map(period -> family.column(
                        period.version(), period.version().column(name).orElseThrow()))
                .or(() -> family.named(name).stream().reduce((earlier, later) -> later));
    }
}
