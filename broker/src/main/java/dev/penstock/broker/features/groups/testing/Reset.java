package dev.penstock.broker.features.groups.testing;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.waits.GroupWaits;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Makes timers, groups and webhooks forget what earlier tests have done. Sinks go on, because a copy must get every change. Blocks. */
record Reset(GroupService groups, GroupWaits waits, Builders builders) {

    void run(Deadline deadline) {
        builders.restart(deadline);
        List<DocumentStatus> broken = new ArrayList<>(builders.removeBroken());
        try {
            awaitEvents(broken, deadline);
            awaitDeadLetters(deadline);
            consumers().stream()
                    .map(group -> groups.seek(group.name(), new StartPosition.Latest(), false))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            broken.forEach(builders::putBack);
        }
        for (GroupState group : consumers()) {
            dropDeadLetters(group);
            // No test can sit out a delay that was chosen for production.
            if (group.config().delayMillis() > 0) {
                groups.update(
                                group.name(),
                                new GroupChange.Builder().delayMillis(0).build())
                        .join();
            }
        }
    }

    /** A message that has failed for the last time becomes a dead letter a moment later, perhaps in another group. */
    void awaitDeadLetters(Deadline deadline) {
        deadline.await(
                () -> consumers().stream().allMatch(group -> group.exhausted() == 0), "a dead letter is not stored");
    }

    /** @param broken gets the documents that only this wait makes notice that their table is gone */
    private void awaitEvents(List<DocumentStatus> broken, Deadline deadline) {
        while (true) {
            try {
                consumers().stream()
                        .map(group -> waits.awaitStored(group.name(), deadline.leftMillis(), Optional.empty(), false))
                        .toList()
                        .forEach(deadline::unhandled);
                return;
            } catch (CompletionException e) {
                if (!broken.addAll(builders.removeBroken())) {
                    throw e;
                }
            }
        }
    }

    private void dropDeadLetters(GroupState group) {
        for (long left = group.deadLetters(); left > 0; left -= DeadLetterService.MAX_CHANGED) {
            groups.deadLetters()
                    .drop(new DeadLetterService.Selection(
                            group.name(), EventFilter.ALL, List.of(), 0, DeadLetterService.MAX_CHANGED))
                    .join();
        }
    }

    private List<GroupState> consumers() {
        try (MachineView view = groups.appliedState().openView()) {
            return view.groups().stream()
                    .filter(group -> ConsumerKind.of(view, group).can(Ability.LEASE))
                    .toList();
        }
    }
}
