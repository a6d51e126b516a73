package dev.penstock.sinks.types.kafka;

import dev.penstock.base.httpclient.EndpointAddress;
import dev.penstock.sinks.types.spi.IamLogin;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says how to reach a Kafka cluster. Printing it shows no secret.
 *
 * @param brokers the bootstrap servers, each as {@code host:port}
 * @param addresses says which addresses the client may connect to
 */
public record KafkaAccess(
        List<String> brokers,
        Optional<Tls> tls,
        Optional<Sasl> sasl,
        Optional<IamLogin> iam,
        Predicate<InetAddress> addresses) {

    private static final Pattern BROKER =
            Pattern.compile("(?:[A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}]):(\\d{1,5})");

    public KafkaAccess {
        brokers = List.copyOf(brokers);
        brokers.forEach(KafkaAccess::checkBroker);
        if (sasl.isPresent() && iam.isPresent()) {
            throw new IllegalArgumentException("expected 'iam' or 'sasl', but not both");
        }
        if (brokers.isEmpty()) {
            throw new IllegalArgumentException("expected at least one host:port in 'brokers'");
        }
    }

    /** Throws {@link IllegalArgumentException}, which does not quote the text, because a URL may contain a password. */
    public static void checkBroker(String broker) {
        Matcher parts = BROKER.matcher(broker);
        int port = parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("expected each broker as host:port, such as kafka1.example.com:9092");
        }
    }

    /** Gets the node's credentials for the first broker, if the sink logs in with IAM. It blocks and throws as {@link IamLogin#signerFor} does. */
    void requireCredentials() {
        String first = brokers.get(0);
        int colon = first.lastIndexOf(':');
        int port = Integer.parseInt(first.substring(colon + 1));
        iam.ifPresent(login -> login.signerFor(new EndpointAddress(true, first.substring(0, colon), port, "")));
    }

    /** @param authorities certificates as PEM, which replace the authorities that Java trusts */
    public record Tls(Optional<String> authorities, Optional<Identity> identity) {}

    /** The client's certificate with its intermediates, and its key in PKCS #8, both as PEM. */
    public record Identity(String certificates, String key) {
        @Override
        public String toString() {
            return "Identity";
        }
    }

    public enum Mechanism {
        PLAIN,
        SCRAM_SHA_256,
        SCRAM_SHA_512
    }

    public record Sasl(Mechanism mechanism, String user, String password) {

        public Sasl {
            // PLAIN separates its fields by this character.
            if (user.indexOf('\0') >= 0 || password.indexOf('\0') >= 0) {
                throw new IllegalArgumentException("expected 'user' and 'password' without the character NUL");
            }
        }

        @Override
        public String toString() {
            return "Sasl[" + mechanism + "]";
        }
    }
}
