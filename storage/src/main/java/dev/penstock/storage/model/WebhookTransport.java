package dev.penstock.storage.model;

/**
 * Settings of a webhook's requests that need feature level 5. They are stored beside the {@link Webhook}, so commands
 * that do not name them leave them as they are.
 *
 * @param longTimeoutMillis replaces the webhook's timeout, which is at most a minute; 0 = it does not
 * @param proxy URL of the proxy with its credentials, encrypted; empty = the default of the nodes
 * @param clientCertificate certificates and private key in PEM, encrypted; empty = none
 */
public record WebhookTransport(long longTimeoutMillis, byte[] proxy, byte[] clientCertificate) {

    public static final WebhookTransport NONE = new WebhookTransport(0, new byte[0], new byte[0]);

    public static final long MAX_TIMEOUT_MILLIS = 3_600_000;
    public static final int MAX_PROXY_BYTES = 8_192;
    public static final int MAX_CERTIFICATE_BYTES = 33_792;

    public boolean isNone() {
        return longTimeoutMillis == 0 && proxy.length == 0 && clientCertificate.length == 0;
    }

    /** Text without the secrets. */
    @Override
    public String toString() {
        return "WebhookTransport[timeout " + longTimeoutMillis + " ms, proxy " + (proxy.length > 0)
                + ", client certificate " + (clientCertificate.length > 0) + "]";
    }
}
