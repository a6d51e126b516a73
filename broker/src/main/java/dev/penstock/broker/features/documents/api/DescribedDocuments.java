package dev.penstock.broker.features.documents.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.broker.features.documents.DocumentRequest;
import dev.penstock.broker.features.documents.DocumentSettings;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.DocumentTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A definition of documents with its progress, as responses have it. */
record DescribedDocuments(
        @Safe String name,
        @Safe String stream,

        @Safe @Doc("The derived table, which a reader must name.")
        String table,

        @JsonUnwrapped @As(Settings.class) Map<String, JsonNode> settings,

        @Safe @Doc("What the entries of `with` were found to mean.")
        List<DocumentJoin> joins,

        @Safe
        @Doc("The documents are `updating` during a large change, and `waiting` while a problem can pass by itself.")
        State state,

        @Safe @Doc("The documents that running builds and large changes have read.")
        long done,

        @Safe @Doc("About how many they have to read in all.")
        long estimated,

        @Safe @Doc("The age of the oldest change that the builder has not read.")
        double lagSeconds,

        @Doc("Why the documents are `waiting` or `broken`.") Optional<String> problem,

        @Doc(
                "The primary keys of the first documents that are too large for an event, each as the text of a JSON object.")
        Optional<List<String>> oversized,

        @Doc("What the checks have found, in the response to a change.")
        Optional<List<String>> warnings,

        @Safe @Doc("The groups, webhooks and sinks that read it, in the response to a request for it alone.")
        Optional<List<String>> readers) {

    static final class Settings extends SettingMembers.Shown {
        Settings() {
            super(DocumentSettings.ALL, untagged(DocumentSettings.ALL));
        }
    }

    enum State {
        BUILDING,
        LIVE,
        UPDATING,
        WAITING,
        BROKEN
    }

    record DocumentJoin(
            @Safe @Doc("The names of the members that lead to the table, with dots between them.")
            String member,

            @Safe String table,

            @Safe @Doc("True for an array, and false for an object.")
            boolean many,

            @Safe @Doc("The condition, for people.") String on) {}

    static DescribedDocuments of(DocumentStatus status, List<String> warnings) {
        return of(status, warnings, Optional.empty());
    }

    static DescribedDocuments readBy(DocumentStatus status, List<String> readers) {
        return of(status, List.of(), Optional.of(readers));
    }

    private static DescribedDocuments of(DocumentStatus status, List<String> warnings, Optional<List<String>> readers) {
        DocumentDefinition definition = status.stored().definition();

        DocumentProgress progress = status.progress();
        return new DescribedDocuments(
                status.name(),
                status.stream(),
                definition.table().text(),
                DocumentRequest.of(definition).values().byName(),
                joinsBelow(definition.root(), "").toList(),
                stateOf(status),
                progress.backlog().done(),
                progress.backlog().estimate(),
                status.lagMillis() / 1e3,
                progress.problem().map(DocumentProgress.Problem::text),
                Optional.of(progress.oversized().keys()).filter(keys -> !keys.isEmpty()),
                Optional.of(warnings).filter(texts -> !texts.isEmpty()),
                readers);
    }

    private static State stateOf(DocumentStatus status) {
        if (status.progress().problem().isPresent()) {
            return status.progress().isBroken() ? State.BROKEN : State.WAITING;
        }
        if (status.stored().isBuilding()) {
            return State.BUILDING;
        }
        return status.progress().scans().isEmpty() ? State.LIVE : State.UPDATING;
    }

    private static Stream<DocumentJoin> joinsBelow(DocumentTree outer, String prefix) {
        return outer.with().stream().flatMap(joined -> {
            String member = prefix + joined.name();
            String on = joined.on().stream()
                    .map(join -> outer.table().table() + "." + join.parentColumn() + " = " + joined.name() + "."
                            + join.column())
                    .collect(Collectors.joining(" and "));
            return Stream.concat(
                    Stream.of(new DocumentJoin(member, joined.table().text(), joined.many(), on)),
                    joinsBelow(joined, member + "."));
        });
    }
}
