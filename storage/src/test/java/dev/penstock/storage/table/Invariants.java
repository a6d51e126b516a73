package dev.penstock.storage.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.LeasedRange;
import dev.penstock.storage.model.Outages;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Invariants of the rows after every entry. */
public final class Invariants {

    private record Generation(int group, long generation) {}

    private record BlockedSummary(long keys, long lowest) {}

    private record Place(int group, long generation, long offset) {}

    private final KeyReader reader;
    private final Map<Generation, GroupTable.Row> live = new HashMap<>();
    private final Map<Generation, Map<State, Long>> counts = new HashMap<>();
    private final Map<Generation, Long> lowest = new HashMap<>();
    private final Map<Generation, BlockedSummary> blocked = new HashMap<>();
    private final Set<Generation> dead = new HashSet<>();
    private final Set<Place> ready = new HashSet<>();
    private final Set<DueTable.Due> due = new HashSet<>();
    private final Set<ExhaustedTable.Exhausted> exhausted = new HashSet<>();
    /** Places of redriven messages, by group. */
    private final Set<Place> redrivenPlaces = new HashSet<>();

    private final Map<Generation, Long> redriven = new HashMap<>();
    private final Set<String> keys = new HashSet<>();

    private Invariants(KeyReader reader) {
        this.reader = reader;
    }

    /** Checks groups, messages, index rows and the ends of streams. */
    public static void check(KeyReader reader) {
        Invariants invariants = new Invariants(reader);
        invariants.groups();
        invariants.tags();
        invariants.settings();
        invariants.webhooks();
        invariants.messages();
        invariants.indexRows();
        invariants.deadLetters();
        invariants.errors();
        invariants.passedGroups();
        for (StreamState stream : StreamTable.all(reader)) {
            invariants.endOf(stream);
        }
    }

    /** Checks every stream completely, and the digest. */
    public static void checkAll(KeyReader reader) {
        check(reader);
        for (StreamState stream : StreamTable.all(reader)) {
            wholeOf(reader, stream);
        }
        assertThat(MetaTable.progress(reader).digest()).as("state digest").isEqualTo(StateDigest.recompute(reader));
    }

    private static KeyRange table(int table) {
        return KeyRange.prefix(RowKey.of(table));
    }

    /** Cheaper than a fluent assertion, which matters at a million rows. */
    private static void require(boolean holds, String what, Object subject) {
        if (!holds) {
            throw new AssertionError("expected: " + what + ", but it is not so of " + subject);
        }
    }

