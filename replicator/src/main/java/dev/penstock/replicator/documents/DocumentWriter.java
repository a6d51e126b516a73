package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.SourcePosition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Reads documents by their keys, and makes their events. The caller sends these before it reads again. One thread. */
final class DocumentWriter {

    /** @param keys how many of the first keys are done; at least one if there was any */
    record Chunk(int keys, List<ChangeEvent> events) {}

    private final Ports ports;
    private final Progress progress;
    private final ChunkSize size;
    private final RecentDocuments recent = new RecentDocuments();

    DocumentWriter(Ports ports, Progress progress, ChunkSize size) {
        this.ports = ports;
        this.progress = progress;
        this.size = size;
    }

    int mostAtOnce(Pace pace) {
        return Math.min(size.documents(), pace.mostAtOnce());
    }

    /** Builds the first of these documents, and removes them from the map. */
    List<ChangeEvent> buildSome(Map<List<String>, Action> due, Pace pace, long nowNanos)
            throws SourceFault, BackfillRefused {
        List<List<String>> keys = due.keySet().stream().limit(mostAtOnce(pace)).toList();
        return build(keys, key -> Objects.requireNonNull(due.remove(key)), pace, nowNanos).events;
    }

    /** @param actions is asked once for each key that is done */
    Chunk build(List<List<String>> keys, Function<List<String>, Action> actions, Pace pace, long nowNanos)
            throws SourceFault, BackfillRefused {
        List<DocumentSource.Document> documents = read(keys, pace, nowNanos);
        List<ChangeEvent> events = new ArrayList<>(documents.size());
        for (int i = 0; i < documents.size(); i++) {
            DocumentSource.Document document = documents.get(i);
            Action action = actions.apply(keys.get(i));
            progress.noteSize(document);
            // A key such as one of citext can change to an equal one, which most destinations take for another.
            boolean isGone = document.found()
                    .map(found -> !Arrays.equals(found.key(), document.absence().key()))
                    .orElse(!document.oversized());
            if (isGone && recent.isNews(document.absence())) {
                events.add(document.absence());
            }
            document.found()
                    .map(found -> as(action, found))
                    .filter(recent::isNews)
                    .ifPresent(events::add);
        }
        return new Chunk(documents.size(), events);
    }

    /** Reads documents for a backfill, which may be for one group only. */
    Chunk copy(List<List<String>> keys, Pace pace, long nowNanos) throws SourceFault, BackfillRefused {
        List<DocumentSource.Document> documents = read(keys, pace, nowNanos);
        List<ChangeEvent> events = documents.stream()
                .flatMap(document -> document.found().stream())
                .toList();
        events.forEach(recent::forget);
        return new Chunk(documents.size(), events);
    }

    /** Sends the event that removes all documents. It gets its subject with its position. */
    void truncate() throws SourceFault, BackfillRefused {
        recent.clear();
        progress.truncated();
        progress.save(
                List.of(new ChangeEvent.Builder(SourcePosition.ORIGIN, Action.TRUNCATE, EventSubject.SOURCE)
                        .barrier(true)
                        .build()),
                List.of());
    }

    private List<DocumentSource.Document> read(List<List<String>> keys, Pace pace, long nowNanos)
            throws SourceFault, BackfillRefused {
        if (keys.isEmpty()) {
            return List.of();
        }
        long begunNanos = System.nanoTime();
        List<DocumentSource.Document> documents = ports.source()
                .read(keys.subList(0, Math.min(keys.size(), mostAtOnce(pace))), ports.largeTurn()::awaitFor);
        long bytes = documents.stream()
                .mapToLong(
                        document -> document.found().orElse(document.absence()).renderedBytes())
                .sum();
        size.took(documents.size(), bytes, System.nanoTime() - begunNanos);
        pace.took(documents.size(), nowNanos);
        progress.recovered();
        return documents;
    }

    private static ChangeEvent as(Action action, ChangeEvent read) {
        return new ChangeEvent.Builder(read.position(), action, read.subject())
                .key(read.key())
                .keyHash(read.keyHash())
                .record(read.record())
                .unparsed(read.unparsed())
                .build();
    }
}
