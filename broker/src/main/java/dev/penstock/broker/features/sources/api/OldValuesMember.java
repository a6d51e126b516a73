package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.NewSource;
import dev.penstock.broker.features.sources.OldValuesCost;
import dev.penstock.broker.features.sources.OldValuesService;
import dev.penstock.replicator.postgres.publication.IdentityChange;
import dev.penstock.storage.model.TablePattern;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The member {@code old_values} of a source in a resource file. Applying a file only ever adds tables to it. */
record OldValuesMember(OldValuesService oldValues, FilterCheck publications) {

    static final String NAME = "old_values";

    static final String EFFECT =
            "The new tables get REPLICA IDENTITY FULL, and so will their later partitions. A table that has old values keeps them.";

    static final Setting<JsonNode> SETTING = Member.of(
                    NAME,
                    Member.set(0, SourceRequests.MAX_TABLES, TablePattern::normalized),
                    "The tables and patterns whose updates and deletes are to have all old values. Penstock gives them REPLICA IDENTITY FULL.")
            .byDefault(Member.array(List.of()));

    /** Returns the stored tables by the names that they have today. */
    JsonNode read(String source) {
        Map<String, String> renamed =
                publications.publication(source).identities().renamed();
        return Member.array(oldValues.tablesOf(source).stream()
                .map(table -> renamed.getOrDefault(table, table))
                .distinct()
                .sorted()
                .toList());
    }

    /** A file need not name all tables, and may name one as it was called before. */
    Resource comparedWith(Resource wanted, Resource present) {
        ObjectNode members = present.members().deepCopy();
        return added(wanted, Optional.of(present)).isEmpty()
                ? present.with(members.set(NAME, wanted.members().get(NAME)))
                : present;
    }

    /** Shows the step with its estimate. What stands in its way is no problem of the file, because an alert then names it. */
    void check(Change change, NewSource source, Checks checks) {
        List<String> tables = added(change.resource(), change.before());
        if (tables.isEmpty()) {
            return;
        }
        checks.require(oldValues.canStore(), NAME, "the cluster can store this only when its upgrade is finished");
        IdentityChange step = oldValues.plan(source, tables);
        List<String> notes = new ArrayList<>();
        if (step.runnable().isRunnable()) {
            notes.add(
                    "for old_values, apply runs " + step.runnable().sql() + ". " + OldValuesCost.of(step.estimates()));
        }
        step.tables().forEach((table, advice) -> {
            if (!advice.obstacles().isEmpty()) {
                notes.add(table + " does not get its old values yet. "
                        + advice.obstacles().getFirst());
            } else if (advice.needsOwner()) {
                notes.add(table + " gets its old values only when its owner runs " + advice.sql() + ". "
                        + OldValuesCost.of(step.estimates().stream()
                                .filter(one -> one.table().equals(table))
                                .toList()));
            }
        });
        checks.warn(notes);
        checks.expectOldValues(source.name(), step.runnable().statements());
    }

    /** The identity comes first, so that the first events of a new source have old values. Its definition can only follow the source. */
    void write(Change change, NewSource source, Runnable writeOtherMembers) {
        List<String> tables = added(change.resource(), change.before());
        if (!tables.isEmpty()) {
            oldValues.alter(source, tables);
        }
        if (change.creates() || !change.members().equals(List.of(NAME))) {
            writeOtherMembers.run();
        }
        oldValues.store(source.name(), tables);
    }

    private List<String> added(Resource wanted, Optional<Resource> present) {
        Set<String> known = new HashSet<>(oldValues.tablesOf(wanted.name()));
        present.ifPresent(source -> known.addAll(source.texts(NAME)));
        return wanted.texts(NAME).stream()
                .filter(table -> !known.contains(table))
                .toList();
    }
}
