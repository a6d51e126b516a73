package dev.penstock.broker.features.destinations.webhook;

import dev.penstock.broker.base.httpclient.EndpointTransport;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.secrets.MasterKey;
import dev.penstock.storage.model.WebhookState;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Encrypts the headers, signing secrets, proxies and client certificates of webhooks, and decrypts them. Thread-safe. */
final class EndpointSecrets {

    /**
     * The secrets of a webhook. A part that another master key has encrypted is missing, so that it can still be replaced.
     *
     * @param fault why no request can be made, or empty if all that a request needs is here
     */
    record Opened(
            Map<String, String> headers,
            Optional<SigningSecret> secret,
            Optional<SigningSecret> previousSecret,
            EndpointTransport transport,
            String fault) {}

    private final Optional<MasterKey> masterKey;
    private final SecureRandom random = new SecureRandom();

    EndpointSecrets(Optional<MasterKey> masterKey) {
        this.masterKey = masterKey;
    }

    SigningSecret create() {
        return SigningSecret.create(random);
    }

    byte[] encrypt(String group, Map<String, String> headers) {
        StringBuilder lines = new StringBuilder();
        headers.forEach((name, value) -> lines.append(name + ":" + value + "\n"));
        return encrypt(group, lines.toString());
    }

    /** An empty text is stored as no bytes. */
    byte[] encrypt(String group, String text) {
        if (text.isEmpty()) {
            return new byte[0];
        }
        return masterKey
                .orElseThrow(() -> new Refused(
                        ErrorCode.MASTER_KEY,
                        "the leader has no master key to encrypt secrets with; configure the same cluster.master_key on all"
                                + " nodes and restart them one by one"))
                .encryptWebhook(group, text, random);
    }

    Opened open(String group, WebhookState state) {
        List<String> faults = new ArrayList<>();
        BiFunction<String, byte[], Optional<String>> decrypt = (what, stored) -> {
            Optional<String> text = masterKey.flatMap(master -> master.decryptWebhook(group, stored));
            if (text.isEmpty() && stored.length > 0) {
                faults.add(
                        "the " + what + " of webhook '" + group + "' cannot be read with the leader's master key; give"
                                + " all nodes the cluster.master_key of before, or replace the " + what);
            }
            return text;
        };
        Map<String, String> headers = new TreeMap<>();
        for (String line : decrypt.apply("headers", state.webhook().headers())
                .orElse("")
                .lines()
                .toList()) {
            headers.put(line.substring(0, line.indexOf(':')), line.substring(line.indexOf(':') + 1));
        }
        Optional<String> secret =
                decrypt.apply("signing secret", state.webhook().secret());
        Optional<String> proxy = decrypt.apply("proxy", state.transport().proxy());
        Optional<String> pem =
                decrypt.apply("client certificate", state.transport().clientCertificate());
        String fault = faults.isEmpty() ? "" : faults.get(0);
        Optional<String> previous =
                decrypt.apply("previous secret", state.webhook().previousSecret());
        EndpointTransport transport = EndpointTransport.of(proxy, pem);
        return new Opened(
                headers, secret.map(SigningSecret::parse), previous.map(SigningSecret::parse), transport, fault);
    }
}
