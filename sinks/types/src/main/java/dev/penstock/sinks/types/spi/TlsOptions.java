package dev.penstock.sinks.types.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.ValueType;
import dev.penstock.base.tls.ClientTls;
import dev.penstock.base.tls.PemFiles;
import dev.penstock.storage.model.Feature;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** The four settings for TLS of a type that makes its connections by itself. */
public record TlsOptions(
        Setting<Boolean> enabled, Setting<String> authorities, Setting<String> certificate, Setting<String> key) {

    /** Returns settings with four consecutive tags. */
    public static TlsOptions tagged(int firstTag, Feature feature) {
        return new TlsOptions(
                Setting.tagged(
                                firstTag,
                                feature,
                                "tls",
                                ValueType.flag(),
                                "Whether connections use TLS. They also do if tls_ca or tls_certificate is given.")
                        .byDefault(false),
                Setting.tagged(
                                firstTag + 1,
                                feature,
                                "tls_ca",
                                ValueType.pem(),
                                "The authorities of the servers' certificates, in place of those that Java trusts.")
                        .as(Role.HARMLESS),
                Setting.tagged(
                                firstTag + 2,
                                feature,
                                "tls_certificate",
                                ValueType.pem(),
                                "The client's certificate, followed by its intermediates.")
                        .as(Role.HARMLESS),
                Setting.tagged(
                                firstTag + 3,
                                feature,
                                "tls_key",
                                ValueType.pem(),
                                "The private key of the client's certificate, in PKCS #8 and not encrypted.")
                        .secret());
    }

    public List<Setting<?>> all() {
        return List.of(enabled, authorities, certificate, key);
    }

    /**
     * Returns nothing if the sink does not ask for TLS.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public Optional<ClientTls> read(SinkConfig config) {
        if (config.find(certificate).isPresent() != config.find(key).isPresent()) {
            throw new IllegalArgumentException("expected both 'tls_certificate' and 'tls_key', or neither");
        }
        try {
            ClientTls tls = new ClientTls(certificates(config, authorities), identity(config));
            return config.get(enabled) || !tls.equals(ClientTls.DEFAULT) ? Optional.of(tls) : Optional.empty();
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private Optional<PemFiles.Pair> identity(SinkConfig config) throws IOException {
        List<X509Certificate> chain = certificates(config, certificate);
        if (chain.isEmpty()) {
            return Optional.empty();
        }
        PrivateKey parsed = PemFiles.key(config.get(key).getBytes(UTF_8), "'tls_key'");
        if (!PemFiles.belongTogether(chain.get(0), parsed)) {
            throw new IllegalArgumentException(
                    "expected the key of the first certificate of 'tls_certificate' in 'tls_key'");
        }
        return Optional.of(new PemFiles.Pair(chain, parsed));
    }

    private static List<X509Certificate> certificates(SinkConfig config, Setting<String> setting) throws IOException {
        String pem = config.find(setting).orElse("");
        if (pem.contains("PRIVATE KEY")) {
            throw new IllegalArgumentException(
                    "expected no private key in '" + setting.name() + "', because responses show this setting");
        }
        return pem.isEmpty() ? List.of() : PemFiles.certificates(pem.getBytes(UTF_8), "'" + setting.name() + "'");
    }
}
