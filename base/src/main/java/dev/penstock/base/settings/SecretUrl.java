package dev.penstock.base.settings;

import java.util.regex.Pattern;

/** A URL for HTTP is a secret if it has more than its server, because many services put a token into the path or the query. Pure. */
public final class SecretUrl {
    private static final Pattern MORE_THAN_A_SERVER = Pattern.compile("(?is)https?://(?![^/?#@]*/?$).*");
    private static final Pattern ORIGIN = Pattern.compile("^[^/]*//[^/?#]*");

    private SecretUrl() {}

    /** Returns whether a setting that is otherwise shown can have such a URL. The path of a queue is only its account and its name. */
    public static boolean canBeIn(Setting<?> setting) {
        return !setting.isSecret()
                && setting.type().label().equals("URL")
                && !setting.name().equals("queue_url");
    }

    public static boolean is(String url) {
        return MORE_THAN_A_SERVER.matcher(url).matches();
    }

    /** Returns the scheme and the server of a valid URL. */
    public static String origin(String url) {
        return ORIGIN.matcher(url).results().findFirst().orElseThrow().group();
    }
}
