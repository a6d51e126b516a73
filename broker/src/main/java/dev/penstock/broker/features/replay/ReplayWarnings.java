package dev.penstock.broker.features.replay;

import dev.penstock.base.alerts.Words;
import dev.penstock.broker.features.deadletters.RowRepair;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import java.util.List;
import java.util.Optional;

/** Says what a replay that has ended leaves undone, until a later one has made up for it. Stateless; blocks on the store. */
final class ReplayWarnings {

    private ReplayWarnings() {}

    static List<String> of(MachineView view, Replay replay) {
        Optional<String> cause = causeOf(view, replay);
        if (cause.isEmpty()
                || view.replays().of(replay.groupId()).stream().anyMatch(later -> repairs(view, later, replay))) {
            return List.of();
        }
        GroupState group = view.group(replay.groupId()).orElseThrow();
        return List.of(cause.get() + ", so a consumer that keeps rows can be left with old states of them"
                + new RowRepair(view, group).ofReplay(replay));
    }

    private static Optional<String> causeOf(MachineView view, Replay replay) {
        if (replay.isActive() || replay.progress().sent() == 0) {
            return Optional.empty();
        }
        if (replay.state() != Replay.State.DONE) {
            return Optional.of("the replay has ended early");
        }
        return view.replays()
                .outcomes(replay)
                .filter(outcomes -> outcomes.unacknowledged() > 0)
                .map(outcomes -> "the consumer has not acknowledged " + outcomes.unacknowledged() + " of "
                        + Words.count(replay.progress().settled(), "replayed message"));
    }

    private static boolean repairs(MachineView view, Replay later, Replay replay) {
        return later.id() > replay.id()
                && later.state() == Replay.State.DONE
                && later.reachesPresent()
                && (later.request().filter().equals(EventFilter.ALL)
                        || later.request().filter().equals(replay.request().filter()))
                && later.range().from() <= replay.range().from()
                && later.range().to() >= replay.range().to()
                && causeOf(view, later).isEmpty();
    }
}
