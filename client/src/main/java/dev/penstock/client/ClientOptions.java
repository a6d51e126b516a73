package dev.penstock.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Time limits and trusted certificates of a client.
 *
 * @param connectTimeout time limit for a connection, after which the next node is tried
 * @param answerTimeout time limit for a response, in addition to the wait of the request
 * @param retryFor time for which a request is repeated, in addition to its wait, while nodes are unreachable or have no
 *     leader; zero = each node is tried once
 * @param tls for HTTPS; null = the JDK's default
 */
public record ClientOptions(
        Duration connectTimeout,
        Duration answerTimeout,
        Duration retryFor,
        @Nullable SSLContext tls) {

    /**
     * Connections within 2 seconds, and repetitions for 10, which is longer than an election or the restart of a node.
     */
    public static ClientOptions defaults() {
        return new ClientOptions(Duration.ofSeconds(2), Duration.ofSeconds(15), Duration.ofSeconds(10), null);
    }

    public ClientOptions withRetryFor(Duration duration) {
        return new ClientOptions(connectTimeout, answerTimeout, duration, tls);
    }

    /**
     * Trusts only nodes whose certificate is in the file, or was issued by one in the file. Throws {@link IOException}
     * if the file has no certificate.
     *
     * @param file certificates in PEM
     */
    public ClientOptions withCaFile(Path file) throws IOException {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            int number = 0;
            byte[] pem = Files.readAllBytes(file);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem))) {
                number++;
                trusted.setCertificateEntry("ca-" + number, certificate);
            }
            if (number == 0) {
                throw new IOException("expected certificates in PEM in " + file + ", but it has none");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return new ClientOptions(connectTimeout, answerTimeout, retryFor, context);
        } catch (GeneralSecurityException e) {
            throw new IOException("expected certificates in PEM in " + file, e);
        }
    }
}
