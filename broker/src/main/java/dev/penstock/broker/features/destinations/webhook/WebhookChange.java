package dev.penstock.broker.features.destinations.webhook;

import dev.penstock.broker.base.httpclient.EndpointTransport;
import dev.penstock.broker.expressions.formats.Format;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookTransport;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Settings of a webhook that are given; the others keep their values, or their defaults.
 *
 * @param headers values by name in lower case; an empty value removes one
 * @param proxy text for {@code EndpointProxy.parse}; an empty one returns to the default of the nodes
 * @param clientCertificate a {@code ClientCertificate.pem}; an empty text removes it
 */
public record WebhookChange(
        Optional<URI> url,
        Optional<Webhook.Method> method,
        Optional<Webhook.Format> format,
        OptionalLong timeoutMillis,
        OptionalInt batchSize,
        OptionalInt concurrency,
        Map<String, String> headers,
        Optional<String> proxy,
        Optional<String> clientCertificate) {

    public WebhookChange {
        headers = Map.copyOf(headers);
    }

    /** Applies all but the headers, which are encrypted, and the transport. */
    Webhook.Builder applyTo(Webhook.Builder webhook) {
        url.ifPresent(to -> webhook.url(to.toString()));
        method.ifPresent(webhook::method);
        format.ifPresent(webhook::format);
        timeoutMillis.ifPresent(millis -> webhook.timeoutMillis(Math.min(millis, Webhook.MAX_TIMEOUT_MILLIS)));
        batchSize.ifPresent(webhook::batchSize);
        concurrency.ifPresent(webhook::concurrency);
        return webhook;
    }

    /** An endpoint at another URL has all the time to recover. */
    Webhook.Builder applyTo(Webhook before) {
        boolean moves =
                url.map(URI::toString).filter(to -> !to.equals(before.url())).isPresent();
        return applyTo(before.change()).failingSinceWallMillis(moves ? 0 : before.failingSinceWallMillis());
    }

    Map<String, String> applyTo(Map<String, String> before) {
        Map<String, String> after = new TreeMap<>(before);
        after.putAll(headers);
        after.values().removeIf(String::isEmpty);
        return after;
    }

    /** Returns the changed transport, or nothing if the change needs no command of feature level 5. */
    Optional<WebhookTransport> applyTo(WebhookTransport before, Function<String, byte[]> encrypt) {
        long timeout = timeoutMillis.orElse(before.longTimeoutMillis());
        WebhookTransport after = new WebhookTransport(
                timeout > Webhook.MAX_TIMEOUT_MILLIS ? timeout : 0,
                proxy.map(encrypt).orElse(before.proxy()),
                clientCertificate.map(encrypt).orElse(before.clientCertificate()));
        return before.isNone() && after.isNone() ? Optional.empty() : Optional.of(after);
    }

    /** Returns the endpoint that a new webhook with these settings would have, but with a timeout of a minute at most. They must have a URL. */
    Endpoint unsaved(String source, SigningSecret secret) {
        Webhook webhook = applyTo(new Webhook.Builder()).build();
        EndpointTransport transport = EndpointTransport.of(proxy, clientCertificate);
        return new Endpoint(
                "",
                0,
                source,
                false,
                url.orElseThrow(),
                webhook,
                applyTo(Map.of()),
                secret,
                Optional.empty(),
                transport,
                Format.NATIVE,
                EventRoutes.NONE,
                /* isAlwaysInData= */ false);
    }

    /** Without the values of the headers, the proxy and the certificate. */
    @Override
    public String toString() {
        return "WebhookChange[" + headers.keySet() + "]";
    }
}
