package dev.penstock.broker.features.sources;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.expressions.settings.AcceptedCauses;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records the causes of the consumers that have only the words of {@code accept}, as after an upgrade or if their source was not read at their
 * creation. Their present causes count as the accepted ones, so that a later one raises the alert.
 */
public record AcceptedCausesTask(ReaderAdmission admission) implements RepeatedProposal.Task {

    private static final int MAX_COMMANDS = 16;

    @Override
    public String what() {
        return "accepted causes that are not recorded";
    }

    @Override
    public long periodMillis() {
        return 1_000;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        return waiting(view)
                .flatMap(group -> recording(view, group).stream())
                .limit(MAX_COMMANDS)
                .toList();
    }

    private Optional<Command> recording(MachineView view, GroupState group) {
        TaggedFields causes = admission.presentCauses(
                view.stream(group.streamId()).orElseThrow().name(), group);
        GroupChange change = new GroupChange.Builder().build().withSettings(causes);
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of(new GroupCommand.UpdateGroupWithParts(
                        new GroupCommand.UpdateGroup(group.id(), group.generation(), group.planVersion(), change),
                        GroupParts.NONE));
    }

    /** A source's tables become known without an entry in the log. */
    @Override
    public long nextMillis(MachineView view) {
        return waiting(view).findAny().isPresent() ? 0 : Long.MAX_VALUE;
    }

    private static Stream<GroupState> waiting(MachineView view) {
        return view.supports(Feature.ACCEPTED_CAUSES)
                ? view.groups().stream()
                        .filter(group -> AcceptedCauses.areMissing(group.config())
                                && ConsumerKind.ofConfig(group.config()).can(Ability.FILTER))
                : Stream.empty();
    }

    @Override
    public boolean isThereMore(List<Reply> replies) {
        return false;
    }
}
