package dev.penstock.broker.engine.planning;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The leader's memory of the blocked events of an ordered group, whose keys have an earlier unsettled event. The
 * replicated state has only the offset from which each key is blocked; the events are read from the log again after a
 * fail-over. The first {@link #MAX_LINE} of each key are in memory, and at least one of every key, so that no key
 * displaces another; once they are delivered the log is read on from there. So a key may have millions of blocked
 * events, and those that are not read cost nothing. The events of {@link BlockedTables} are in no line.
 *
 * <p>Runs ahead of the replicated state: what is evaluated but not proposed yet is only here, and dropped with this
 * object when a proposal is refused. Owned by the thread that plans.
 */
public final class BlockedEvents {

    /** Offsets in memory, 8 bytes each, and about 200 for each key. Above this limit each key has one. */
    static final int MAX_INDEXED = 200_000;

    /** Offsets in memory for one key: as many as a receive over HTTP may ask for. */
    static final int MAX_LINE = 1_000;

    /** Blocked keys that any table may use up. It is the limit of a machine that cannot block tables, less those that a plan may add. */
    public static final int MAX_KEYS = 110_000;

    /** As many keys again are reserved for the tables that have few, divided into this many shares. */
    private static final int RESERVED_SHARES = 100;

    /** Key changes in one plan: the machine takes twice as many. */
    private static final int MAX_MOVED = 10_000;

    /** Key changes in one plan, including those that must be written for a barrier to pass. */
    private static final int MAX_REPORTED = 15_000;

    /** Unblocked keys are written by themselves if they are so many; else with the next grant. */
    private static final int MANY_ENDED = 1_000;

    private final Map<Long, BlockedOffsets> lines = new HashMap<>();
    private final Map<Long, Set<Long>> keysOfSubject = new HashMap<>();
    /** Keys that the applied state has as blocked, or will once what is proposed is applied. */
    private final Set<Long> replicated = new HashSet<>();
    /** Keys whose offset the next grant writes to the state, with their subject. */
    private final Map<Long, Long> moved = new HashMap<>();
    /** Keys blocked in the state, though the log has no blocked event of them: written when there is space. */
    private final Map<Long, Long> ended = new LinkedHashMap<>();
    /** Keys that may be free: the others are known to be blocked. */
    private final LinkedHashSet<Long> candidates = new LinkedHashSet<>();
    /** Keys whose blocked events are to be read on from the log. */
    private final Map<Long, BlockedOffsets> unread = new LinkedHashMap<>();
    /** Subjects whose barrier is blocked until the state has their keys. */
    private final Set<Long> unreportedSubjects = new HashSet<>();

    final MigrationWaits migrations = new MigrationWaits();
    final BlockedTables tables = new BlockedTables();

    private final int maxKeys;

    private long readPosition;
    private long evaluated;
    /** The log's start, as far as the lines know. */
    private long earliest;

    private int indexed;
    /** Lines that are not in {@link #replicated}. */
    private int unreplicated;

    private BlockedEvents(long readPosition, int maxKeys) {
        this.maxKeys = maxKeys;
        this.readPosition = readPosition;
        this.evaluated = readPosition;
    }

    /** @param maxKeys see {@link #MAX_KEYS} */
    public static BlockedEvents open(MachineView view, GroupState group, int maxKeys) {
        BlockedEvents events = new BlockedEvents(group.readPosition(), maxKeys);
        for (BlockedKey blocked : view.blocked(group)) {
            if (blocked.isWholeTable()) {
                events.tables.open(blocked);
                continue;
            }
            events.replicated.add(blocked.key());
            BlockedOffsets line = events.begin(blocked.key(), blocked.subject());
            line.unreadFrom(blocked.offset());
            line.reported(blocked.offset());
            events.unread.put(blocked.key(), line);
        }
        return events;
    }

    /** The read position of the state that this continues. */
    public long readPosition() {
        return readPosition;
    }

    /**
     * Messages with this key were acknowledged. For a barrier, or where its subject has no other key: the hash of the
     * subject.
     */
    public void freed(long key) {
        candidateAgain(key);
        candidates.addAll(keysOfSubject.getOrDefault(key, Set.of()));
    }

    /** The log was trimmed: events below its start block no longer. */
    void trimmedTo(long start) {
        if (start <= earliest) {
            return;
        }
        earliest = start;
        tables.wakeAll();
        for (BlockedOffsets line : List.copyOf(lines.values())) {
            if (line.lowerBound() < start) {
                indexed -= line.dropBelow(start);
                if (line.isEmpty()) {
                    ranOut(line);
                }
                rose(line);
            }
        }
    }

    /** The group wants no event up to here: found out without a plan. */
    public void skipTo(long offset) {
        evaluated = Math.max(evaluated, offset);
    }

    /** Forgets that events from this offset on were passed over, unless a proposed grant says so. None of them may be blocked. */
    public void forgetFrom(long offset) {
        evaluated = Math.max(readPosition, Math.min(evaluated, offset));
        migrations.forgetFree();
    }

    public boolean isEmpty() {
        return lines.isEmpty() && tables.isEmpty();
    }

    // ---- for the planner ----

    long evaluated() {
        return evaluated;
    }

    void evaluatedTo(long offset) {
        evaluated = offset;
    }

    boolean wantsReading() {
        return !unread.isEmpty();
    }

    /** Whether the key changes are worth an entry of their own. */
    boolean wantsReporting() {
        return ended.size() >= MANY_ENDED || !unreportedSubjects.isEmpty();
    }

    boolean hasCandidates() {
        return !candidates.isEmpty();
    }

    long earliest() {
        return earliest;
    }

    /** Number of keys blocked in the state, now or once the evaluated events are proposed. */
    int keys() {
        return replicated.size() + unreplicated;
    }

    /** Whether these are all that a group may have if it cannot block tables. */
    boolean isFull() {
        return keys() >= maxKeys;
    }

    /** Whether the event may be blocked by its keys. A table that has used up the common keys leaves the reserved ones to the others. */
    boolean hasRoomFor(KeyOrder order) {
        return lines.size() < maxKeys
                || Arrays.stream(order.waitingKeys()).allMatch(lines::containsKey)
                || (lines.size() < 2 * maxKeys
                        && keysOfSubject.getOrDefault(order.subject(), Set.of()).size() <= maxKeys / RESERVED_SHARES);
    }

    /** Whether the next grant has to write as many keys and tables as it should. */
    boolean hasMovedEnough() {
        return moved.size() + tables.changes() >= MAX_MOVED;
    }

    /** Whether the log is being read for a key of this event of a blocked table, and has been read past it. Its line could not take it yet. */
    boolean isReadPast(KeyOrder order, long offset) {
        for (long key : order.waitingKeys()) {
            BlockedOffsets line = lines.get(key);
            if (line != null && !line.isComplete() && line.unreadFrom() >= offset) {
                return true;
            }
        }
        return false;
    }

    /** True if an earlier blocked event blocks this one. */
    boolean holds(KeyOrder order, long offset) {
        if (tables.blockedFrom(order.subject()) < offset) {
            return true;
        }
        if (lines.isEmpty()) {
            return false;
        }
        for (long key : order.waitingKeys()) {
            if (isBefore(key, offset)) {
                return true;
            }
        }
        return isBefore(order.subject(), offset) || (order.isBarrier() && anyOfSubjectBefore(order.subject(), offset));
    }

    private boolean isBefore(long key, long offset) {
        BlockedOffsets line = lines.get(key);
        return line != null && line.lowerBound() < offset;
    }

    private boolean anyOfSubjectBefore(long subject, long offset) {
        return keysOfSubject.getOrDefault(subject, Set.of()).stream().anyMatch(key -> isBefore(key, offset));
    }

    /**
     * The state has a lower bound for each key, and apply lets no barrier pass while a key of its subject may be
     * blocked before it. False if more keys must be written before this barrier than one plan may write.
     */
    boolean reportsSubject(long subject, long barrier) {
        Set<Long> keys = new TreeSet<>();
        for (long key : keysOfSubject.getOrDefault(subject, Set.of())) {
            if (isReportedBelow(key, barrier)) {
                keys.add(key);
            }
        }
        ended.entrySet().stream().filter(of -> of.getValue() == subject).forEach(of -> keys.add(of.getKey()));
        for (long key : keys) {
            if (moved.size() >= MAX_REPORTED && !moved.containsKey(key)) {
                unreportedSubjects.add(subject);
                return false;
            }
            ended.remove(key);
            moved.put(key, subject);
        }
        return true;
    }

    /** The event is passed by. It is the first that has not been evaluated, of the group or of its table. */
    void block(KeyOrder order, long offset) {
        for (long key : order.waitingKeys()) {
            BlockedOffsets line = lines.get(key);
            if (line == null) {
                // The key of a move keeps the subject under which the state has it.
                line = begin(key, ended.getOrDefault(key, moved.getOrDefault(key, order.subject())));
                moved.put(key, line.subject);
            }
            if (line.isComplete()) {
                keep(line, offset);
            }
        }
    }

    /** False if it is left in the log, and with it all that follow. */
    private boolean keep(BlockedOffsets line, long offset) {
        boolean fits = line.isEmpty() || (indexed < MAX_INDEXED && line.size() < MAX_LINE);
        if (fits) {
            line.add(offset);
            indexed++;
        } else {
            line.unreadFrom(offset);
        }
        return fits;
    }

    // ---- read from the log again ----

    /** From where on the log is to be read. */
    long readFrom() {
        return unread.values().stream()
                .mapToLong(BlockedOffsets::unreadFrom)
                .min()
                .orElse(evaluated);
    }

    /** Up to where the log is to be read. */
    long readUntil() {
        return unread.values().stream().mapToLong(this::endOf).max().orElse(evaluated);
    }

    /** No event from here on is in the line. The key of a move can have one in another table, shortly after its own table's offset. */
    private long endOf(BlockedOffsets line) {
        long table = tables.blockedFrom(line.subject);
        return table < evaluated ? Math.min(evaluated, table + PartitionMoves.MAX_DISTANCE) : evaluated;
    }

    /** The event waits in the lines of its keys if all of them are blocked, and its table is not. */
    void read(KeyOrder order, long offset) {
        if (tables.blockedFrom(order.subject()) <= offset) {
            return;
        }
        for (long key : order.waitingKeys()) {
            BlockedOffsets line = lines.get(key);
            if (line == null || line.lowerBound() > offset) {
                return;
            }
        }
        for (long key : order.waitingKeys()) {
            BlockedOffsets line = unread.get(key);
            if (line == null || line.unreadFrom() > offset) {
                continue;
            }
            boolean isFirst = line.isEmpty();
            if (!keep(line, offset)) {
                unread.remove(key);
            } else if (isFirst) {
                rose(line);
            }
        }
    }

    /** All was read from {@link #readFrom} to here; a key without a blocked event up to the read position is free. */
    void readTo(long offset) {
        for (BlockedOffsets line : List.copyOf(unread.values())) {
            if (line.unreadFrom() > offset) {
                continue;
            }
            line.unreadFrom(offset < endOf(line) ? offset : BlockedOffsets.ALL_READ);
            if (line.isComplete()) {
                unread.remove(line.key);
                if (line.isEmpty()) {
                    ranOut(line);
                }
            }
            if (line.isEmpty()) {
                rose(line);
            }
        }
    }

    /** No offset of the key is in memory any more, though none was delivered: either the log has more, or it ends. */
    private void ranOut(BlockedOffsets line) {
        if (line.isComplete()) {
            end(line);
            ended.put(line.key, line.subject);
        } else {
            unread.put(line.key, line);
        }
    }

    /** The key has no blocked event where the state has one: it and what it blocked may be free. */
    private void rose(BlockedOffsets line) {
        candidateAgain(line.key);
        candidateAgain(line.subject);
        if (line.key == line.subject) {
            candidates.addAll(keysOfSubject.getOrDefault(line.subject, Set.of()));
        }
    }

    /** Takes a key that may be free. */
    @Nullable
    Long nextCandidate() {
        Iterator<Long> first = candidates.iterator();
        if (!first.hasNext()) {
            return null;
        }
        Long key = first.next();
        first.remove();
        return key;
    }

    void candidateAgain(long key) {
        tables.wake(key);
        if (lines.containsKey(key)) {
            candidates.add(key);
        }
    }

    @Nullable
    BlockedOffsets line(long key) {
        return lines.get(key);
    }

    /** True if the event is the first blocked one of each of its keys. */
    boolean isFirst(KeyOrder order, long offset) {
        for (long key : order.waitingKeys()) {
            BlockedOffsets line = lines.get(key);
            if (line == null || line.isEmpty() || line.first() != offset) {
                return false;
            }
        }
        return true;
    }

    /** The event is granted: it was the first of each of its keys. */
    void take(KeyOrder order) {
        for (long key : order.waitingKeys()) {
            BlockedOffsets line = lines.get(key);
            if (line == null) {
                throw new IllegalStateException("expected an event that goes out to have waited at each of its keys");
            }
            line.removeFirst();
            indexed--;
            moved.put(key, line.subject);
            if (line.subject != order.subject()) {
                // A barrier of the partition that a row has left waits for this line.
                candidateAgain(line.subject);
            }
            if (key == line.subject) {
                // Others of the subject may have been blocked by this one.
                tables.wake(key);
                candidates.addAll(keysOfSubject.getOrDefault(key, Set.of()));
            }
            if (line.isEmpty() && line.isComplete()) {
                end(line);
            } else if (line.isEmpty()) {
                unread.put(key, line);
            }
        }
    }

    /**
     * The event is not delivered, and was the first of each of its keys. Events behind its other key may be free, and a
     * barrier of its subject: no acknowledgement would report that.
     *
     * @param looking the key that is being read
     */
    void leaveOut(KeyOrder order, long looking) {
        take(order);
        for (long key : order.waitingKeys()) {
            if (key != looking) {
                candidateAgain(key);
            }
        }
        candidateAgain(order.subject());
    }

    /**
     * The event is granted, blocked before or not: the state must not have its keys blocked at or below it, nor a
     * barrier, which another filter would find there.
     */
    void noteOut(KeyOrder order, long offset) {
        if (lines.isEmpty() && ended.isEmpty()) {
            return;
        }
        for (long key : order.waitingKeys()) {
            reportEnded(key);
        }
        reportEnded(order.subject());
        if (isReportedBelow(order.subject(), offset)) {
            moved.put(order.subject(), order.subject());
        }
    }

    private boolean isReportedBelow(long key, long offset) {
        BlockedOffsets line = lines.get(key);
        return line != null && line.isReportedBelow(offset);
    }

    private void reportEnded(long key) {
        Long subject = ended.remove(key);
        if (subject != null) {
            moved.put(key, subject);
        }
    }

    /**
     * Keys as they wait after what was evaluated so far, as far as the state does not know them so.
     *
     * @param goesOut whether the plan hands out anything
     */
    List<BlockedKey> blocks(boolean goesOut) {
        if (!goesOut && moved.isEmpty() && tables.changes() == 0 && ended.size() < MANY_ENDED) {
            return List.of();
        }
        for (Iterator<Map.Entry<Long, Long>> i = ended.entrySet().iterator(); i.hasNext() && !hasMovedEnough(); ) {
            Map.Entry<Long, Long> next = i.next();
            moved.put(next.getKey(), next.getValue());
            i.remove();
        }
        List<BlockedKey> blocks = new ArrayList<>(moved.size());
        for (long key : new TreeSet<>(moved.keySet())) {
            BlockedOffsets line = lines.get(key);
            if (line != null) {
                blocks.add(new BlockedKey(key, line.lowerBound(), line.subject));
            } else if (replicated.contains(key)) {
                blocks.add(new BlockedKey(key, KeyPlan.NOTHING_WAITS, moved.getOrDefault(key, 0L)));
            }
        }
        tables.addChangesTo(blocks);
        return blocks;
    }

    /** Call this once a grant with {@link #blocks} and the read position {@link #evaluated} is proposed. */
    void proposed() {
        for (long key : moved.keySet()) {
            BlockedOffsets line = lines.get(key);
            if (line != null) {
                line.reported(line.lowerBound());
                replicated.add(key);
            } else {
                replicated.remove(key);
            }
        }
        moved.clear();
        tables.proposed();
        unreplicated = 0;
        readPosition = evaluated;
        unreportedSubjects.forEach(this::candidateAgain);
        unreportedSubjects.clear();
    }

    private BlockedOffsets begin(long key, long subject) {
        ended.remove(key);
        BlockedOffsets line = new BlockedOffsets(key, subject);
        lines.put(key, line);
        unreplicated += replicated.contains(key) ? 0 : 1;
        keysOfSubject.computeIfAbsent(subject, r -> new HashSet<>()).add(key);
        return line;
    }

    private void end(BlockedOffsets line) {
        lines.remove(line.key);
        unread.remove(line.key);
        candidates.remove(line.key);
        unreplicated -= replicated.contains(line.key) ? 0 : 1;
        keysOfSubject.computeIfPresent(line.subject, (subject, keys) -> {
            keys.remove(line.key);
            return keys.isEmpty() ? null : keys;
        });
    }
}
