package dev.penstock.base.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Verifies certificates of other nodes. A certificate is valid for the node whose id is among its DNS names, if an
 * authority of the cluster issued it. So a node's key cannot be used to impersonate another node, and addresses can
 * change without new certificates. The connecting node expects the id that belongs to the address; the accepting node
 * compares the sender of each request with the certificate elsewhere. Thread-safe.
 */
public final class ClusterTrust extends X509ExtendedTrustManager {
    private static final int DNS_NAME = 2;

    private final X509TrustManager authorities;
    private final Function<String, Set<String>> nodesByAddress;
    private final RefusedPeers refused;

    /**
     * @param nodesByAddress gives the ids of the nodes that may answer at a host:port; none if any node may
     * @param refused logs nodes that this node connected to and refused
     */
    public ClusterTrust(
            List<X509Certificate> authorities, Function<String, Set<String>> nodesByAddress, RefusedPeers refused) {
        this.authorities = trusting(authorities);
        this.nodesByAddress = nodesByAddress;
        this.refused = refused;
    }

    /** For certificate chains only, not for connections. */
    public ClusterTrust(List<X509Certificate> authorities) {
        this(authorities, address -> Set.of(), new RefusedPeers(System::nanoTime));
    }

    /** A certificate of the chain has expired, or is not valid yet. */
    public static final class NotNow extends CertificateException {
        private static final long serialVersionUID = 1L;

        NotNow(String message) {
            super(message);
        }
    }

    private static X509TrustManager trusting(List<X509Certificate> authorities) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry("authority" + i, authorities.get(i));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509TrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every Java platform checks chains of certificates", e);
        }
    }

    /** Ids of the nodes for which a certificate is valid. */
    public static Set<String> nodesOf(X509Certificate certificate) {
        Set<String> nodes = new HashSet<>();
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            if (names != null) {
                for (List<?> name : names) {
                    if (name.get(0).equals(DNS_NAME)) {
                        nodes.add(String.valueOf(name.get(1)));
                    }
                }
            }
        } catch (CertificateParsingException unreadable) {
            // It stands for nobody.
        }
        return nodes;
    }

    /**
     * Throws {@link CertificateException} with the reason unless an authority of the cluster issued the certificate.
     */
    public void check(X509Certificate[] chain) throws CertificateException {
        X509Certificate own = chain[0];
        String whose = "its certificate for " + own.getSubjectX500Principal();
        requireValidNow(own, whose);
        try {
            authorities.checkServerTrusted(chain, "UNKNOWN");
        } catch (CertificateException e) {
            for (X509Certificate issuer : List.of(chain).subList(1, chain.length)) {
                requireValidNow(
                        issuer, "the authority " + issuer.getSubjectX500Principal() + " in the chain of " + whose);
            }
            throw new CertificateException(whose + " was not issued by an authority in raft.tls.ca_file", e);
        }
    }

    private static void requireValidNow(X509Certificate certificate, String which) throws NotNow {
        Instant now = Instant.now();
        if (certificate.getNotAfter().toInstant().isBefore(now)) {
            throw new NotNow(which + " expired at " + certificate.getNotAfter().toInstant());
        }
        if (certificate.getNotBefore().toInstant().isAfter(now)) {
            throw new NotNow(which + " is not good before "
                    + certificate.getNotBefore().toInstant() + ": do the clocks differ?");
        }
    }

    private void checkServer(X509Certificate[] chain, String peer) throws CertificateException {
        try {
            check(chain);
            Set<String> expected = nodesByAddress.apply(peer);
            Set<String> nodes = nodesOf(chain[0]);
            if (!expected.isEmpty() && Collections.disjoint(nodes, expected)) {
                throw new CertificateException("expected a certificate with the DNS name "
                        + String.join(" or ", expected) + ", but it is for " + nodes);
            }
        } catch (CertificateException e) {
            refused.add(peer, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkServer(chain, engine.getPeerHost() + ":" + engine.getPeerPort());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("a node is checked together with its address");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    /**
     * Empty: otherwise a node with a certificate of another authority would send none, and the reason would be lost.
     */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
