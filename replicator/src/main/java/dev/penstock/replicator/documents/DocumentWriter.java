package dev.penstock.replicator.documents;

import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.SentDocument;
import dev.penstock.storage.model.SourcePosition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Reads documents by their keys, and makes their events. The caller sends these before it reads again. One thread. */
final class DocumentWriter {

    /** @param keys how many of the first keys are done; at least one if there was any */
    record Chunk(int keys, List<ChangeEvent> events) {}

    /** A timer asks for the times of this many rows at once, and reads only those that fire. */
    private static final int TIMES_AT_ONCE = 5_000;

    /** The documents that a rate allows in a second are read in this many chunks, so that the load is even. */
    private static final int CHUNKS_PER_SECOND = 5;

    private final Ports ports;
    private final Progress progress;
    private final ChunkSize size;
    private DocumentEvents forms = new DocumentEvents(List.of(), List.of());
    private Optional<FiredRows> fired = Optional.empty();

    DocumentWriter(Ports ports, Progress progress, ChunkSize size) {
        this.ports = ports;
        this.progress = progress;
        this.size = size;
    }

    void use(DocumentPlan plan) {
        forms = new DocumentEvents(plan.columns(), plan.root().key());
        fired = plan.timer().map(timer -> new FiredRows(timer, plan.root().key(), progress));
    }

    int mostAtOnce(RateLimiter limiter) {
        return Math.min(size.documents(), limiter.chunkSize(CHUNKS_PER_SECOND));
    }

    /** Builds the first of these documents, and removes them from the map. */
    List<ChangeEvent> buildSome(Map<List<String>, Action> due, RateLimiter limiter, long nowNanos)
            throws SourceFault, BackfillRefused {
        List<List<String>> keys = due.keySet().stream()
                .limit(fired.isPresent() ? TIMES_AT_ONCE : mostAtOnce(limiter))
                .toList();
        Chunk chunk = build(keys, key -> Objects.requireNonNull(due.get(key)), limiter, nowNanos);
        keys.subList(0, chunk.keys).forEach(due::remove);
        return chunk.events;
    }

    /** @param actions gives the action of each key, which counts unless the document's former state tells better */
    Chunk build(List<List<String>> keys, Function<List<String>, Action> actions, RateLimiter limiter, long nowNanos)
            throws SourceFault, BackfillRefused {
        if (fired.isPresent()) {
            return fire(fired.get(), keys.subList(0, Math.min(keys.size(), TIMES_AT_ONCE)), limiter, nowNanos);
        }
        List<DocumentSource.Document> documents = read(keys, limiter, nowNanos);
        return new Chunk(documents.size(), events(documents, i -> actions.apply(keys.get(i)), progress.resends()));
    }

    private Chunk fire(FiredRows rows, List<List<String>> keys, RateLimiter limiter, long nowNanos)
            throws SourceFault, BackfillRefused {
        List<Integer> unfired = rows.unfired(keys, ports.source());
        List<DocumentSource.Document> documents =
                read(unfired.stream().map(keys::get).toList(), limiter, nowNanos);
        return new Chunk(
                documents.size() == unfired.size() ? keys.size() : unfired.get(documents.size()),
                events(documents, i -> Action.INSERT, false));
    }

