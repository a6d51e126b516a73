package dev.penstock.sinks.types.settings;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.secrets.FormerSecrets;
import dev.penstock.base.settings.SecretUrl;
import dev.penstock.base.settings.Setting;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.TaggedFields;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * What a sink or a webhook stores encrypted beside its secret settings, in one field of its group. Immutable.
 *
 * @param parts each is encrypted by itself
 */
public record SealedFields(SettingCodec codec, String sink, TaggedFields parts) {
    private static final int TAG = 59;
    private static final int URL = 1;
    private static final int FORMER_SECRETS = 2;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** @param group the fields of the sink's group */
    public static SealedFields of(SettingCodec codec, String sink, TaggedFields group) {
        return new SealedFields(
                codec,
                sink,
                group.has(TAG)
                        ? ModelCodec.readFields(new ByteReader("sealed fields of a sink", group.get(TAG)))
                        : TaggedFields.NONE);
    }

    /** Returns false during an upgrade, because a leader of the release before would take the origin for the whole URL. */
    public static boolean canBeWritten(SettingCodec codec) {
        return codec.supports(Feature.SEALED_FIELDS) && codec.masterKey().isPresent();
    }

    public boolean hasUrl() {
        return parts.has(URL);
    }

    /** Returns the whole URL, if it is here. Throws {@link Refused} if another master key has encrypted it. */
    public Optional<String> url(Setting<?> setting) {
        Optional<String> url = open(URL);
        if (url.isEmpty() && hasUrl()) {
            throw new Refused(
                    ErrorCode.MASTER_KEY,
                    "the path of '" + setting.name() + "' of " + sink
                            + " was encrypted with another master key; give all nodes that"
                            + " cluster.master_key, or set '" + setting.name() + "' again");
        }
        return url;
    }

    public boolean hasUrl(String url) {
        return open(URL).equals(Optional.of(url));
    }

    /** Takes a URL if it is a secret and can be encrypted. The setting then stores only its {@linkplain SecretUrl#origin origin}. */
    public SealedFields withUrl(String url) {
        return with(URL, SecretUrl.is(url) && canBeWritten(codec) ? url : "");
    }

    public FormerSecrets formerSecrets() {
        return FormerSecrets.parse(open(FORMER_SECRETS).orElse(""));
    }

    public SealedFields withFormerSecrets(FormerSecrets former) {
        return canBeWritten(codec) ? with(FORMER_SECRETS, former.text()) : this;
    }

    /** Returns the change of the group's fields. */
    public TaggedFields stored() {
        if (parts.isEmpty()) {
            return TaggedFields.NONE.removing(TAG);
        }
        ByteWriter out = new ByteWriter(256);
        ModelCodec.writeFields(out, parts);
        return TaggedFields.NONE.with(TAG, out.toBytes());
    }

    /** A text that stays the same keeps its bytes, so that a request can be repeated. An empty one removes the part. */
    private SealedFields with(int part, String text) {
        if (open(part).equals(Optional.of(text))) {
            return this;
        }
        byte[] sealed = text.isEmpty()
                ? new byte[0]
                : codec.masterKey().orElseThrow().encryptSetting(owner(), part, text, RANDOM);
        return new SealedFields(codec, sink, parts.changedBy(TaggedFields.NONE.with(part, sealed)));
    }

    private Optional<String> open(int part) {
        return codec.masterKey().flatMap(key -> key.decryptSetting(owner(), part, parts.get(part)));
    }

    private String owner() {
        return "sealed " + sink;
    }
}
