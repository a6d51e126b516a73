package dev.penstock.broker.features.history;

import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the log, from new to old, that collects the events of a row. It decompresses only the batches whose index has
 * one of the key's hashes, and then compares the keys, because hashes collide. One thread, one use.
 */
final class RowSearch {

    private static final int MAX_SIMILAR_KEYS = 5;
    private static final int MAX_DELETES = 100_000;

    /** @param byIdentity true if the replica identity is not the key, so that the old values are of other columns */
    record Hit(RowChange change, byte[] json, boolean byIdentity) {}

    /** What is known of a table or a partition while it has one name and the same key columns. */
    private static final class Layout {

        final KeyIndex index;
        final boolean isHashed;

        /** Sorted; null if the key of every event is compared. */
        long @Nullable [] hashes;

        /** The oldest event so far. */
        long oldest;

        Layout(RowChange sample) {
            index = KeyIndex.of(sample);
            isHashed = index.explains(sample);
            oldest = sample.offset();
        }
    }

    private final StreamScan scan;
    private final TableFilter table;
    private final FollowedKeys keys;
    private final HistoryCursor from;
    private final int limit;
    private final EventRenderer renderer;
    private final Map<EventSubject, Layout> layouts = new LinkedHashMap<>();
    private final List<Hit> hits = new ArrayList<>();
    private final Map<String, byte[]> similarKeys = new LinkedHashMap<>();

    /** The offsets of deletes by hash. Where the replica identity is another index, a delete does not have the key. */
    private final Map<Long, Long> deletes = new HashMap<>();

    private @Nullable Hit beyondPage;
    private @Nullable List<String> keyColumns;
    private boolean sawTable;
    private long bytes;
    private long before;

    RowSearch(StreamScan scan, TableName table, TypedKey key, HistoryCursor from, int limit) {
        this.scan = scan;
        this.table = new TableFilter(List.of(table.exactText()));
        this.keys = new FollowedKeys(key, from.followed());
        this.from = from;
        this.limit = limit;
        this.renderer = new EventRenderer(scan.stream().name());
        this.before = Math.max(
                scan.stream().earliest(), Math.min(from.before(), scan.stream().end()));
    }

    /** Returns the cursor from which the search has to be repeated, if it has learned something that changes its result. */
    Optional<HistoryCursor> run() {
        long start = before;
        while (before > scan.stream().earliest() && !isOver() && (before == start || !scan.isSpent())) {
            StoredBatch batch = scan.batchAt(before - 1);
            long first = Math.max(batch.baseOffset(), scan.stream().earliest());
            if (BatchCodec.header(batch.encoded()).subjects().stream().anyMatch(this::isWanted)) {
                read(new LogBatch(batch), first);
            } else {
                before = first;
            }
        }
        if (mustBeginAgain()) {
            List<HistoryCursor.Followed> later = keys.followed().stream()
                    .filter(HistoryCursor.Followed::isLater)
                    .toList();
            return Optional.of(new HistoryCursor(Long.MAX_VALUE, later, List.of(), true, from.comparesAll()));
        }
        return hashesHaveChanged()
                ? Optional.of(new HistoryCursor(from.before(), from.followed(), from.uncompared(), from.fresh(), true))
                : Optional.empty();
    }

    /** Newest first. */
    List<Hit> hits() {
        return hits;
    }

    /** The next event of the row, without its JSON, if the page is full. */
    Optional<Hit> beyondPage() {
        return Optional.ofNullable(beyondPage);
    }

    Collection<byte[]> similarKeys() {
        return similarKeys.values();
    }

    FollowedKeys keys() {
        return keys;
    }

    /** All events from this offset on have been searched. */
    long before() {
        return before;
    }

    boolean sawTable() {
        return sawTable;
    }

    /** The table's key columns as they were met, newest first. */
    List<List<String>> keyColumns() {
        return Stream.concat(
                        Stream.ofNullable(keyColumns), layouts.keySet().stream().map(EventSubject::keyColumns))
                .distinct()
                .toList();
    }

    private boolean isOver() {
        return beyondPage != null || mustBeginAgain();
    }

    private boolean mustBeginAgain() {
        return from.fresh() && keys.hasLearnedLaterKey();
    }

    /** The replica identity may have been another at the old end of the range than at the new end, where it was learned. */
    private boolean hashesHaveChanged() {
        return layouts.values().stream()
                .anyMatch(layout -> layout.hashes != null && !layout.index.explains(changeAt(scan, layout.oldest)));
    }

    static RowChange changeAt(StreamScan scan, long offset) {
        LogBatch batch = new LogBatch(scan.batchAt(offset));
        return RowChange.at(batch, Math.toIntExact(offset - batch.baseOffset()));
    }

    private boolean isWanted(EventSubject subject) {
        return subject.kind() == EventSubject.Type.SOURCE
                || (subject.kind() == EventSubject.Type.TABLE
                        && (table.names(new TableName(subject.schema(), subject.name()))
                                || scan.names().selects(table, subject.version(), before - 1, before)));
    }

