package dev.penstock.storage.codec;

import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KnownBackup;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookTransport;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Codec of values that both commands and rows contain. Stateless. */
public final class ModelCodec {

    // Flags of the parts of a change: stored format, never renumbered.
    private static final int VISIBILITY = 1;
    private static final int DELIVERIES = 1 << 1;
    private static final int MODE = 1 << 2;
    private static final int FILTER = 1 << 3;
    private static final int DELAY = 1 << 4;
    private static final int RECEIVE_WAIT = 1 << 5;
    private static final int PAUSE = 1 << 6;
    private static final int HOLD = 1 << 7;
    private static final int QUEUE = 1 << 8;
    private static final int DEAD_LETTER_GROUP = 1 << 9;
    private static final int ALL_PARTS = (1 << 10) - 1;

    /** Code of an ordering by key columns, which then end the configuration. */
    private static final int BY_COLUMNS = 2;

    private ModelCodec() {}

    public static ByteWriter writePosition(ByteWriter out, SourcePosition position) {
        return out.varint(position.epoch() & 0xffff_ffffL)
                .i64(position.commitLsn().value())
                .varint(position.packedOrdinal());
    }

    public static SourcePosition readPosition(ByteReader in) {
        int epoch = in.bounded("an epoch", Integer.MAX_VALUE);
        long lsn = in.i64();
        return SourcePosition.unpack(epoch, new Lsn(lsn), in.varint());
    }

    public static void writeConfig(ByteWriter out, GroupConfig config) {
        out.zigzag(config.visibilityMillis());
        out.zigzag(config.maxDeliveries());
        out.u8(config.keyColumns().isEmpty() ? config.ordering().code() : BY_COLUMNS);
        out.u8(config.mode().code());
        writeFilter(out, config.filter());
        out.zigzag(config.delayMillis());
        out.zigzag(config.receiveWaitMillis());
        out.flag(config.hold());
        out.flag(config.queue().isPresent());
        config.queue().ifPresent(queue -> writeQueue(out, queue));
        out.text(config.deadLetterGroup());
        if (!config.keyColumns().isEmpty()) {
            out.varint(config.keyColumns().size());
            config.keyColumns().forEach((table, columns) -> writeTexts(out.text(table), columns));
        }
    }

    public static void writeFilter(ByteWriter out, EventFilter filter) {
        writeTexts(out, filter.tables());
        writeTexts(out, filter.actions());
        out.text(filter.where());
    }

    public static EventFilter readFilter(ByteReader in) {
        return new EventFilter(readTexts(in), readTexts(in), in.text());
    }

    private static SortedMap<String, List<String>> readKeyColumns(ByteReader in) {
        TreeMap<String, List<String>> columns = new TreeMap<>();
        for (int i = in.count("tables with columns", 2); i > 0; i--) {
            columns.put(in.text(), readTexts(in));
        }
        return columns;
    }

    private static void writeQueue(ByteWriter out, QueueConfig queue) {
        out.zigzag(queue.maxMessageBytes()).zigzag(queue.retentionMillis()).flag(queue.contentBasedDeduplication());
    }

    private static QueueConfig readQueue(ByteReader in) {
        return new QueueConfig(
                in.integer("a size of messages"), in.zigzag(), in.flag("deduplication of a queue by content"));
    }

    public static GroupConfig readConfig(ByteReader in) {
        long visibilityMillis = in.zigzag();
        int maxDeliveries = in.integer("a number of deliveries");
        int order = in.u8();
        GroupConfig.Ordering ordering = order == BY_COLUMNS ? GroupConfig.Ordering.KEY : ordering(order);
        GroupConfig.Mode mode = in.coded("group mode", GroupConfig.Mode.values());
        EventFilter filter = readFilter(in);
        long delayMillis = in.zigzag();
        long receiveWaitMillis = in.zigzag();
        boolean hold = in.flag("hold of a group");
        Optional<QueueConfig> queue = in.flag("kind of a group") ? Optional.of(readQueue(in)) : Optional.empty();
        return new GroupConfig(
                visibilityMillis,
                maxDeliveries,
                ordering,
                mode,
                filter,
                delayMillis,
                receiveWaitMillis,
                hold,
                queue,
                in.text(),
                order == BY_COLUMNS ? readKeyColumns(in) : new TreeMap<>());
    }

