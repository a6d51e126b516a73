package dev.penstock.sinks.types.spi;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Optional;

/**
 * How the settings of a sink are stored. Webhooks have a form of their own. All other
 * types share one form, so a new type needs none. Each method may throw {@code Refused}. Thread-safe.
 */
public interface StoredForm {

    /**
     * What a command has to store.
     *
     * @param fields a change of the tagged fields of the group
     * @param mayRepair whether the messages that wait for a retry should be sent at once
     */
    record Write(TaggedFields fields, GroupParts parts, boolean mayRepair) {}

    /** Returns the settings of the type, and the values that are stored beside them. */
    List<Setting<?>> settings(SinkType type);

    /** Returns a value with its secret in plain text, and refuses one that another master key has encrypted. */
    Optional<JsonNode> read(StoredSink sink, Setting<?> setting);

    /** Returns a URL as it is stored without encryption, which is only its origin if the rest is a secret. */
    Optional<JsonNode> readUnsealed(StoredSink sink, Setting<?> url);

    /** @param known the sink that has this name already */
    Write create(SinkType type, SinkConfig sink, Optional<StoredSink> known);

    /** @param given the values that change; null restores a default */
    Write change(StoredSink sink, SettingValues given);
}