    private void read(LogBatch batch, long first) {
        List<EventSubject> subjects = batch.header().subjects();
        boolean[] wanted = new boolean[subjects.size()];
        for (int s = 0; s < wanted.length; s++) {
            wanted[s] = isWanted(subjects.get(s));
        }
        Layout[] known = new Layout[wanted.length];
        while (before > first && !isOver()) {
            int i = (int) (before - 1 - batch.baseOffset());
            int subject = batch.columns().subject(i);
            Action action = batch.columns().action(i);
            if (wanted[subject] && (action == Action.TRUNCATE || action == Action.GAP)) {
                sawTable |= action == Action.TRUNCATE;
                add(batch, RowChange.at(batch, i), false);
            } else if (wanted[subject]) {
                known[subject] = known[subject] == null ? layout(subjects.get(subject), batch, i) : known[subject];
                look(known[subject], batch, i);
            }
            before -= beyondPage == null ? 1 : 0;
        }
    }

    private Layout layout(EventSubject subject, LogBatch batch, int i) {
        List<String> columns = subject.keyColumns();
        EventSubject ofAnyVersion = EventSubject.table(subject.schema(), subject.name(), columns);
        sawTable = true;
        Layout layout = layouts.get(ofAnyVersion);
        if (layout == null) {
            layout = new Layout(RowChange.at(batch, i));
            layouts.put(ofAnyVersion, layout);
            updateHashes();
        }
        if (keyColumns == null && !layout.isHashed && !columns.isEmpty()) {
            keyColumns = columns;
            hits.removeIf(hit -> isDeleteByIdentity(hit.change()));
        }
        return layout;
    }

    private boolean isDeleteByIdentity(RowChange change) {
        return keyColumns != null
                && change.action() == Action.DELETE
                && !change.event().subject().keyColumns().equals(keyColumns);
    }

    private void updateHashes() {
        layouts.forEach((subject, layout) -> {
            List<Optional<Set<Long>>> ofKeys = keys.all(subject.keyColumns()).stream()
                    .map(layout.index::hashes)
                    .toList();
            layout.hashes = !layout.isHashed || from.comparesAll() || ofKeys.contains(Optional.empty())
                    ? null
                    : ofKeys.stream()
                            .flatMap(found -> found.orElseThrow().stream())
                            .mapToLong(Long::longValue)
                            .sorted()
                            .toArray();
        });
    }

    private void look(Layout layout, LogBatch batch, int i) {
        EventBatch.Columns columns = batch.columns();
        long keyHash = columns.keyHash(i);
        if (keyHash == 0) {
            return;
        }
        layout.oldest = batch.baseOffset() + i;
        if (columns.action(i) == Action.DELETE && deletes.size() < MAX_DELETES) {
            deletes.put(keyHash, layout.oldest);
        }
        long[] hashes = layout.hashes;
        if (hashes == null
                || Arrays.binarySearch(hashes, keyHash) >= 0
                || (columns.oldKeyHash(i) != 0 && Arrays.binarySearch(hashes, columns.oldKeyHash(i)) >= 0)) {
            scan.spend(columns.bodyLength(i));
            compare(layout, batch, RowChange.at(batch, i));
        }
    }

    private void compare(Layout layout, LogBatch batch, RowChange change) {
        KeyIndex.Match match = isDeleteByIdentity(change) ? KeyIndex.Match.OTHER : keys.match(layout.index, change);
        if (match == KeyIndex.Match.SIMILAR && similarKeys.size() < MAX_SIMILAR_KEYS) {
            similarKeys.put(
                    new String(change.event().key(), StandardCharsets.UTF_8),
                    change.event().key());
        }
        if (match != KeyIndex.Match.SAME) {
            return;
        }
        if (!layout.isHashed) {
            addDeleteAfter(change);
        }
        if (add(batch, change, !layout.isHashed)) {
            List<HistoryCursor.Followed> known = keys.followed();
            keys.follow(layout.index, change);
            if (!known.equals(keys.followed())) {
                updateHashes();
            }
        }
    }

    /** Adds the delete that has ended this version of the row, if it does not have the key. It may exceed the limit by one. */
    private void addDeleteAfter(RowChange version) {
        Long offset = deletes.remove(version.event().keyHash());
        if (offset == null
                || hits.stream()
                        .anyMatch(hit -> hit.change().offset() <= offset
                                && !hit.change().key().isEmpty())) {
            return;
        }
        LogBatch batch = new LogBatch(scan.batchAt(offset));
        RowChange delete = RowChange.at(batch, Math.toIntExact(offset - batch.baseOffset()));
        JsonSlice row = JsonSlice.of(version.event().record());
        if (isDeleteByIdentity(delete)
                && RowChange.texts(delete.key()).entrySet().stream()
                        .allMatch(column -> row.member(column.getKey()).text().equals(column.getValue()))) {
            hits.add(new Hit(delete, renderer.render(batch, offset).json(), true));
            hits.sort(Comparator.comparingLong(hit -> -hit.change().offset()));
        }
    }

    /** Returns false if the page is full. */
    private boolean add(LogBatch batch, RowChange change, boolean byIdentity) {
        bytes += change.bytes();
        if (hits.size() >= limit || (!hits.isEmpty() && bytes > ResponseMemory.MAX_EVENT_BYTES)) {
            beyondPage = new Hit(change, new byte[0], byIdentity);
            return false;
        }
        return hits.add(new Hit(change, renderer.render(batch, change.offset()).json(), byIdentity));
    }
}
