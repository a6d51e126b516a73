package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.EpochMicros;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.Timer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells which rows of a timer have to fire, and records the time for which each has fired. One thread. */
record FiredRows(Timer timer, Progress progress) {
    /** Records the rows that need no event, and returns the indexes of the others. */
    List<Integer> unfired(List<List<String>> keys, DocumentSource source) throws SourceFault, BackfillRefused {
        List<DocumentSource.RowTime> rows = keys.isEmpty() ? List.of() : source.timesOf(keys);
        List<Integer> unfired = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            List<String> key = keys.get(i);
            Optional<Firing> firing = rows.get(i).due().map(due -> firing(key, due));
            if (firing.filter(Firing::isSent).isPresent()) {
                unfired.add(i);
            } else if (firing.isPresent() || !rows.get(i).exists()) {
                progress.sent().replace(key, firing.map(Firing::state).orElse(null));
            }
            if (progress.sent().isFull()) {
                progress.savePart(List.of());
            }
        }
        return unfired;
    }

    /** Decides again, because the row may have changed since {@link #unfired}. The caller stores the event with the row's state. */
    Optional<ChangeEvent> fire(List<String> key, ChangeEvent found) {
        Firing firing = firing(
                key,
                Instant.parse(JsonSlice.of(found.record()).member(Timer.DUE_AT).text()));
        progress.sent().replace(key, firing.state());
        return firing.isSent()
                ? Optional.of(DocumentEvents.as(Action.INSERT, found).build())
                : Optional.empty();
    }

    private Firing firing(List<String> key, Instant due) {
        return Firing.of(
                EpochMicros.of(due),
                progress.sent().get(key),
                timer,
                progress.timer().silence());
    }
}
