package dev.penstock.sinks.types.spi;

import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.TaggedFields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Says whether two sinks, or two revisions of one, have the same destination. It follows from the {@linkplain Role roles} of their settings, so
 * two addresses of one server differ. The digests are stored, and tests hold them. Pure.
 *
 * @param server a digest of what names the server or the database, without the user and the parameters of a URL
 * @param place a digest of that, and of what decides where rows and the position are kept there
 * @param content a digest of all settings that are not harmless, as they are stored
 */
public record DestinationId(long server, long place, long content) {

    private static final Pattern LOGIN_AND_PARAMETERS = Pattern.compile("(?<=://)[^/?]*@|(?<!/)/*+(\\?.*)?$");

    /** The field that has the digests among settings which lack the secret part of their URL. No type may have this tag. */
    public static final int TAG = 59;

    /** @param settings the stored settings of the type; a webhook has none */
    public static DestinationId of(SinkType type, TaggedFields settings) {
        if (settings.has(TAG)) {
            ByteBuffer stored = ByteBuffer.wrap(settings.get(TAG));
            return new DestinationId(stored.getLong(), stored.getLong(), stored.getLong());
        }
        TaggedFields server = TaggedFields.NONE;
        TaggedFields place = TaggedFields.NONE;
        TaggedFields harmless = TaggedFields.NONE;
        for (Setting<?> setting : type.settings()) {
            int tag = setting.tag();
            switch (setting.role()) {
                case SERVER -> server = server.with(tag, address(settings.get(tag)));
                case PLACE -> place = place.with(tag, settings.get(tag));
                case HARMLESS -> harmless = harmless.removing(tag);
                case CONTENT -> {}
            }
        }
        return new DestinationId(
                digest(TaggedFields.NONE.changedBy(server)),
                digest(server.changedBy(place)),
                digest(settings.changedBy(harmless)));
    }

    /** Returns the change of the settings after which {@link #of} returns these digests. */
    public TaggedFields stored() {
        return TaggedFields.NONE.with(
                TAG,
                ByteBuffer.allocate(3 * Long.BYTES)
                        .putLong(server)
                        .putLong(place)
                        .putLong(content)
                        .array());
    }

    private static byte[] address(byte[] json) {
        return LOGIN_AND_PARAMETERS
                .matcher(JsonSlice.of(json).text())
                .replaceAll("")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static long digest(TaggedFields fields) {
        ByteWriter out = new ByteWriter(256);
        ModelCodec.writeFields(out, fields);
        return Digests.fingerprint(out.toBytes());
    }
}
