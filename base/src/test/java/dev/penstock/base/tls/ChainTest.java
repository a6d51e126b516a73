package dev.penstock.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;

/** Chains as a company's own authority issues them: a root, an intermediate and the node's certificate. */
class ChainTest {
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final KeyPair rootKeys = newKeys();
    private final KeyPair issuingKeys = newKeys();

    private static KeyPair newKeys() {
        try {
            return KeyPairGenerator.getInstance("EC").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private Instant inDays(int days) {
        return now.plus(Duration.ofDays(days));
    }

    private X509Certificate issue(String subject, KeyPair keys, String issuer, KeyPair signer, int days)
            throws Exception {
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                new X500Principal("CN=" + issuer),
                BigInteger.ONE,
                Date.from(inDays(-100)),
                Date.from(inDays(days)),
                new X500Principal("CN=" + subject),
                keys.getPublic());
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(!subject.equals("n1")));
        return new JcaX509CertificateConverter()
                .getCertificate(
                        builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer.getPrivate())));
    }

    private X509Certificate root(int days) throws Exception {
        return issue("Root", rootKeys, "Root", rootKeys, days);
    }

    private List<X509Certificate> chain(int ownDays, int issuingDays) throws Exception {
        return List.of(
                issue("n1", newKeys(), "Issuing", issuingKeys, ownDays),
                issue("Issuing", issuingKeys, "Root", rootKeys, issuingDays));
    }

    private CertificateEnd end(int days, String authority) {
        return new CertificateEnd(inDays(days).getEpochSecond(), authority);
    }

    @Test
    void shouldEndWithWhicheverCertificateEndsFirst() throws Exception {
        assertThat(CertificateEnd.of(chain(5, 50), List.of(root(500)))).isEqualTo(end(5, ""));
        assertThat(CertificateEnd.of(chain(50, 5), List.of(root(500)))).isEqualTo(end(5, "CN=Issuing"));
        assertThat(CertificateEnd.of(chain(50, 5), List.of())).isEqualTo(end(5, "CN=Issuing"));
        assertThat(CertificateEnd.of(chain(50, 500), List.of(root(5)))).isEqualTo(end(5, "CN=Root"));
    }

    @Test
    void shouldIgnoreAuthoritiesThatTheChainDoesNotNeed() throws Exception {
        KeyPair former = newKeys();
        List<X509Certificate> trusted = List.of(issue("Root", former, "Root", former, -1), root(-1), root(500));

        assertThat(CertificateEnd.of(chain(50, 100), trusted)).isEqualTo(end(50, ""));
    }

    @Test
    void shouldNameAnExpiredIntermediateAndNotAnotherIssuer() throws Exception {
        ClusterTrust trust = new ClusterTrust(List.of(root(500)));
        trust.check(chain(50, 1).toArray(X509Certificate[]::new));
        X509Certificate[] expired = chain(50, -1).toArray(X509Certificate[]::new);

        assertThatThrownBy(() -> trust.check(expired))
                .isInstanceOf(ClusterTrust.NotNow.class)
                .hasMessageContainingAll("the authority CN=Issuing", "expired at " + inDays(-1));
    }
}
