package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.features.deadletters.RowRepair;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/**
 * What a group has not finished before a seek, from which follows whether the seek leaves rows in old states.
 *
 * @param group as it is before the seek
 * @param lowest the stored offset of its oldest event that is unread or unacknowledged
 * @param redriven the offsets of the events of its redriven messages, which every seek drops
 */
record UnfinishedWork(GroupState group, long lowest, LongSummaryStatistics redriven, Optional<Replay> replay) {

    private static final int ROWS_AT_ONCE = 1_000;

    static UnfinishedWork of(MachineView view, GroupState group) {
        LongSummaryStatistics redriven = new LongSummaryStatistics();
        List<DeadLetter> page = view.deadLetters().redriven(group, 0, ROWS_AT_ONCE);
        page.forEach(letter -> redriven.accept(letter.offset()));
        if (page.size() == ROWS_AT_ONCE) {
            // The others may be of any event that the group has read.
            redriven.accept(view.stream(group.streamId()).orElseThrow().earliest());
        }
        return new UnfinishedWork(
                group,
                Math.min(view.lowWatermark(group), group.config().endOffset()),
                redriven,
                view.replays().newest(group.id()).filter(Replay::isActive));
    }

    /**
     * Returns one sentence with all causes and one command. A queue has no rows.
     *
     * @param until the end of the group after the seek
     */
    Optional<String> warning(MachineView view, long to, long until) {
        if (ConsumerKind.of(view, group) == ConsumerKind.QUEUE) {
            return Optional.empty();
        }
        RowRepair repair = new RowRepair(view, group);
        List<String> causes = new ArrayList<>();
        long from = Math.min(to, Math.min(lowest, redriven.getMin()));
        long end = from < to ? to : 0;
        if (from < to) {
            causes.add(
                    "skips the unacknowledged events from offset " + repair.shown(from) + " until " + repair.shown(to));
        }
        Optional<Replay> running = replay.filter(Replay::isRunning);
        if (running.isPresent()) {
            causes.add("cancels the replay " + running.get().id());
            from = from < to
                    ? Math.min(from, running.get().range().from())
                    : running.get().range().from();
            end = Math.max(end, running.get().range().to());
        }
        boolean endsEarly = until < view.stream(group.streamId()).orElseThrow().end()
                || (until != Long.MAX_VALUE && to < group.readPosition());
        if (endsEarly) {
            causes.add("lets the group end before offset " + repair.shown(until));
        }
        long read = Math.min(group.readPosition(), group.config().endOffset());
        // An event that has failed is handled at last, and the later ones of its row are skipped as known.
        boolean repeats = to < read
                && ConsumerKind.of(view, group) == ConsumerKind.GROUP
                && group.config().mode() != GroupConfig.Mode.ROWS;
        if (causes.isEmpty()) {
            Optional<String> cancels = replay.map(
                    preparing -> "the seek cancels the replay " + preparing.id() + ", which has sent nothing yet");
            return repeats
                    ? Optional.of(cancels.map(text -> text + ", and ").orElse("")
                            + "an exactly-once handler skips known ids, so it can be left with old states of rows"
                            + repair.ofRange(to, read, ""))
                    : cancels;
        }
        if (repeats) {
            from = Math.min(from, to);
            end = Math.max(end, read);
        }
        String archive = running.map(one -> one.request().archive()).orElse("");
        String advice = endsEarly
                ? repair.pastEnd(Math.min(from, to))
                : running.isPresent() && causes.size() == 1 && !repeats
                        ? repair.ofReplay(running.get())
                        : repair.ofRange(from, end, archive);
        return Optional.of("the seek " + String.join(", and ", causes)
                + ", so a consumer that keeps rows can be left with old states of them"
                + advice);
    }
}
