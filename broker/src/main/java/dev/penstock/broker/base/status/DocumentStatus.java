package dev.penstock.broker.base.status;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BatchTimes;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.StreamState;
import java.util.Comparator;
import java.util.List;

/**
 * A definition of documents with its progress, as any node has it stored.
 *
 * @param lagMillis the age of the oldest event that its builder has not read, or 0 if there is none
 */
public record DocumentStatus(String stream, DocumentState stored, long lagMillis) {

    /** Returns the definitions of all streams, by name. */
    public static List<DocumentStatus> all(MachineView view, long wallMillis) {
        return view.streams().stream()
                .flatMap(stream ->
                        view.documents(stream.id()).stream().map(stored -> of(view, stream, stored, wallMillis)))
                .sorted(Comparator.comparing(DocumentStatus::name))
                .toList();
    }

    private static DocumentStatus of(MachineView view, StreamState stream, DocumentState stored, long wallMillis) {
        long next = Math.max(stream.earliest(), stored.progress().position());
        long since = next < stream.end()
                ? view.batchTimesAt(stream.id(), next)
                        .map(BatchTimes::wallMillis)
                        .orElse(wallMillis)
                : wallMillis;
        return new DocumentStatus(stream.name(), stored, Math.max(0, wallMillis - since));
    }

    public String name() {
        return stored.name();
    }

    public DocumentProgress progress() {
        return stored.progress();
    }

    /** Returns about how many documents the unfinished builds and large changes have not reached. */
    public long left() {
        return progress().backlog().estimate() - progress().backlog().done();
    }
}
