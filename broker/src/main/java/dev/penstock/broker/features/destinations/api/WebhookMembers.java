package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.base.httpclient.ClientCertificate;
import dev.penstock.broker.base.httpclient.EndpointAddress;
import dev.penstock.broker.base.httpclient.EndpointProxy;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.SettingCodec;
import dev.penstock.broker.engine.settings.SettingValues;
import dev.penstock.broker.features.destinations.webhook.HeaderNames;
import dev.penstock.broker.features.destinations.webhook.RouteSettings;
import dev.penstock.broker.features.destinations.webhook.WebhookChange;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookTransport;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the settings of a webhook's endpoint from a body. Stateless. */
public final class WebhookMembers {

    private static final Pattern HEADER_VALUE =
            Pattern.compile("[\\x20-\\x7e]{0," + HeaderNames.MAX_VALUE_CHARACTERS + "}");

    private WebhookMembers() {}

    public static WebhookChange change(JsonMembers members) {
        return new WebhookChange(
                members.text("url").map(WebhookMembers::url),
                members.word("method", "POST", "PUT").map(Webhook.Method::valueOf),
                format(members),
                timeout(members),
                integer(members, "batch_size", Webhook.MAX_BATCH_SIZE),
                integer(members, "concurrency", Webhook.MAX_CONCURRENCY),
                headers(members),
                proxy(members),
                clientCertificate(members));
    }

    /** Returns the change of the group's tagged settings that gives the webhook its path and event headers. */
    public static TaggedFields routes(JsonMembers members, SettingCodec codec, String name) {
        return codec.change(
                SettingValues.read(RouteSettings.ALL, members), GroupSettings.owner(name), TaggedFields.NONE);
    }

    private static Optional<Webhook.Format> format(JsonMembers members) {
        String given = members.any("format").map(JsonNode::asText).orElse("");
        if (given.equals("row") || given.equals("debezium") || given.equals("sequin")) {
            throw HttpFailure.invalid("expected \"native\" or \"cloudevents\" for 'format'; " + given
                    + " is a format of" + " the group's transform: \"transform\":{\"format\":\"" + given + "\"}");
        }
        return members.word("format", "native", "cloudevents")
                .map(word -> Webhook.Format.valueOf(word.toUpperCase(Locale.ROOT)));
    }

    /** Returns an empty text for null, which stands for the default of the nodes. */
    private static Optional<String> proxy(JsonMembers members) {
        Optional<String> url = members.text("proxy");
        try {
            url.ifPresent(EndpointProxy::parse);
        } catch (IllegalArgumentException e) {
            throw HttpFailure.invalid("in 'proxy': " + e.getMessage());
        }
        return members.has("proxy") ? Optional.of(url.orElse("")) : Optional.empty();
    }

    /** Returns an empty text for null, which removes the certificate. */
    private static Optional<String> clientCertificate(JsonMembers members) {
        Optional<String> pem = members.object("client_certificate").map(object -> {
            String certificate = object.requiredText("certificate");
            String key = object.requiredText("key");
            object.end();
            try {
                return ClientCertificate.of(certificate, key).pem();
            } catch (IllegalArgumentException e) {
                throw HttpFailure.invalid(String.valueOf(e.getMessage()));
            }
        });
        return members.has("client_certificate") ? Optional.of(pem.orElse("")) : Optional.empty();
    }

    private static URI url(String text) {
        try {
            URI url = new URI(text);
            EndpointAddress.of(url);
            if (url.getRawFragment() == null && text.length() <= Webhook.MAX_URL_CHARACTERS) {
                return url;
            }
        } catch (URISyntaxException | IllegalArgumentException e) {
            // The same message as for any other text.
        }
        throw HttpFailure.invalid("expected an address such as https://example.com/hook for 'url', of at most "
                + Webhook.MAX_URL_CHARACTERS + " characters, without a user (give 'headers') and without a fragment");
    }

    private static OptionalLong timeout(JsonMembers members) {
        OptionalLong millis = members.durationMillis("timeout", WebhookTransport.MAX_TIMEOUT_MILLIS);
        if (millis.isPresent() && millis.getAsLong() < 1) {
            throw HttpFailure.invalid("expected a duration above 0 for 'timeout'");
        }
        return millis;
    }

    private static OptionalInt integer(JsonMembers members, String name, int max) {
        OptionalLong number = members.integer(name, 1, max);
        return number.isPresent() ? OptionalInt.of((int) number.getAsLong()) : OptionalInt.empty();
    }

    /** Values are secret: no message quotes one. */
    private static Map<String, String> headers(JsonMembers members) {
        Map<String, String> headers = new TreeMap<>();
        members.object("headers").ifPresent(object -> {
            for (String name : object.names()) {
                String lower = name.toLowerCase(Locale.ROOT);
                if (!HeaderNames.isAllowed(lower)) {
                    throw HttpFailure.invalid("expected names of header fields in 'headers' that requests do not have"
                            + " already, but got '" + HttpFailure.shown(name) + "'");
                }
                String value = object.any(name)
                        .filter(JsonNode::isTextual)
                        .map(JsonNode::textValue)
                        .orElse("\n");
                boolean removes = object.any(name).isEmpty();
                if (!removes && !HEADER_VALUE.matcher(value).matches()) {
                    throw HttpFailure.invalid("expected a text of at most " + HeaderNames.MAX_VALUE_CHARACTERS
                            + " printable ASCII characters, or null, for the header '" + lower + "'");
                }
                headers.put(lower, removes ? "" : value.strip());
            }
        });
        if (headers.size() > HeaderNames.MAX_HEADERS) {
            throw HttpFailure.invalid("expected at most " + HeaderNames.MAX_HEADERS + " 'headers'");
        }
        return headers;
    }
}