    public static void writeChange(ByteWriter out, GroupChange change) {
        int present = (change.visibilityMillis().isPresent() ? VISIBILITY : 0)
                | (change.maxDeliveries().isPresent() ? DELIVERIES : 0)
                | (change.mode().isPresent() ? MODE : 0)
                | (change.filter().isPresent() ? FILTER : 0)
                | (change.delayMillis().isPresent() ? DELAY : 0)
                | (change.receiveWaitMillis().isPresent() ? RECEIVE_WAIT : 0)
                | (change.paused().isPresent() ? PAUSE : 0)
                | (change.hold().isPresent() ? HOLD : 0)
                | (change.queue().isPresent() ? QUEUE : 0)
                | (change.deadLetterGroup().isPresent() ? DEAD_LETTER_GROUP : 0);
        out.varint(present);
        change.visibilityMillis().ifPresent(out::zigzag);
        change.maxDeliveries().ifPresent(out::zigzag);
        change.mode().ifPresent(mode -> out.u8(mode.code()));
        change.filter().ifPresent(filter -> writeFilter(out, filter));
        change.delayMillis().ifPresent(out::zigzag);
        change.receiveWaitMillis().ifPresent(out::zigzag);
        change.paused().ifPresent(paused -> out.flag(paused));
        change.hold().ifPresent(hold -> out.flag(hold));
        change.queue().ifPresent(queue -> writeQueue(out, queue));
        change.deadLetterGroup().ifPresent(out::text);
        writeTags(out, change.tags());
        writeTexts(out, change.removedTags());
    }

    public static GroupChange readChange(ByteReader in) {
        int present = in.bounded("the parts of a change", Integer.MAX_VALUE);
        if (present > ALL_PARTS) {
            throw new UnknownFormatException("parts of a change", present, "bits 0 to 9");
        }
        GroupChange.Builder change = new GroupChange.Builder();
        if ((present & VISIBILITY) != 0) {
            change.visibilityMillis(in.zigzag());
        }
        if ((present & DELIVERIES) != 0) {
            change.maxDeliveries(in.integer("a number of deliveries"));
        }
        if ((present & MODE) != 0) {
            change.mode(in.coded("group mode", GroupConfig.Mode.values()));
        }
        if ((present & FILTER) != 0) {
            change.filter(readFilter(in));
        }
        if ((present & DELAY) != 0) {
            change.delayMillis(in.zigzag());
        }
        if ((present & RECEIVE_WAIT) != 0) {
            change.receiveWaitMillis(in.zigzag());
        }
        if ((present & PAUSE) != 0) {
            change.paused(in.flag("pause of a group"));
        }
        if ((present & HOLD) != 0) {
            change.hold(in.flag("hold of a group"));
        }
        if ((present & QUEUE) != 0) {
            change.queue(readQueue(in));
        }
        if ((present & DEAD_LETTER_GROUP) != 0) {
            change.deadLetterGroup(in.text());
        }
        return change.tags(readTags(in)).removedTags(readTexts(in)).build();
    }

    /** Writes tags in order of their keys, so that equal tags have equal bytes. */
    public static void writeTags(ByteWriter out, SortedMap<String, String> tags) {
        out.varint(tags.size());
        tags.forEach((key, value) -> out.text(key).text(value));
    }

