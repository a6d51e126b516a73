package dev.penstock.broker.features.replay;

import dev.penstock.base.alerts.DueWork;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.status.Worker;
import dev.penstock.expressions.settings.DeliveryLimits;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.List;
import java.util.Optional;

/**
 * Finds the due work of replays. A replay holds its stream whoever keeps it waiting, so all of its time counts, also that of its consumers.
 * Stateless.
 */
public final class ReplayWork {

    private ReplayWork() {}

    /** A replay that waits for its fill is left to the due work of that. */
    public static List<DueWork> of(MachineView view) {
        return view.replays().active().stream()
                .filter(replay -> replay.isRunning()
                        || ReplayFills.streamOf(view, replay)
                                .filter(view::isFilling)
                                .isEmpty())
                .map(replay -> of(view, view.group(replay.groupId()).orElseThrow(), replay))
                .toList();
    }

    private static DueWork of(MachineView view, GroupState group, Replay replay) {
        Replay.Progress progress = replay.progress();
        Optional<UnsettledMessage> oldest = view
                .unsettled(
                        group,
                        ReplayedOffset.of(progress.lowest()),
                        replay.isRunning() && progress.unsettled() > 0 ? 1 : 0,
                        _ -> true)
                .stream()
                .findFirst();
        long reached =
                oldest.map(message -> ReplayedOffset.event(message.offset())).orElse(progress.next());
        DueWork.Mark mark = new DueWork.Mark(replay.id(), replay.isRunning() ? reached : -1);
        return DueWork.step(new Worker(Worker.Kind.REPLAY, group.name()), mark, DueWork.Turn.GO_ON)
                .withGrace(graceMillis(group, replay, oldest));
    }

    /** A pause and the counting of a range may take as long as any event may wait. */
    private static long graceMillis(GroupState group, Replay replay, Optional<UnsettledMessage> oldest) {
        if (group.paused() || !replay.isRunning()) {
            return StateSurvey.WAITING_MILLIS;
        }
        boolean isAtFirstHandler = oldest.filter(
                        message -> message.state() == UnsettledMessage.State.LEASED && message.deliveries() == 1)
                .isPresent();
        double rate = DeliveryLimits.of(group.config()).maxRate() / 2;
        return (isAtFirstHandler ? group.config().visibilityMillis() : 0)
                + (rate > 0 ? (long) Math.min(Integer.MAX_VALUE, 1_000 / rate) : 0);
    }
}
