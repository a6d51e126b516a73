package dev.penstock.broker.features.resources;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.settings.SecretUrl;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.broker.engine.resources.Resource;

/** Says whether a file has the value of a member itself, or refers to a variable or another file. */
public enum ValueSource {
    LITERAL,
    REFERENCE,
    EITHER,
    /** The member is an object, and each of its values may be a reference. */
    EITHER_FOR_EACH;

    /** Returns whether a value of the setting can be a secret. */
    public static boolean mayBeSecret(Setting<?> setting) {
        return setting.isSecret() || SecretUrl.canBeIn(setting);
    }

    public static boolean isSecret(Setting<?> setting, JsonNode value) {
        return setting.isSecret()
                || (mayBeSecret(setting) && (value.equals(Resource.STORED) || SecretUrl.is(value.asText())));
    }

    /** Returns whether a secret of a sink needs the master key. Without one, a URL is stored as it is. */
    static boolean isEncrypted(JsonNode secret) {
        return !secret.isMissingNode() && !SecretUrl.is(secret.asText());
    }

    public static ValueSource of(Setting<?> setting) {
        if (setting.type().argument() == ValueType.Argument.JSON) {
            return setting.isSecret() ? EITHER_FOR_EACH : LITERAL;
        }
        // The URL of a proxy is stored as a secret, but seldom has a password.
        return setting.isSecret() && !setting.name().equals("proxy") ? REFERENCE : EITHER;
    }
}