    public static SortedMap<String, String> readTags(ByteReader in) {
        int count = in.count("tags", 2);
        TreeMap<String, String> tags = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            String key = in.text();
            if (!tags.isEmpty() && tags.lastKey().compareTo(key) >= 0) {
                throw in.failure("expected tags in order of their keys");
            }
            tags.put(key, in.text());
        }
        return tags;
    }

    public static void writeFields(ByteWriter out, TaggedFields fields) {
        List<Integer> tags = fields.tags();
        out.varint(tags.size());
        tags.forEach(tag -> out.varint(tag).sized(fields.get(tag)));
    }

    public static TaggedFields readFields(ByteReader in) {
        TreeMap<Integer, byte[]> values = new TreeMap<>();
        for (int i = in.count("tagged fields", 2); i > 0; i--) {
            int tag = in.bounded("the tag of a field", Integer.MAX_VALUE);
            if (!values.isEmpty() && values.lastKey() >= tag) {
                throw in.failure("expected fields in order of their tags");
            }
            values.put(tag, in.sized());
        }
        return TaggedFields.of(values);
    }

    public static void writeRetention(ByteWriter out, Retention retention) {
        out.zigzag(retention.ageMillis()).zigzag(retention.bytes()).zigzag(retention.holdBytes());
    }

    public static Retention readRetention(ByteReader in) {
        return new Retention(in.zigzag(), in.zigzag(), in.zigzag());
    }

    public static void writeSetup(ByteWriter out, SourceSetup setup) {
        out.text(setup.url()).text(setup.database()).text(setup.slot()).text(setup.publication());
        writeTexts(out, setup.tables());
        out.text(setup.numeric()).text(setup.passwordFile()).sized(setup.password());
    }

    public static SourceSetup readSetup(ByteReader in) {
        return new SourceSetup(
                in.text(), in.text(), in.text(), in.text(), readTexts(in), in.text(), in.text(), in.sized());
    }

    public static void writeStart(ByteWriter out, StartPosition start) {
        switch (start) {
            case StartPosition.Earliest _ -> out.u8(1);
            case StartPosition.Latest _ -> out.u8(2);
            case StartPosition.AtOffset at -> out.u8(3).zigzag(at.offset());
            case StartPosition.AtTime at -> out.u8(4).zigzag(at.micros()).zigzag(at.offset());
            case StartPosition.AtLsn at -> out.u8(5).i64(at.lsn().value()).zigzag(at.offset());
        }
    }

    public static StartPosition readStart(ByteReader in) {
        int kind = in.u8();
        return switch (kind) {
            case 1 -> new StartPosition.Earliest();
            case 2 -> new StartPosition.Latest();
            case 3 -> new StartPosition.AtOffset(in.zigzag());
            case 4 -> new StartPosition.AtTime(in.zigzag(), in.zigzag());
            case 5 -> new StartPosition.AtLsn(new Lsn(in.i64()), in.zigzag());
            default -> throw new UnknownFormatException("start position", kind, "1 to 5");
        };
    }

    private static GroupConfig.Ordering ordering(int code) {
        return switch (code) {
            case 0 -> GroupConfig.Ordering.NONE;
            case 1 -> GroupConfig.Ordering.KEY;
            default -> throw new UnknownFormatException("group ordering", code, "0 to 2");
        };
    }

    public static void writeWebhook(ByteWriter out, Webhook webhook) {
        out.text(webhook.url())
                .u8(webhook.method().code())
                .u8(webhook.format().code())
                .zigzag(webhook.timeoutMillis())
                .zigzag(webhook.batchSize())
                .zigzag(webhook.concurrency())
                .sized(webhook.headers())
                .sized(webhook.secret())
                .sized(webhook.previousSecret())
                .zigzag(webhook.previousUntilWallMillis())
                .zigzag(webhook.failingSinceWallMillis())
                .text(webhook.disabled());
    }

    public static void writeTransport(ByteWriter out, WebhookTransport transport) {
        out.zigzag(transport.longTimeoutMillis()).sized(transport.proxy()).sized(transport.clientCertificate());
    }

    public static WebhookTransport readTransport(ByteReader in) {
        return new WebhookTransport(in.zigzag(), in.sized(), in.sized());
    }

    public static Webhook readWebhook(ByteReader in) {
        return new Webhook(
                in.text(),
                in.coded("method of a webhook", Webhook.Method.values()),
                in.coded("format of a webhook", Webhook.Format.values()),
                in.zigzag(),
                in.integer("a batch size"),
                in.integer("a concurrency"),
                in.sized(),
                in.sized(),
                in.sized(),
                in.zigzag(),
                in.zigzag(),
                in.text());
    }

    public static ByteWriter writeTexts(ByteWriter out, List<String> texts) {
        out.varint(texts.size());
        texts.forEach(out::text);
        return out;
    }

    public static List<String> readTexts(ByteReader in) {
        return in.list("texts", 1, in::text);
    }

    /** Writes the only group that gets the rows of a backfill, as the last field. Writes nothing for 0, all groups. */
    public static void writeOnlyGroup(ByteWriter out, int groupId) {
        if (groupId != 0) {
            out.i32(groupId);
        }
    }

    public static int readOnlyGroup(ByteReader in) {
        if (in.remaining() == 0) {
            return 0;
        }
        int groupId = in.i32();
        if (groupId <= 0) {
            throw in.failure("expected the id of a group, but got " + groupId);
        }
        return groupId;
    }

    public static ByteWriter writeKnownBackup(ByteWriter out, KnownBackup backup) {
        return out.text(backup.target())
                .varint(backup.number())
                .varint(backup.index())
                .i64(backup.wallMillis());
    }

    public static KnownBackup readKnownBackup(ByteReader in) {
        return new KnownBackup(in.text(), in.varint(), in.varint(), in.i64());
    }

    public static void writeFill(ByteWriter out, Fill fill) {
        out.text(fill.history()).zigzag(fill.from()).zigzag(fill.to());
        writeStart(out, fill.until());
        writeFields(out.zigzag(fill.bytes()), fill.access());
    }

    public static Fill readFill(ByteReader in) {
        return new Fill(in.text(), in.zigzag(), in.zigzag(), readStart(in), in.zigzag(), readFields(in));
    }

    public static void writeNumbering(ByteWriter out, Numbering numbering) {
        Numbering.PositionIds ids = numbering.ids();
        out.varint(ids.fromOffset()).varint(ids.fromMicros()).i64(ids.salt());
        out.flag(numbering.retraces()).varint(numbering.jumps().size());
        numbering.jumps().forEach(jump -> out.varint(jump.stored()).varint(jump.shown()));
    }

    public static Numbering readNumbering(ByteReader in) {
        return new Numbering(
                new Numbering.PositionIds(in.varint(), in.varint(), in.i64()),
                in.flag("retracing"),
                in.list("jumps", 2, () -> new Numbering.Jump(in.varint(), in.varint())));
    }
}
