package dev.penstock.broker.features.sources;

import dev.penstock.base.alerts.DueWork;
import dev.penstock.base.status.Worker;
import dev.penstock.replicator.backfill.Checkpoint;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillWait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Finds the due work of backfills, which is the next chunk of each. Pure. */
public final class BackfillWork {

    /** Backfills take turns, and each other one may need this long for its chunk. */
    private static final long TURN_MILLIS = 500;

    private BackfillWork() {}

    /** @param wantsRows whether the group with this id has room and no message to fill it */
    public static List<DueWork> of(
            String source,
            MachineView view,
            Function<BackfillState, Optional<BackfillWait>> waits,
            IntPredicate wantsRows,
            long wallMillis) {
        List<BackfillState> running = view.stream(source).stream()
                .flatMap(stream -> view.backfills(stream.id()).stream())
                .filter(one -> one.phase() == BackfillState.Phase.RUNNING)
                .toList();
        Map<Long, DueWork.Mark> marks = running.stream()
                .collect(Collectors.toMap(
                        BackfillWork::queueOf,
                        one -> new DueWork.Mark(one.id(), Checkpoint.progressOf(one)),
                        (a, b) -> new DueWork.Mark(a.work() + b.work(), a.progress() + b.progress())));
        List<DueWork> found = new ArrayList<>();
        for (BackfillState one : running) {
            boolean awaitsOthers = (one.paced() && !wantsRows.test(one.groupId()))
                    || awaitsBuilder(view, one)
                    || waits.apply(one)
                            .filter(wait -> wait.kind() == BackfillWait.Kind.TRANSACTION)
                            .isPresent();
            found.add(new DueWork(
                            new Worker(Worker.Kind.BACKFILL, source, one.id()),
                            Objects.requireNonNull(marks.get(queueOf(one))),
                            wallMillis - one.changedWallMillis(),
                            awaitsOthers ? DueWork.Turn.OTHERS : DueWork.Turn.GO_ON)
                    .withGrace(TURN_MILLIS * (marks.size() - 1)));
        }
        return found;
    }

    /** The builder of documents has a figure and warnings of its own. */
    private static boolean awaitsBuilder(MachineView view, BackfillState one) {
        return view.documents(one.streamId(), one.table())
                .filter(stored -> stored.definition().table().schema().equals(one.schema()))
                .filter(stored ->
                        stored.isBuilding() || stored.progress().problem().isPresent())
                .isPresent();
    }

    /** The paced backfills of a group take turns as slowly as it consumes, so a chunk of one counts for all. */
    private static long queueOf(BackfillState one) {
        return one.paced() ? -one.groupId() : one.id();
    }
}
