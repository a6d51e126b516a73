package dev.penstock.broker.features.groups.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.warnings.GroupNeeds;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.features.streams.api.Warnings;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codec;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Schemas;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The response about a group. Only its description has the progress, and only its creation the backfills. */
record Group(
        @JsonUnwrapped GroupSetup setup,

        @Safe @Doc("Only a group with an end can be `finished`.")
        Optional<State> state,

        @JsonUnwrapped Optional<GroupProgress> progress,
        @JsonUnwrapped Optional<Missing> missing,
        @JsonUnwrapped Warnings warnings,
        @JsonUnwrapped Optional<Begun> begun) {

    enum State {
        ACTIVE,
        PAUSED,
        FINISHED;

        static State of(GroupState group) {
            if (group.paused()) {
                return PAUSED;
            }
            return GroupEnd.isReached(group) ? FINISHED : ACTIVE;
        }
    }

    record Missing(
            @Safe @Doc("The tables of the filter that the source does not publish.") @JsonInclude(NON_EMPTY)
            List<String> unpublishedTables,

            @Safe
            @Doc(
                    "The columns of the expression or of `key_columns` that the source does not publish, and `changes.…` for old values that need REPLICA IDENTITY FULL.")
            @JsonInclude(NON_EMPTY)
            List<String> missingColumns) {

        static Missing of(GroupNeeds needs) {
            return new Missing(needs.tables(), needs.columns());
        }
    }

    record Begun(
            @Doc("The numbers of the backfills, if the request asked for them.")
            List<Long> backfills,

            BackfillRecipients backfillRecipients) {}

    /** The codec of a group that always has its state and its progress. It also stands for a whole body. */
    @As(Described.class)
    static final class Described implements Codec<Group> {
        @Override
        public ObjectNode schema(Schemas schemas) {
            return schemas.named("DescribedGroup", () -> {
                ObjectNode schema = schemas.object(Group.class);
                schema.withArrayProperty("required")
                        .add("state")
                        .addAll(schemas.object(GroupProgress.class).withArrayProperty("required"));
                return schema;
            });
        }
    }

    static Group created(
            GroupState group, String stream, GroupService groups, BackfillService backfills, Optional<Begun> begun) {
        return new Group(
                GroupSetup.of(group, stream, groups.numberingOf(group), groups.kindOf(group)),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Missing.of(backfills.missing(group, stream))),
                Warnings.of(Stream.concat(
                                backfills.filterCheck().warnings(group, stream).stream(),
                                groups.warningsOfStart(group).stream().map(Warning::new))
                        .toList()),
                begun);
    }

    static Group changed(GroupState group, String stream, GroupService groups, List<Warning> warnings) {
        return new Group(
                GroupSetup.of(group, stream, groups.numberingOf(group), groups.kindOf(group)),
                Optional.of(State.of(group)),
                Optional.empty(),
                Optional.empty(),
                Warnings.of(warnings),
                Optional.empty());
    }

    static Group described(GroupDescription described, BackfillService backfills, GroupProgress.Activity activity) {
        GroupState group = described.group();
        GroupNeeds missing = backfills.missing(group, described.stream());
        return new Group(
                GroupSetup.of(group, described.stream(), described.numbering(), described.kind()),
                Optional.of(State.of(group)),
                Optional.of(GroupProgress.of(described, missing, activity)),
                Optional.of(Missing.of(missing)),
                Warnings.of(backfills.filterCheck().warnings(group, described.stream())),
                Optional.empty());
    }
}
