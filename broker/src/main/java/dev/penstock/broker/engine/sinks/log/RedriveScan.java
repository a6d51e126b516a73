package dev.penstock.broker.engine.sinks.log;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.EventOrders;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.engine.planning.MessageVerdicts;
import dev.penstock.expressions.FilterResult.Verdict;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Searches the log for later changes of the rows of redriven dead letters, so that none writes an older state over a newer one. It reads to
 * the end of the log, because a former leader may have written beyond the stored position. One search serves a page of dead letters.
 */
final class RedriveScan {

    private static final int PAGE = 10_000;

    private final BatchCache batches;
    private final GroupFilter filter;
    private final ArrayDeque<RedrivenLetter> page = new ArrayDeque<>();
    private final Map<Long, Long> numbersByOffset = new HashMap<>();
    private final Map<Long, List<RedrivenLetter>> byKey = new HashMap<>();
    private final Map<Long, List<RedrivenLetter>> bySubject = new HashMap<>();
    private final Map<Long, List<RedrivenLetter>> keylessBySubject = new HashMap<>();
    private long scanned = Long.MAX_VALUE;

    RedriveScan(MachineView view, GroupState group, BatchCache batches, GroupFilter filter, Writing writing) {
        this.batches = batches;
        this.filter = filter;
        long bytes = 0;
        for (DeadLetter letter : view.deadLetters().redriven(group, 0, PAGE)) {
            numbersByOffset.put(letter.offset(), letter.number());
            if (bytes < LogScan.BUDGET_BYTES) {
                GroupEvent event = batches.event(view, group, RedrivenOffset.of(letter.number()))
                        .orElseThrow();
                Verdict verdict = MessageVerdicts.of(view, group, filter, event).verdict();
                page.add(new RedrivenLetter(letter, event.batch(), verdict == Verdict.DOES_NOT_MATCH));
                bytes += page.getLast().valueBytes;
            }
        }
        if (!writing.keepsEveryEvent()) {
            StreamTables tables = view.tables(group.streamId());
            page.stream().filter(RedrivenLetter::changesRows).forEach(one -> watch(one, tables));
        }
    }

    private void watch(RedrivenLetter one, StreamTables tables) {
        one.compareVersions(tables);
        scanned = Math.min(scanned, one.letter.offset() + 1);
        add(bySubject, one.subject, one);
        if (one.key == 0) {
            add(keylessBySubject, one.subject, one);
        } else {
            add(byKey, one.key, one);
        }
        if (one.oldKey != 0) {
            add(byKey, one.oldKey, one);
        }
    }

    private static void add(Map<Long, List<RedrivenLetter>> index, long hash, RedrivenLetter one) {
        index.computeIfAbsent(hash, absent -> new ArrayList<>()).add(one);
    }

    /** Returns the first dead letters of the page that are still redriven. One that has failed and come back needs a new search. */
    List<RedrivenLetter> open(MachineView view, GroupState group, int max) {
        Predicate<RedrivenLetter> isOpen = one ->
                view.deadLetters().redriven(group, one.letter.number(), 1).contains(one.letter);
        while (!page.isEmpty() && !isOpen.test(page.element())) {
            page.remove();
        }
        return page.stream().limit(max).takeWhile(isOpen).toList();
    }

    /** Searches on, and returns true when it has reached the end of the log. */
    boolean search(MachineView view, GroupState group) {
        StreamState stream = view.stream(group.streamId()).orElseThrow();
        if (scanned < stream.earliest()) {
            scanned = stream.earliest();
            page.stream()
                    .filter(one -> one.changesRows() && one.letter.offset() + 1 < scanned)
                    .forEach(RedrivenLetter::logIsTrimmed);
        }
        for (long spent = 0; scanned < stream.end() && spent < LogScan.BUDGET_BYTES; ) {
            LogBatch batch = batches.at(view, group.streamId(), scanned).orElseThrow();
            search(batch);
            spent += batch.columns().unpackedBytes();
        }
        return scanned >= stream.end();
    }

    private void search(LogBatch batch) {
        boolean[] wanted = filter.subjects(batch);
        long[] subjects = EventOrders.subjects(batch);
        EventBatch.Columns columns = batch.columns();
        for (; scanned < batch.endOffset(); scanned++) {
            int i = (int) (scanned - batch.baseOffset());
            long subject = subjects[columns.subject(i)];
            if (bySubject.containsKey(subject) && filter.matches(wanted, batch, i)) {
                long key = columns.keyHash(i);
                long oldKey = columns.oldKeyHash(i);
                tell(byKey, key, one -> one.rowChanged(key, batch, i));
                tell(byKey, oldKey, one -> one.rowChanged(oldKey, batch, i));
                tell(key == 0 ? bySubject : keylessBySubject, subject, one -> one.tableChanged(columns.action(i)));
            }
        }
    }

    /** An event that is itself redriven after a dead letter does not count for it, because the two are written in their order. */
    private void tell(Map<Long, List<RedrivenLetter>> index, long hash, Consumer<RedrivenLetter> change) {
        for (RedrivenLetter one : index.getOrDefault(hash, List.of())) {
            if (one.letter.offset() < scanned && numbersByOffset.getOrDefault(scanned, -1L) < one.letter.number()) {
                change.accept(one);
            }
        }
    }
}
