package dev.penstock.base.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * When a chain of certificates stops being valid, which is when the first of them ends.
 *
 * @param seconds since 1970; 0 without a certificate
 * @param authority the subject of that certificate, or empty if it is the node's own
 */
public record CertificateEnd(long seconds, String authority) {

    public static final CertificateEnd NONE = new CertificateEnd(0, "");

    /**
     * @param chain the node's own certificate, then its intermediates
     * @param trusted of these only the issuer of the chain counts, and if it was renewed with the same key, only its last certificate
     */
    public static CertificateEnd of(List<X509Certificate> chain, List<X509Certificate> trusted) {
        X509Certificate first = chain.get(0);
        for (X509Certificate certificate : chain) {
            first = earlier(first, certificate);
            Optional<X509Certificate> anchor = trusted.stream()
                    .filter(issuer -> hasIssued(issuer, certificate))
                    .max(Comparator.comparing(X509Certificate::getNotAfter));
            if (anchor.isPresent()) {
                first = earlier(first, anchor.get());
                break;
            }
        }
        return new CertificateEnd(
                endOf(first).getEpochSecond(),
                first.equals(chain.get(0))
                        ? ""
                        : first.getSubjectX500Principal().toString());
    }

    /** An authority wins a tie, because a certificate that it issues again would end no later. */
    private static X509Certificate earlier(X509Certificate own, X509Certificate issuer) {
        return endOf(own).isBefore(endOf(issuer)) ? own : issuer;
    }

    private static Instant endOf(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    private static boolean hasIssued(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
        } catch (GeneralSecurityException another) {
            return false;
        }
    }

    /** Returns the end for the log. */
    public String inWords() {
        return Instant.ofEpochSecond(seconds)
                + (authority.isEmpty() ? "" : ", when its authority " + authority + " ends");
    }
}
