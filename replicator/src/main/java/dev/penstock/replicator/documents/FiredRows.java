package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.EpochMicros;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.SentDocument;
import dev.penstock.storage.model.Timer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Tells which rows of a timer have to fire, and records the time for which each has fired. One thread. */
record FiredRows(Timer timer, List<String> keyColumns, Progress progress) {
    /** Records the rows that need no event, and returns the indexes of the others. */
    List<Integer> unfired(List<List<String>> keys, DocumentSource source) throws SourceFault, BackfillRefused {
        List<DocumentSource.RowTime> rows = keys.isEmpty() ? List.of() : source.timesOf(keys);
        List<Integer> unfired = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            List<String> key = keys.get(i);
            Optional<Firing> firing = rows.get(i).due().map(due -> firing(key, due));
            if (firing.filter(Firing::isSent).isPresent()) {
                unfired.add(i);
            } else if (firing.isPresent() || !rows.get(i).exists() || isHeld(key)) {
                store(key, firing.map(Firing::state).orElse(null));
            }
            if (progress.sent().isFull()) {
                progress.savePart(List.of());
            }
        }
        return unfired;
    }

    /** Decides again, because the row may have changed since {@link #unfired}. The caller stores the event with the row's state. */
    Optional<ChangeEvent> fire(List<String> key, ChangeEvent found) {
        Firing firing = firing(key, dueOf(found));
        store(key, firing.state());
        if (firing.isAlarming()) {
            progress.noteAlarmingFiring();
        }
        return firing.isSent()
                ? Optional.of(DocumentEvents.as(Action.INSERT, found).build())
                : Optional.empty();
    }

    /** Returns whether a backfill may send the row. One that has yet to fire reaches its readers as a firing. */
    boolean hasFired(List<String> key, ChangeEvent found) {
        return firing(key, dueOf(found)).hasFired();
    }

    private static Instant dueOf(ChangeEvent found) {
        return Instant.parse(JsonSlice.of(found.record()).member(Timer.DUE_AT).text());
    }

    private Firing firing(List<String> key, Instant due) {
        return Firing.of(EpochMicros.of(due), progress.sent().get(key), timer, progress.timer(), progress.isBuilding());
    }

    private boolean isHeld(List<String> key) {
        return progress.timer().held().count() > 0
                && Firing.isHeld(progress.sent().get(key), timer.control());
    }

    private void store(List<String> key, @Nullable SentDocument state) {
        boolean isHeld = Firing.isHeld(state, timer.control());
        if (Firing.isHeld(progress.sent().replace(key, state), timer.control()) != isHeld) {
            progress.noteHeld(
                    IntStream.range(0, key.size())
                            .mapToObj(i -> keyColumns.get(i) + "=" + key.get(i))
                            .collect(Collectors.joining(", ")),
                    isHeld);
        }
    }
}