    /** Sends full batches together with their states, and returns the last one. */
    private List<ChangeEvent> events(
            List<DocumentSource.Document> documents, IntFunction<Action> actions, boolean resends) {
        List<ChangeEvent> events = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < documents.size(); i++) {
            DocumentSource.Document document = documents.get(i);
            if (progress.sent().isFull()
                    || bytes + document.found().orElse(document.absence()).renderedBytes() > Write.BATCH_BYTES) {
                progress.savePart(events);
                events = new ArrayList<>();
                bytes = 0;
            }
            Action action = actions.apply(i);
            int from = events.size();
            progress.noteSize(document);
            if (fired.isPresent()) {
                document.found()
                        .flatMap(found -> fired.orElseThrow().fire(forms.keyOf(found), found))
                        .ifPresent(events::add);
            } else {
                add(document, action, resends && action == Action.READ, events);
            }
            for (ChangeEvent added : events.subList(from, events.size())) {
                bytes += added.renderedBytes();
            }
        }
        return events;
    }

    private void add(DocumentSource.Document document, Action guess, boolean resends, List<ChangeEvent> events) {
        ChangeEvent absence = document.absence();
        ChangeEvent found = document.found().orElse(null);
        // A key such as one of citext can change to an equal one, which most destinations take for another.
        boolean isGone = found == null ? !document.oversized() : !Arrays.equals(found.key(), absence.key());
        SentDocument gone = isGone ? progress.sent().replace(forms.keyOf(absence), null) : null;
        if (gone != null || (isGone && !progress.knowsAllSent())) {
            events.add(gone == null ? absence : forms.deleted(absence, gone.record()));
        }
        if (found == null) {
            return;
        }
        SentDocument now = SentDocuments.stateOf(found.record());
        SentDocument was = progress.sent().replace(forms.keyOf(found), now);
        if (was == null) {
            events.add(first(found, guess));
            // The row may be one that the build is to find, which will take it for unchanged.
            if (guess == Action.UPDATE && progress.buildsOnlyChanged()) {
                events.add(found);
            }
        } else if (was.digest() != now.digest()) {
            events.add(
                    guess != Action.READ || forms.hasOtherValues(found, was.record())
                            ? forms.updated(found, was.record())
                            : found);
        } else if (resends || gone != null) {
            events.add(found);
        }
    }

    /** Returns the event of a document whose former state is not known. */
    private ChangeEvent first(ChangeEvent found, Action guess) {
        if (guess == Action.READ) {
            return found;
        }
        if (progress.sent().set() == 0) {
            return DocumentEvents.as(guess, found).build();
        }
        return progress.knowsAllSent()
                ? DocumentEvents.as(Action.INSERT, found).build()
                : forms.updated(found, JsonDocument.EMPTY.bytes());
    }

    /** Reads documents for a backfill, which may be for one group only. Of a timer it returns only the rows that have fired. */
    Chunk copy(List<List<String>> keys, RateLimiter limiter, long nowNanos) throws SourceFault, BackfillRefused {
        List<DocumentSource.Document> documents = read(keys, limiter, nowNanos);
        List<ChangeEvent> events = documents.stream()
                .flatMap(document -> document.found().stream())
                .filter(found -> fired.map(rows -> rows.hasFired(forms.keyOf(found), found))
                        .orElse(true))
                .toList();
        if (progress.sent().set() != 0 && fired.isEmpty()) {
            // Otherwise a document that changes back would look unchanged, although some readers have got this state.
            progress.save(events(documents, i -> Action.READ, false), List.of());
        }
        return new Chunk(documents.size(), events);
    }

    /** Sends the event that removes all documents. It gets its subject with its position. */
    void truncate() throws SourceFault, BackfillRefused {

        progress.truncated();
        progress.save(
                List.of(new ChangeEvent.Builder(SourcePosition.ORIGIN, Action.TRUNCATE, EventSubject.SOURCE)
                        .barrier(true)
                        .build()),
                List.of());
    }

    private List<DocumentSource.Document> read(List<List<String>> keys, RateLimiter limiter, long nowNanos)
            throws SourceFault, BackfillRefused {
        if (keys.isEmpty()) {
            return List.of();
        }
        long begunNanos = System.nanoTime();
        List<DocumentSource.Document> documents = ports.source()
                .read(keys.subList(0, Math.min(keys.size(), mostAtOnce(limiter))), ports.largeTurn()::awaitFor);
        long bytes = documents.stream()
                .mapToLong(
                        document -> document.found().orElse(document.absence()).renderedBytes())
                .sum();
        size.took(documents.size(), bytes, System.nanoTime() - begunNanos);
        limiter.record(documents.size(), nowNanos);
        progress.recovered();
        return documents;
    }
}