    private void groups() {
        for (GroupTable.Row row : GroupTable.all(reader)) {
            GroupState group = row.state();
            live.put(new Generation(group.id(), group.generation()), row);
            StreamState stream = StreamTable.get(reader, group.streamId()).orElseThrow();
            // Only leased, delayed or blocked messages can be below the log's start.
            assertThat(row.lowWatermark())
                    .as("low watermark of " + group.name())
                    .isLessThanOrEqualTo(group.readPosition());
            assertThat(group.readPosition())
                    .as("read position of " + group.name())
                    .isBetween(stream.earliest(), stream.end());
            assertThat(GroupTable.idOf(reader, group.name())).as("name row").hasValue(group.id());
        }
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.SWEEP))) {
            for (; cursor.isValid(); cursor.next()) {
                dead.add(new Generation(RowKey.intAt(cursor.key(), 1), RowKey.longAt(cursor.key(), 5)));
            }
        }
    }

    private void settings() {
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.GROUP_SETTINGS))) {
            for (; cursor.isValid(); cursor.next()) {
                int group = RowKey.intAt(cursor.key(), 1);
                require(
                        GroupTable.get(reader, group)
                                .filter(row -> !row.state().config().settings().isEmpty())
                                .isPresent(),
                        "settings are of a group whose row says so",
                        group);
            }
        }
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.SOURCE_SETTINGS))) {
            for (; cursor.isValid(); cursor.next()) {
                String source = RowKey.nameAt(cursor.key(), 1);
                require(AddedSourceTable.get(reader, source).isPresent(), "settings are of an added source", source);
            }
        }
    }

    private void tags() {
        Set<Integer> groups = new HashSet<>();
        live.values().forEach(row -> groups.add(row.state().id()));
        for (int table : new int[] {RowKey.TAGS, RowKey.ATTRIBUTES}) {
            try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(table))) {
                for (; cursor.isValid(); cursor.next()) {
                    int group = RowKey.intAt(cursor.key(), 1);
                    require(groups.contains(group), "tags and attributes are of a live group", group);
                    require(!TagTable.get(reader, cursor.key(), "row").isEmpty(), "their row has some", group);
                }
            }
        }
    }

    private void webhooks() {
        Set<Integer> groups = new HashSet<>();
        live.values().forEach(row -> groups.add(row.state().id()));
        WebhookTable.all(reader)
                .forEach(webhook ->
                        require(groups.contains(webhook.groupId()), "a webhook is of a live group", webhook));
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.WEBHOOK_TRANSPORT))) {
            for (; cursor.isValid(); cursor.next()) {
                int groupId = RowKey.intAt(cursor.key(), 1);
                require(WebhookTable.get(reader, groupId).isPresent(), "a transport is of a webhook", groupId);
            }
        }
    }

    private void messages() {
        Set<LeaseRef> leases = new HashSet<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.UNSETTLED))) {
            for (; cursor.isValid(); cursor.next()) {
                Generation generation = new Generation(RowKey.intAt(cursor.key(), 1), RowKey.longAt(cursor.key(), 5));
                UnsettledMessage message = UnsettledTable.at(cursor).message();
                require(
                        live.containsKey(generation) || dead.contains(generation),
                        "generation of a message is live or to be swept",
                        message);
                require(
                        leases.add(new LeaseRef(
                                0, message.lease().leaseIndex(), message.lease().leaseOrdinal())),
                        "lease is of one message only",
                        message);
                count(generation, message);
                boolean hasError = ErrorTable.get(
                                reader, ErrorTable.key(generation.group, generation.generation, message.offset()))
                        .isPresent();
                require(UnsettledTable.at(cursor).hasError() == hasError, "the flag tells of an error row", message);
                expect(generation, message);
            }
        }
        blocks(reader).forEach(block -> rangesOf(block, leases));
        blockedKeys();
        live.forEach(this::countersOf);
    }

    public static int messagesInRanges(KeyReader reader) {
        return blocks(reader).stream()
                .flatMap(block -> block.ranges().stream())
                .mapToInt(LeasedRange::size)
                .sum();
    }

    private static List<LeasedRangeTable.Block> blocks(KeyReader reader) {
        List<LeasedRangeTable.Block> blocks = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.LEASED_RANGES))) {
            for (; cursor.isValid(); cursor.next()) {
                blocks.add(LeasedRangeTable.at(cursor));
            }
        }
        return blocks;
    }

    private void rangesOf(LeasedRangeTable.Block block, Set<LeaseRef> leases) {
        Generation g = new Generation(block.groupId(), block.generation());
        require(live.containsKey(g) || dead.contains(g), "generation of a range is live or to be swept", block);
        require(!block.ranges().isEmpty(), "a stored block has a range", block);
        long last = -1;
        for (LeasedRange range : block.ranges()) {
            require(range.size() > 0 && range.firstGranted() > last, "ranges have messages, and rise", block);
            due.add(new DueTable.Due(range.dueMillis(), g.group, g.generation, range.firstGranted()));
            for (UnsettledMessage message : range.messages()) {
                last = message.offset();
                require(
                        UnsettledTable.get(reader, g.group, g.generation, last) == null,
                        "a message in a range has no row",
                        message);
                require(
                        leases.add(new LeaseRef(
                                0, range.leaseIndex(), message.lease().leaseOrdinal())),
                        "lease is of one message only",
                        message);
                count(g, message);
            }
        }
    }

    private void blockedKeys() {
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.BLOCKED_KEY))) {
            for (; cursor.isValid(); cursor.next()) {
                Generation generation = new Generation(RowKey.intAt(cursor.key(), 1), RowKey.longAt(cursor.key(), 5));
                BlockedKey key = BlockedKeyTable.at(cursor);
                GroupTable.Row row = live.get(generation);
                require(row != null || dead.contains(generation), "generation of a parked key is known", key);
                require(
                        row == null || key.offset() < row.state().readPosition(),
                        "a blocked key is below the read position",
                        key);
                blocked.merge(
                        generation,
                        new BlockedSummary(1, key.offset()),
                        (a, b) -> new BlockedSummary(a.keys + b.keys, Math.min(a.lowest, b.lowest)));
            }
        }
    }

    private void count(Generation generation, UnsettledMessage message) {
        counts.computeIfAbsent(generation, g -> new EnumMap<>(State.class)).merge(message.state(), 1L, Long::sum);
        GroupTable.Row row = live.get(generation);
        if (RedrivenOffset.isAboveLog(message.offset())) {
            redriven.merge(generation, 1L, Long::sum);
            require(
                    ReplayedOffset.isReplayed(message.offset())
                            || redrivenPlaces.add(
                                    new Place(generation.group, 0, RedrivenOffset.deadLetter(message.offset()))),
                    "a dead letter is put back once",
                    message);
            return;
        }
        lowest.merge(generation, message.offset(), Math::min);
        if (row != null) {
            require(message.offset() < row.state().readPosition(), "offset below the read position", message);
            StreamState stream = StreamTable.get(reader, row.state().streamId()).orElseThrow();
            require(
                    message.offset() >= stream.earliest() || message.state() != State.READY,
                    "what can be delivered has its event",
                    message);
        }
    }

    private void expect(Generation g, UnsettledMessage message) {
        if (message.state() == State.READY) {
            require(message.dueMillis() == 0, "a ready message is not due", message);
            if (!ReplayedOffset.isReplayed(message.offset())) {
                ready.add(new Place(g.group, g.generation, message.offset()));
            }
        } else if (message.state() == State.EXHAUSTED) {
            require(message.dueMillis() == 0, "an exhausted message is not due", message);
            require(!RedrivenOffset.isRedriven(message.offset()), "an exhausted message is of the log", message);
            exhausted.add(new ExhaustedTable.Exhausted(g.group, g.generation, message.offset()));
        } else {
            due.add(new DueTable.Due(message.dueMillis(), g.group, g.generation, message.offset()));
        }
        for (long hash : new long[] {
            message.order().key(), message.order().oldKey(), message.order().thirdKey()
        }) {
            if (hash != 0 && !ReplayedOffset.isReplayed(message.offset())) {
                keys.add(
                        HexFormat.of().formatHex(UnsettledKeyTable.key(g.group, g.generation, hash, message.offset())));
            }
        }
    }

    private void countersOf(Generation generation, GroupTable.Row row) {
        Map<State, Long> seen = counts.getOrDefault(generation, Map.of());
        GroupState group = row.state();
        assertThat(group.leased()).as("leased").isEqualTo(seen.getOrDefault(State.LEASED, 0L));
        assertThat(group.delayed()).as("delayed").isEqualTo(seen.getOrDefault(State.DELAYED, 0L));
        assertThat(group.ready()).as("ready").isEqualTo(seen.getOrDefault(State.READY, 0L));
        assertThat(group.exhausted()).as("exhausted").isEqualTo(seen.getOrDefault(State.EXHAUSTED, 0L));
        assertThat(group.redriven()).as("redriven").isEqualTo(redriven.getOrDefault(generation, 0L));
        BlockedSummary waiting = blocked.getOrDefault(generation, new BlockedSummary(0, group.readPosition()));
        assertThat(group.blocked()).as("blocked keys").isEqualTo(waiting.keys);
        assertThat(row.lowWatermark())
                .as("low watermark")
                .isEqualTo(Math.min(waiting.lowest, lowest.getOrDefault(generation, group.readPosition())));
    }

    /** Each message has exactly its index rows, and there are no others. */
    private void indexRows() {
        Outages outages = OutageTable.get(reader);
        long next = Long.MAX_VALUE;
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.DUE))) {
            for (; cursor.isValid(); cursor.next()) {
                DueTable.Due row = DueTable.at(cursor);
                require(due.remove(row), "due row has its message", row);
                UnsettledTable.Stored own = UnsettledTable.get(reader, row.groupId(), row.generation(), row.offset());
                boolean isOwn = own != null && own.message().dueMillis() == row.dueMillis();
                next = Math.min(next, isOwn ? Math.max(0, outages.endOf(own.message())) : row.dueMillis());
            }
        }
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.READY))) {
            for (; cursor.isValid(); cursor.next()) {
                byte[] key = cursor.key();
                Place place = new Place(RowKey.intAt(key, 1), RowKey.longAt(key, 5), RowKey.longAt(key, 13));
                require(ready.remove(place), "ready row has its message", place);
            }
        }
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.UNSETTLED_KEY))) {
            for (; cursor.isValid(); cursor.next()) {
                String key = HexFormat.of().formatHex(cursor.key());
                require(keys.remove(key), "key row has its message", key);
            }
        }
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, ExhaustedTable.range())) {
            for (; cursor.isValid(); cursor.next()) {
                require(
                        exhausted.remove(ExhaustedTable.at(cursor)),
                        "exhausted row has its message",
                        ExhaustedTable.at(cursor));
            }
        }
        assertThat(exhausted).as("messages without an exhausted row").isEmpty();
        assertThat(due).as("messages without a due row").isEmpty();
        assertThat(ready).as("messages without a ready row").isEmpty();
        assertThat(keys).as("messages without a key row").isEmpty();
        assertThat(MetaTable.progress(reader).nextDueMillis()).as("next due").isEqualTo(next);
    }

    /** Each dead letter has its payload, and each redriven one its message; there are no others. */
    private void deadLetters() {
        Map<Integer, Long> kept = new HashMap<>();
        Set<Place> payloads = new HashSet<>();
        Set<Integer> groups = new HashSet<>();
        live.keySet().forEach(generation -> groups.add(generation.group));
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.DEAD_LETTER))) {
            for (; cursor.isValid(); cursor.next()) {
                DeadLetter deadLetter = DeadLetterTable.at(cursor).deadLetter();
                int group = RowKey.intAt(cursor.key(), 1);
                boolean isKept = cursor.key()[5] == DeadLetter.Place.KEPT.code();
                require(
                        isKept
                                ? groups.contains(group) || dead.contains(new Generation(group, 0))
                                : redrivenPlaces.remove(new Place(group, 0, deadLetter.number())),
                        "a dead letter is kept by its group, or has its message",
                        deadLetter);
                kept.merge(group, isKept ? 1L : 0L, Long::sum);
                require(
                        payloads.add(new Place(deadLetter.streamId(), 0, deadLetter.number())),
                        "a payload is of one dead letter only",
                        deadLetter);
            }
        }
        assertThat(redrivenPlaces)
                .as("redriven messages without their dead letter")
                .isEmpty();
        live.forEach((generation, row) -> assertThat(row.state().deadLetters())
                .as("dead letters")
                .isEqualTo(kept.getOrDefault(generation.group, 0L)));
        for (StreamState stream : StreamTable.all(reader)) {
            if (stream.isInternal()) {
                payloadsOf(stream, payloads);
            }
        }
        assertThat(payloads).as("dead letters without a payload").isEmpty();
    }

    /** No error outlives its message or its dead letter. */
    private void errors() {
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.MESSAGE_ERROR))) {
            for (; cursor.isValid(); cursor.next()) {
                byte[] key = cursor.key();
                Place place = new Place(RowKey.intAt(key, 1), RowKey.longAt(key, 5), RowKey.longAt(key, 13));
                require(
                        UnsettledTable.get(reader, place.group, place.generation, place.offset) != null,
                        "an error has its message",
                        place);
            }
        }
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.DEAD_LETTER_ERROR))) {
            for (; cursor.isValid(); cursor.next()) {
                long number = RowKey.longAt(cursor.key(), 5);
                require(
                        BatchMetadata.get(reader, RowKey.intAt(cursor.key(), 1), number)
                                .isPresent(),
                        "an error has its dead letter",
                        number);
            }
        }
    }

    private void passedGroups() {
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, table(RowKey.PASSED_GROUPS))) {
            for (; cursor.isValid(); cursor.next()) {
                int stream = RowKey.intAt(cursor.key(), 1);
                long number = RowKey.longAt(cursor.key(), 5);
                require(
                        stream == 0 || BatchMetadata.get(reader, stream, number).isPresent(),
                        "passed groups have their dead letter",
                        number);
            }
        }
    }

    private void payloadsOf(StreamState stream, Set<Place> payloads) {
        long bytes = 0;
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, BatchMetadata.range(stream.id(), 0))) {
            for (; cursor.isValid(); cursor.next()) {
                BatchMetadata metadata = BatchMetadata.at(cursor);
                byte[] batch = LogTable.get(reader, stream.id(), metadata.baseOffset());
                require(batch != null && batch.length == metadata.batchBytes(), "a payload is whole", metadata);
                require(
                        metadata.eventCount() == 1 && metadata.endOffset() <= stream.end(),
                        "a payload is one event",
                        metadata);
                require(
                        payloads.remove(new Place(stream.id(), 0, metadata.baseOffset())),
                        "a payload has its dead letter",
                        metadata);
                bytes += metadata.batchBytes();
            }
        }
        assertThat(stream.bytes()).as("bytes of " + stream.name()).isEqualTo(bytes);
    }

    private void endOf(StreamState stream) {
        if (stream.isInternal()) {
            return;
        }
        long end = BatchMetadata.floor(reader, stream.id(), Long.MAX_VALUE)
                .map(BatchMetadata::endOffset)
                .orElse(stream.earliest());
        assertThat(end).as("end of stream " + stream.name()).isEqualTo(stream.end());
    }

    private static void wholeOf(KeyReader reader, StreamState stream) {
        if (stream.isInternal()) {
            return;
        }
        long next = stream.earliest();
        long bytes = 0;
        // The metadata of the first batch is the only trace of earlier, trimmed batches.
        boolean isWhole = next == 0;
        long chain = StreamChain.EMPTY;
        long maxMicros = Long.MIN_VALUE;
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, BatchMetadata.range(stream.id(), 0))) {
            for (; cursor.isValid(); cursor.next()) {
                BatchMetadata metadata = BatchMetadata.at(cursor);
                byte[] batch = LogTable.get(reader, stream.id(), metadata.baseOffset());
                assertThat(metadata.baseOffset()).as("offsets are dense").isEqualTo(next);
                assertThat(batch).as("batch at " + next).isNotNull().hasSize(metadata.batchBytes());
                if (batch != null) {
                    maxMicros = Math.max(
                            maxMicros, BatchCodec.verify(batch).header().maxCommitMicros());
                    chain = StreamChain.next(chain, next, BatchCodec.checksum(batch));
                }
                if (!isWhole) {
                    assertThat(metadata.maxCommitMicros())
                            .as("running commit time")
                            .isGreaterThanOrEqualTo(maxMicros);
                    maxMicros = metadata.maxCommitMicros();
                    chain = metadata.chain();
                    isWhole = true;
                }
                assertThat(metadata.maxCommitMicros()).as("running commit time").isEqualTo(maxMicros);
                assertThat(metadata.chain()).as("chain at " + next).isEqualTo(chain);
                next = metadata.endOffset();
                bytes += metadata.batchBytes();
            }
        }
        assertThat(stream.end()).isEqualTo(next);
        assertThat(stream.bytes()).isEqualTo(bytes);
        assertThat(isWhole ? stream.chain() : chain).isEqualTo(chain);
    }
}
