package dev.penstock.sinks.types.postgres.tables;

import dev.penstock.sinks.types.postgres.connection.PostgresSettings;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings.Option;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the triggers and constraints of the destination that may hurt, and words them with their fixes. For one thread. */
public final class Warnings {

    private static final int MAX_NAMED = 20;

    private final PostgresSettings settings;
    private final Map<String, TargetTable> tables = new TreeMap<>();

    public Warnings(PostgresSettings settings) {
        this.settings = settings;
    }

    /** Returns whether the warnings may have changed. */
    public boolean add(TargetTable table) {
        if (settings.mode() != PostgresSettings.Mode.COPY || tables.size() >= Tables.MAX_KNOWN) {
            return false;
        }
        return !table.equals(tables.put(table.name().text(), table));
    }

    /** Names the triggers that fire when the sink writes. The text is empty if there are none. */
    public String triggers() {
        return named(table -> table.constraints().triggers().stream()
                .map(name -> TableName.quoted(name) + " on " + table.name().text()));
    }

    /** Returns those that are shown for as long as the sink writes to these tables. */
    public List<String> standing() {
        String triggers = triggers();
        List<String> all = new ArrayList<>();
        if (!triggers.isEmpty()) {
            all.add(
                    "the destination's triggers fire for the rows that the sink writes, so the copy can differ from its source: "
                            + triggers
                            + (settings.has(Option.SKIP_TRIGGERS)
                                    ? "; they are enabled for replicas, which ALTER TABLE … ENABLE TRIGGER undoes"
                                    : "; unless you want that, set skip_triggers"));
        }
        return all;
    }

    /** Returns all warnings, for the test of a sink. */
    public List<String> ofTest(boolean maySkipTriggers) {
        List<String> all = new ArrayList<>(standing());
        Predicate<Constraints.ForeignKey> isInside = isInside();
        foreignKeys(isInside)
                .ifPresent(keys -> all.add(
                        "the destination checks foreign keys for each row, and the sink has to suspend them during a backfill or a replay: "
                                + keys + "; if the source has them too, set skip_triggers"));
        foreignKeys(isInside.negate())
                .ifPresent(keys -> all.add(
                        "the sink does not write the other table of some foreign keys, so a change that violates one holds the sink: "
                                + keys + "; copy that table too, drop the constraint, or set skip_triggers"));
        if (!all.isEmpty() && !maySkipTriggers) {
            all.add("the sink's role may not use skip_triggers; run " + grant(settings));
        }
        foreignKeys(key -> !key.valid())
                .ifPresent(keys -> all.add("the destination has foreign keys that are NOT VALID: " + keys
                        + "; when the copy is complete, run ALTER TABLE … VALIDATE CONSTRAINT"));
        return all;
    }

    /** Names the foreign keys that cascade, and of whose two tables the sink writes only one. */
    public Optional<String> crossingCascades() {
        return foreignKeys(isInside().negate().and(Constraints.ForeignKey::cascades));
    }

    private Predicate<Constraints.ForeignKey> isInside() {
        Set<Long> written = tables.values().stream()
                .map(table -> table.constraints().root())
                .collect(Collectors.toSet());
        return key -> written.contains(key.childRoot()) && written.contains(key.parentRoot());
    }

    public static String grant(PostgresSettings settings) {
        return "GRANT SET ON PARAMETER session_replication_role TO "
                + TableName.quoted(settings.server().user());
    }

    private Optional<String> foreignKeys(Predicate<Constraints.ForeignKey> wanted) {
        return Optional.of(named(table -> table.constraints().foreignKeys().stream()
                        .filter(wanted)
                        .map(Constraints.ForeignKey::text)))
                .filter(text -> !text.isEmpty());
    }

    private String named(Function<TargetTable, Stream<String>> names) {
        return listed(tables.values().stream().flatMap(names).distinct().toList());
    }

    public static String listed(List<String> names) {
        return names.size() <= MAX_NAMED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMED)) + " and " + (names.size() - MAX_NAMED) + " more";
    }
}
