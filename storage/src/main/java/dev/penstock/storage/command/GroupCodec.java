package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.WebhookPart;
import java.util.Optional;
import java.util.TreeMap;

/** Codec of the commands that create and update groups. Stateless. */
final class GroupCodec {

    // No release has written these tags, and no node writes them. They are read, because a Raft log may have them.
    static final int RETIRED_CREATE_WITH_TRANSPORT = 57;
    static final int RETIRED_UPDATE_WITH_TRANSPORT = 58;
    static final int RETIRED_CREATE_WITH_TAGS = 61;

    private GroupCodec() {}

    static void writeCreate(ByteWriter out, GroupCommand.CreateGroup c) {
        requireNone(c.config().settings());
        writeReleasedPart(out, c);
    }

    static GroupCommand.CreateGroup readCreate(ByteReader in) {
        return new GroupCommand.CreateGroup(
                in.text(), in.integer(), ModelCodec.readStart(in), ModelCodec.readConfig(in));
    }

    static void writeUpdate(ByteWriter out, GroupCommand.UpdateGroup c) {
        requireNone(c.change().settings());
        writeReleasedPart(out, c);
    }

    static GroupCommand.UpdateGroup readUpdate(ByteReader in) {
        return new GroupCommand.UpdateGroup(in.integer(), in.zigzag(), in.zigzag(), ModelCodec.readChange(in));
    }

    static void writeCreateWithParts(ByteWriter out, GroupCommand.CreateGroupWithParts c) {
        writeReleasedPart(out, c.create());
        ModelCodec.writeFields(out, c.create().config().settings());
        ModelCodec.writeTags(out, c.tags());
        writeParts(out, c.parts());
    }

    static GroupCommand.CreateGroupWithParts readCreateWithParts(ByteReader in) {
        GroupCommand.CreateGroup c = readCreate(in);
        GroupConfig config = c.config().withSettings(ModelCodec.readFields(in));
        return new GroupCommand.CreateGroupWithParts(
                new GroupCommand.CreateGroup(c.name(), c.streamId(), c.start(), config),
                ModelCodec.readTags(in),
                readParts(in));
    }

    static void writeUpdateWithParts(ByteWriter out, GroupCommand.UpdateGroupWithParts c) {
        writeReleasedPart(out, c.update());
        ModelCodec.writeFields(out, c.update().change().settings());
        writeParts(out, c.parts());
    }

    static GroupCommand.UpdateGroupWithParts readUpdateWithParts(ByteReader in) {
        GroupCommand.UpdateGroup c = readUpdate(in);
        GroupChange change = c.change().withSettings(ModelCodec.readFields(in));
        return new GroupCommand.UpdateGroupWithParts(
                new GroupCommand.UpdateGroup(c.groupId(), c.generation(), c.planVersion(), change), readParts(in));
    }

    static void writeSeek(ByteWriter out, GroupCommand.SeekGroup c) {
        ModelCodec.writeStart(out.zigzag(c.groupId()).zigzag(c.generation()), c.to());
    }

    static GroupCommand.SeekGroup readSeek(ByteReader in) {
        return new GroupCommand.SeekGroup(in.integer(), in.zigzag(), ModelCodec.readStart(in));
    }

    static void writeSeekWithSettings(ByteWriter out, GroupCommand.SeekWithSettings c) {
        writeSeek(out, c.seek());
        ModelCodec.writeFields(out, c.settings());
    }

    static GroupCommand.SeekWithSettings readSeekWithSettings(ByteReader in) {
        return new GroupCommand.SeekWithSettings(readSeek(in), ModelCodec.readFields(in));
    }

    static void writeOrder(ByteWriter out, GroupCommand.OrderGroup c) {
        out.zigzag(c.groupId()).zigzag(c.generation()).zigzag(c.planVersion()).rising(c.offsets(), 0);
        ReplayCommandCodec.writeOrders(out, c.orders());
    }

    static GroupCommand.OrderGroup readOrder(ByteReader in) {
        return new GroupCommand.OrderGroup(
                in.integer(), in.zigzag(), in.zigzag(), in.rising(0), ReplayCommandCodec.readOrders(in));
    }

    /** Reads the body of a retired tag as the command that has the same effect. */
    static GroupCommand readRetired(int tag, ByteReader in) {
        return switch (tag) {
            case RETIRED_CREATE_WITH_TRANSPORT ->
                new GroupCommand.CreateGroupWithParts(readCreate(in), new TreeMap<>(), readWithTransport(0, in));
            case RETIRED_UPDATE_WITH_TRANSPORT ->
                new GroupCommand.UpdateGroupWithParts(readUpdate(in), readWithTransport(in.zigzag(), in));
            case RETIRED_CREATE_WITH_TAGS ->
                new GroupCommand.CreateGroupWithParts(readCreate(in), ModelCodec.readTags(in), GroupParts.NONE);
            default -> throw new IllegalArgumentException("expected a retired tag, but got " + tag);
        };
    }

    private static GroupParts readWithTransport(long revision, ByteReader in) {
        return GroupParts.ofWebhook(revision, ModelCodec.readWebhook(in), Optional.of(ModelCodec.readTransport(in)));
    }

    private static void writeReleasedPart(ByteWriter out, GroupCommand.CreateGroup c) {
        ModelCodec.writeStart(out.text(c.name()).zigzag(c.streamId()), c.start());
        ModelCodec.writeConfig(out, c.config());
    }

    private static void writeReleasedPart(ByteWriter out, GroupCommand.UpdateGroup c) {
        ModelCodec.writeChange(out.zigzag(c.groupId()).zigzag(c.generation()).zigzag(c.planVersion()), c.change());
    }

    /** A released command has no room for further settings, and must not drop them silently. */
    private static void requireNone(TaggedFields settings) {
        if (!settings.isEmpty()) {
            throw new IllegalArgumentException("expected a command with parts for " + settings);
        }
    }

    private static void writeParts(ByteWriter out, GroupParts parts) {
        ModelCodec.writeTags(out, parts.attributes());
        out.flag(parts.webhook().isPresent());
        parts.webhook().ifPresent(endpoint -> {
            ModelCodec.writeWebhook(out.zigzag(endpoint.revision()), endpoint.webhook());
            out.flag(endpoint.transport().isPresent());
            endpoint.transport().ifPresent(transport -> ModelCodec.writeTransport(out, transport));
        });
    }

    private static GroupParts readParts(ByteReader in) {
        GroupParts parts = GroupParts.ofAttributes(ModelCodec.readTags(in));
        if (!in.flag("presence of a webhook")) {
            return parts;
        }
        return parts.with(new WebhookPart(
                in.zigzag(),
                ModelCodec.readWebhook(in),
                in.flag("presence of a transport") ? Optional.of(ModelCodec.readTransport(in)) : Optional.empty()));
    }

    static void writeRecord(ByteWriter out, GroupCommand.RecordSink c) {
        out.zigzag(c.groupId()).u8(c.kind().code()).zigzag(c.revision()).raw(c.value());
    }

    static GroupCommand.RecordSink readRecord(ByteReader in) {
        return new GroupCommand.RecordSink(
                in.integer(), in.coded("kind of a record", SinkRecord.Kind.values()), in.zigzag(), in.rest());
    }
}
