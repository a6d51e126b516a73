package dev.penstock.sinks.types.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.PlainTexts;
import dev.penstock.storage.model.TaggedFields;
import java.util.Optional;

/**
 * The stored form of a sink, which is a part of the tagged fields of its group. The static methods return changes of these
 * fields. {@link SinkSettings} has the tags 12 and 13.
 *
 * @param settings the settings of the type, which has tags of its own
 * @param streamOrigin names the stream among those of all clusters; it is fixed when the sink is created
 * @param cluster the id of the cluster that created the sink, or that has since reported a restore for it
 * @param disabled why the cluster has paused the sink; empty if it has not
 * @param failingSinceWallMillis 0 while the destination works
 * @param gap the last gap in the source that has reached the sink, until an operator accepts it
 */
public record SinkFields(
        String type,
        TaggedFields settings,
        String streamOrigin,
        String cluster,
        String disabled,
        long failingSinceWallMillis,
        Optional<Gap> gap) {

    private static final int TYPE = GroupConfig.SINK_TAG;
    private static final int SETTINGS = 11;
    private static final int DISABLED = 14;
    private static final int FAILING_SINCE = 15;
    private static final int GAP = 16;
    private static final int STREAM_ORIGIN = 17;
    private static final int CLUSTER = 18;
    private static final int GUARDED = 28;
    private static final int STRICTNESS = 51;

    /** Makes a sink hold at an event that its queue or topic cannot follow, and an archive take backfills by default. */
    public static final TaggedFields STRICT = TaggedFields.NONE.with(STRICTNESS, new byte[] {1});

    /** Makes a sink stop at a target that another cluster has written. */
    public static final TaggedFields GUARD = TaggedFields.NONE.with(GUARDED, new byte[] {1});

    /** A sink that is resumed has all the time again to recover. */
    public static final TaggedFields RESUMED =
            TaggedFields.NONE.removing(DISABLED).removing(FAILING_SINCE);

    public static final TaggedFields GAP_ACCEPTED = TaggedFields.NONE.removing(GAP);

    /** The offset and the time of an event with the action gap. */
    public record Gap(long offset, long wallMillis) {}

    /** Returns the name to which the secrets of a sink's type are bound. */
    public static String owner(String sink) {
        return "sink " + sink;
    }

    /** Reads the fields of a group. They are empty for a webhook, and for a consumer that is no sink. */
    public static SinkFields of(GroupConfig group) {
        TaggedFields fields = group.settings();
        return new SinkFields(
                new String(fields.get(TYPE), UTF_8),
                reader(fields, SETTINGS).map(ModelCodec::readFields).orElse(TaggedFields.NONE),
                new String(fields.get(STREAM_ORIGIN), UTF_8),
                new String(fields.get(CLUSTER), UTF_8),
                new String(fields.get(DISABLED), UTF_8),
                reader(fields, FAILING_SINCE).map(ByteReader::zigzag).orElse(0L),
                reader(fields, GAP).map(in -> new Gap(in.zigzag(), in.zigzag())));
    }

    /** Returns false for a sink from before this guard, and for one that an operator has let take over its targets. */
    public static boolean isGuarded(GroupConfig sink) {
        return sink.settings().has(GUARDED);
    }

    /** Returns false for a sink from before {@link #STRICT}, which raises an alert and goes on. */
    public static boolean isStrict(GroupConfig sink) {
        return sink.settings().has(STRICTNESS);
    }

    /** Returns the change for an operator who resumes a group. A sink that its guard has stopped may then take over its targets. */
    public static TaggedFields resuming(GroupConfig group) {
        String disabled = new String(group.settings().get(DISABLED), UTF_8);
        return PlainTexts.note(disabled).code() == Failure.Code.OTHER_CLUSTER ? RESUMED.removing(GUARDED) : RESUMED;
    }

    private static Optional<ByteReader> reader(TaggedFields fields, int tag) {
        byte[] value = fields.get(tag);
        return value.length == 0 ? Optional.empty() : Optional.of(new ByteReader("field " + tag + " of a sink", value));
    }

    public static TaggedFields storing(String type, TaggedFields settings) {
        ByteWriter out = new ByteWriter(256);
        ModelCodec.writeFields(out, settings);
        return TaggedFields.NONE.with(TYPE, type.getBytes(UTF_8)).with(SETTINGS, out.toBytes());
    }

    public static TaggedFields originating(String streamOrigin) {
        return TaggedFields.NONE.with(STREAM_ORIGIN, streamOrigin.getBytes(UTF_8));
    }

    public static TaggedFields belongingTo(String cluster) {
        return TaggedFields.NONE.with(CLUSTER, cluster.getBytes(UTF_8));
    }

    public static TaggedFields disabling(String reason) {
        String shown = reason.isBlank() ? "the destination has refused its settings" : ErrorText.cut(reason);
        return TaggedFields.NONE.with(DISABLED, shown.getBytes(UTF_8));
    }

    /** @param wallMillis 0 if the destination works */
    public static TaggedFields failingSince(long wallMillis) {
        return wallMillis == 0
                ? TaggedFields.NONE.removing(FAILING_SINCE)
                : TaggedFields.NONE.with(
                        FAILING_SINCE, new ByteWriter(10).zigzag(wallMillis).toBytes());
    }

    public static TaggedFields recording(Gap gap) {
        return TaggedFields.NONE.with(
                GAP,
                new ByteWriter(20).zigzag(gap.offset).zigzag(gap.wallMillis).toBytes());
    }

    /** Returns the fields that the cluster has written, and no request. */
    public static TaggedFields recordedIn(GroupConfig group) {
        TaggedFields recorded = TaggedFields.NONE;
        for (int tag : new int[] {
            DISABLED,
            FAILING_SINCE,
            GAP,
            STREAM_ORIGIN,
            CLUSTER,
            GUARDED,
            STRICTNESS,
            MigrationField.TAG,
            VerificationField.TAG
        }) {
            recorded = recorded.with(tag, group.settings().get(tag));
        }
        return recorded;
    }
}
