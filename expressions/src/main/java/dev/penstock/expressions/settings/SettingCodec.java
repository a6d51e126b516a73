package dev.penstock.expressions.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.FeatureSupport;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns the values of a request into tagged fields, and seals and opens those that are secrets. Thread-safe. */
public final class SettingCodec {

    private final FeatureSupport cluster;
    private final Optional<MasterKey> masterKey;
    private final SecureRandom random = new SecureRandom();

    public SettingCodec(FeatureSupport cluster, Optional<MasterKey> masterKey) {
        this.cluster = cluster;
        this.masterKey = masterKey;
    }

    /**
     * Returns the change that gives the tagged settings these values. Throws {@link Refused} if a setting needs a later
     * feature level, or a master key that this node lacks.
     *
     * @param owner from {@link GroupSettings#owner} or {@link CaptureSettings#owner}
     * @param stored the present fields; a secret that stays the same keeps its bytes, so that a request can be repeated
     */
    public TaggedFields change(SettingValues values, String owner, TaggedFields stored) {
        TaggedFields change = TaggedFields.NONE;
        for (Map.Entry<Setting<?>, JsonNode> given : values.all().entrySet()) {
            Setting<?> setting = given.getKey();
            JsonNode value = given.getValue();
            if (setting.isTagged()) {
                boolean isDefault = value.isNull() || setting.defaultJson().equals(Optional.of(value));
                change = isDefault
                        ? change.removing(setting.tag())
                        : change.with(setting.tag(), encode(setting, value.toString(), owner, stored));
            }
        }
        return change;
    }

    /** Returns a secret, or nothing if it is not set. Throws {@link Refused} if it was sealed with another master key. */
    public <T> Optional<T> reveal(Setting<T> secret, String owner, TaggedFields stored) {
        if (stored.get(secret.tag()).length == 0) {
            return secret.defaultValue();
        }
        String json = open(secret, owner, stored)
                .orElseThrow(() -> new Refused(
                        ErrorCode.MASTER_KEY,
                        "'" + secret.name() + "' of " + owner
                                + " was encrypted with another master key; give all nodes that"
                                + " cluster.master_key, or set the value again"));
        return Optional.of(secret.parse(json));
    }

    /** Returns the given values, and the stored ones of the other settings. Throws as {@link #reveal} does. */
    public SettingValues open(List<Setting<?>> settings, String owner, TaggedFields stored, SettingValues given) {
        Map<Setting<?>, JsonNode> values = new LinkedHashMap<>(given.all());
        for (Setting<?> setting : settings) {
            if (!values.containsKey(setting)) {
                json(setting, owner, stored).ifPresent(value -> values.put(setting, value));
            }
        }
        return new SettingValues(values);
    }

    /** Returns the stored value or the default, also of a secret. Throws as {@link #reveal} does. */
    public <T> Optional<JsonNode> json(Setting<T> setting, String owner, TaggedFields stored) {
        Optional<T> value = setting.isSecret() ? reveal(setting, owner, stored) : setting.in(stored);
        return value.map(setting.type().writer());
    }

    public Optional<MasterKey> masterKey() {
        return masterKey;
    }

    public boolean supports(Feature feature) {
        return cluster.supports(feature);
    }

    /** Throws {@link Refused} if some node would not understand this setting. */
    public static void requireLevel(FeatureSupport cluster, Setting<?> setting) {
        if (!cluster.supports(setting.feature())) {
            throw new Refused(
                    ErrorCode.UPGRADE_UNFINISHED,
                    "'" + setting.name()
                            + "' can be set when the upgrade of the cluster is finished, because it needs feature level "
                            + setting.level());
        }
    }

    private byte[] encode(Setting<?> setting, String json, String owner, TaggedFields stored) {
        requireLevel(cluster, setting);
        if (!setting.isSecret()) {
            return json.getBytes(StandardCharsets.UTF_8);
        }
        if (open(setting, owner, stored).equals(Optional.of(json))) {
            return stored.get(setting.tag());
        }
        return masterKey
                .orElseThrow(() -> new Refused(
                        ErrorCode.MASTER_KEY,
                        "the leader has no master key to encrypt '" + setting.name() + "' with; configure the same"
                                + " cluster.master_key on all nodes and restart them one by one"))
                .encryptSetting(owner, setting.tag(), json, random);
    }

    private Optional<String> open(Setting<?> secret, String owner, TaggedFields stored) {
        return masterKey.flatMap(key -> key.decryptSetting(owner, secret.tag(), stored.get(secret.tag())));
    }
}
