package dev.penstock.broker.webhooks;

import dev.penstock.broker.keys.MasterKey;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.Refused;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.model.WebhookTransport;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Encrypts the headers, signing secrets, proxies and client certificates of webhooks, and decrypts them. Thread-safe. */
final class EndpointSecrets {

    private static final byte[] NONE = new byte[0];

    private final Optional<MasterKey> masterKey;
    private final SecureRandom random = new SecureRandom();

    EndpointSecrets(Optional<MasterKey> masterKey) {
        this.masterKey = masterKey;
    }

    SigningSecret create() {
        return SigningSecret.create(random);
    }

    byte[] encrypt(String group, SigningSecret secret) {
        return encrypt(group, secret.reveal());
    }

    byte[] encrypt(String group, Map<String, String> headers) {
        StringBuilder lines = new StringBuilder();
        headers.forEach(
                (name, value) -> lines.append(name).append(':').append(value).append('\n'));
        return encrypt(group, lines.toString());
    }

    /** An empty text is stored as no bytes. */
    byte[] encrypt(String group, String text) {
        if (text.isEmpty()) {
            return NONE;
        }
        return masterKey
                .orElseThrow(() -> new Refused(
                        ErrorCode.MASTER_KEY,
                        "the leader has no master key to encrypt secrets with; configure the same cluster.master_key on all"
                                + " nodes and restart them one by one"))
                .encryptWebhook(group, text, random);
    }

    Map<String, String> headers(String group, byte[] encrypted) {
        return encrypted.length == 0 ? Map.of() : parsed(decrypt(group, encrypted, "headers"));
    }

    /** None if they were encrypted with another master key: they can be shown and replaced all the same. */
    Map<String, String> headersIfReadable(String group, byte[] encrypted) {
        return readable(group, encrypted).map(EndpointSecrets::parsed).orElse(Map.of());
    }

    private static Map<String, String> parsed(String lines) {
        Map<String, String> headers = new TreeMap<>();
        lines.lines().forEach(line -> {
            int colon = line.indexOf(':');
            headers.put(line.substring(0, colon), line.substring(colon + 1));
        });
        return headers;
    }

    SigningSecret secret(String group, byte[] encrypted) {
        return SigningSecret.parse(decrypt(group, encrypted, "signing secret"));
    }

    /** None if there is none, or if it was encrypted with another master key. */
    Optional<SigningSecret> secretIfReadable(String group, byte[] encrypted) {
        return readable(group, encrypted).map(SigningSecret::parse);
    }

    /** Refused if a part cannot be read, so that no request bypasses its proxy. */
    EndpointTransport transport(String group, WebhookTransport stored) {
        byte[] proxy = stored.proxy();
        byte[] certificate = stored.clientCertificate();
        return new EndpointTransport(
                proxy.length == 0 ? new EndpointProxy.Default() : EndpointProxy.parse(decrypt(group, proxy, "proxy")),
                certificate.length == 0
                        ? Optional.empty()
                        : Optional.of(new ClientCertificate(decrypt(group, certificate, "client certificate"))));
    }

    /** The default if it was encrypted with another master key: it can be shown and replaced all the same. */
    EndpointTransport transportIfReadable(String group, WebhookTransport stored) {
        return new EndpointTransport(
                readable(group, stored.proxy()).map(EndpointProxy::parse).orElseGet(EndpointProxy.Default::new),
                readable(group, stored.clientCertificate()).map(ClientCertificate::new));
    }

    /** Why no request can be made; empty if one can. */
    String faultOf(String group, WebhookState state) {
        try {
            headers(group, state.webhook().headers());
            secret(group, state.webhook().secret());
            transport(group, state.transport());
            return "";
        } catch (Refused refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    private Optional<String> readable(String group, byte[] stored) {
        return masterKey.flatMap(master -> master.decryptWebhook(group, stored));
    }

    private String decrypt(String group, byte[] encrypted, String what) {
        return readable(group, encrypted)
                .orElseThrow(() -> new Refused(
                        ErrorCode.MASTER_KEY,
                        "the " + what + " of webhook '" + group
                                + "' cannot be read with the leader's master key; give all"
                                + " nodes the cluster.master_key of before, or replace the " + what));
    }
}
