package dev.penstock.broker.features.resources;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.broker.engine.resources.Resource;
import java.util.regex.Pattern;

/** Says whether a file has the value of a member itself, or refers to a variable or another file. */
public enum ValueSource {
    LITERAL,
    REFERENCE,
    EITHER,
    /** The member is an object, and each of its values may be a reference. */
    EITHER_FOR_EACH;

    private static final Pattern MORE_THAN_A_SERVER = Pattern.compile("(?is)https?://(?![^/?#@]*/?$).*");

    /** Returns whether a value of the setting can be a secret. The path of a queue is only its account and its name. */
    public static boolean mayBeSecret(Setting<?> setting) {
        return setting.isSecret()
                || (setting.type().label().equals("URL") && !setting.name().equals("queue_url"));
    }

    /** A URL for HTTP is a secret if it has more than its server, because many services put a token into the path or the query. */
    public static boolean isSecret(Setting<?> setting, JsonNode value) {
        return setting.isSecret()
                || (mayBeSecret(setting)
                        && (value.equals(Resource.STORED)
                                || MORE_THAN_A_SERVER.matcher(value.asText()).matches()));
    }

    /** Returns whether a secret of a sink needs the master key. A URL is stored as it is. */
    static boolean isEncrypted(JsonNode secret) {
        return !secret.isMissingNode()
                && !MORE_THAN_A_SERVER.matcher(secret.asText()).matches();
    }

    public static ValueSource of(Setting<?> setting) {
        if (setting.type().argument() == ValueType.Argument.JSON) {
            return setting.isSecret() ? EITHER_FOR_EACH : LITERAL;
        }
        // The URL of a proxy is stored as a secret, but seldom has a password.
        return setting.isSecret() && !setting.name().equals("proxy") ? REFERENCE : EITHER;
    }
}
