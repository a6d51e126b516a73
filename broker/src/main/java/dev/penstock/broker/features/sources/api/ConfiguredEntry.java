package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.NewSource;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The entry without {@code url} that a resource file can have for the source of the nodes' configuration. It has what only the cluster
 * stores about that source, and applying it only ever adds to that.
 */
record ConfiguredEntry(SourceService sources, FilterCheck publications) {

    static final String ADDED = "added_tables";

    static final Setting<JsonNode> ADDED_TABLES = Member.of(
                    ADDED,
                    Member.set(0, SourceRequests.MAX_TABLES, TablePattern::normalized),
                    "For the source of the nodes' configuration, the tables and patterns that it stores beside those of source.tables.")
            .byDefault(Member.array(List.of()));

    private static final Set<String> MEMBERS = Set.of("name", ADDED, ExcludedColumnsMember.NAME, OldValuesMember.NAME);

    /** An empty URL stands for the nodes' configuration. */
    static NewSource described(Resource entry) {
        return new NewSource(
                entry.name(),
                "",
                Optional.empty(),
                Optional.empty(),
                List.of(),
                SettingValues.NONE,
                Optional.empty(),
                Optional.empty());
    }

    /** Returns those of the entry's added tables that the source stores already, perhaps under later names. */
    List<String> present(Resource entry) {
        CaptureFilter filter =
                sources.configOf(entry.name()).orElseThrow().capture().get();
        return entry.texts(ADDED).stream()
                .filter(table -> TablePattern.parse(table)
                        .name()
                        .map(name -> filter.takes(filter.namesOf(0, name, List.of()))
                                && !publications.isLeftOut(entry.name(), name))
                        .orElseGet(() ->
                                filter.tables().isEmpty() || filter.tables().contains(table)))
                .toList();
    }

    /** Returns false if the entry cannot stand without a URL. */
    boolean check(Change change, Checks checks) {
        Resource entry = change.resource();
        if (!sources.isConfigured(entry.name())) {
            checks.require(false, "url", "required, but missing");
            return false;
        }
        List<String> others = entry.named().stream()
                .filter(name -> !MEMBERS.contains(name))
                .sorted()
                .toList();
        others.forEach(name -> checks.require(
                false, name, "this source stands in each node's penstock.yaml, and this can be changed only there"));
        if (!missing(change).isEmpty()) {
            checks.attempt(
                    ADDED,
                    () -> checks.warn(sources.tables().preview(entry.name(), missing(change)).join().stream()
                            .map(sql -> "for " + ADDED + ", apply runs " + sql)
                            .toList()));
        }
        return others.isEmpty();
    }

    void write(Change change) {
        if (!missing(change).isEmpty()) {
            sources.tables()
                    .add(change.resource().name(), missing(change), Optional.empty())
                    .join();
        }
    }

    static List<String> missing(Change change) {
        List<String> present = change.before().orElseThrow().texts(ADDED);
        return change.resource().texts(ADDED).stream()
                .filter(table -> !present.contains(table))
                .toList();
    }
}
