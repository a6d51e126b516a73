package dev.penstock.raft.tls;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.penstock.base.tls.CertificateEnd;
import dev.penstock.base.tls.ClusterTrust;
import dev.penstock.base.tls.PemFiles;
import dev.penstock.base.tls.RefusedPeers;
import dev.penstock.base.tls.ReloadedFiles;
import dev.penstock.base.tls.TlsMode;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SupportedCipherSuiteFilter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS between nodes, both sides with a certificate. Changed files count for connections that are made then; those
 * that are open stay. Thread-safe.
 */
public final class RaftTls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftTls.class);

    private static final String PROTOCOL = "TLSv1.3";

    private static final String CHACHA = "TLS_CHACHA20_POLY1305_SHA256";
    private static final String AES_128 = "TLS_AES_128_GCM_SHA256";
    private static final String AES_256 = "TLS_AES_256_GCM_SHA384";
    private static final List<String> CIPHERS =
            hasQuickAes() ? List.of(AES_128, AES_256, CHACHA) : List.of(CHACHA, AES_128, AES_256);

    private final TlsFiles files;
    private final Map<String, Set<String>> nodesByAddress = new ConcurrentHashMap<>();
    private final RefusedPeers refused = new RefusedPeers(System::nanoTime);
    private final ReloadedFiles<Contexts> contexts;

    private record Contexts(SslContext accepting, SslContext connecting, CertificateEnd end) {}

    private RaftTls(TlsFiles files, Map<String, String> peers, Duration lookEvery) throws IOException {
        this.files = files;
        peers.forEach(this::expect);
        this.contexts = ReloadedFiles.open(
                "penstock-raft-tls",
                List.of(files.certificate(), files.key(), files.authorities()),
                lookEvery,
                this::load,
                () -> {});
    }

    /**
     * Reads the files; throws {@link IOException} if they are of no use.
     *
     * @param peers host:port of each node, by its id
     */
    public static RaftTls open(TlsFiles files, Map<String, String> peers) throws IOException {
        return open(files, peers, ReloadedFiles.LOOK_EVERY);
    }

    static RaftTls open(TlsFiles files, Map<String, String> peers, Duration lookEvery) throws IOException {
        return new RaftTls(files, peers, lookEvery);
    }

    /** Accepts the certificate of this node at this host:port too. A new node can have the address of a former one. */
    public void expect(String nodeId, String address) {
        nodesByAddress
                .computeIfAbsent(address, key -> new ConcurrentSkipListSet<>())
                .add(nodeId);
    }

    /** Only the optimizing compiler uses the processor's instructions for AES-GCM. Without them, ChaCha20 is five times as fast. */
    private static boolean hasQuickAes() {
        try {
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return jvm != null
                    && jvm.getVMOption("UseAES").getValue().equals("true")
                    && jvm.getVMOption("TieredStopAtLevel").getValue().equals("4");
        } catch (IllegalArgumentException otherJvm) {
            return false;
        }
    }

    private Contexts load() throws IOException {
        PemFiles.Pair own = PemFiles.read(files.certificate(), files.key());
        List<X509Certificate> authorities = PemFiles.certificates(files.authorities());
        CertificateEnd end = CertificateEnd.of(own.chain(), authorities);
        ClusterTrust trust =
                new ClusterTrust(authorities, address -> nodesByAddress.getOrDefault(address, Set.of()), refused);
        SslContext accepting = GrpcSslContexts.configure(
                        SslContextBuilder.forServer(own.key(), own.chain()), SslProvider.JDK)
                .protocols(PROTOCOL)
                .ciphers(CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                .trustManager(trust)
                .clientAuth(ClientAuth.REQUIRE)
                .build();
        SslContext connecting = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                .protocols(PROTOCOL)
                .ciphers(CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                .keyManager(own.key(), own.chain())
                .trustManager(trust)
                .build();
        X509Certificate certificate = own.chain().get(0);
        LOG.info(
                "Raft with the certificate {} for {}, good until {}",
                certificate.getSerialNumber().toString(16),
                ClusterTrust.nodesOf(certificate),
                end.inWords());
        return new Contexts(accepting, connecting, end);
    }

    /** Makes a port that is about to be opened require certificates. */
    public NettyServerBuilder guard(NettyServerBuilder port) {
        return port.protocolNegotiator(
                new PortNegotiator(() -> contexts.get().accepting(), files.mode() != TlsMode.REQUIRE, refused));
    }

    /** TLS for connections to other nodes; empty if they use none. */
    public Optional<SslContext> connecting() {
        return files.mode() == TlsMode.ALLOW
                ? Optional.empty()
                : Optional.of(new PresentContext(() -> contexts.get().connecting()));
    }

    public CertificateEnd end() {
        return contexts.get().end();
    }

    /** Takes up changed files now, if they are good. */
    public void reloadIfChanged() {
        contexts.reloadIfChanged();
    }

    @Override
    public void close() {
        contexts.close();
    }
}
