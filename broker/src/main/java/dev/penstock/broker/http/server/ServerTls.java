package dev.penstock.broker.http.server;

import dev.penstock.base.tls.CertificateEnd;
import dev.penstock.base.tls.PemFiles;
import dev.penstock.base.tls.ReloadedFiles;
import dev.penstock.broker.http.HttpCounters;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's side of TLS, 1.2 or newer. Changed files count for connections that come then. Thread-safe.
 */
public final class ServerTls implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);

    private final Path certificateFile;
    private final Path keyFile;
    private final HttpCounters counters;
    private final ReloadedFiles<SslContext> context;

    private ServerTls(Path certificateFile, Path keyFile, HttpCounters counters, Duration lookEvery)
            throws IOException {
        this.certificateFile = certificateFile;
        this.keyFile = keyFile;
        this.counters = counters;
        this.context = ReloadedFiles.open(
                "penstock-tls", List.of(certificateFile, keyFile), lookEvery, this::load, counters::tlsReloadFailed);
    }

    /** Reads the files; throws {@link IOException} if they are of no use. */
    public static ServerTls open(Path certificateFile, Path keyFile, HttpCounters counters) throws IOException {
        return open(certificateFile, keyFile, counters, ReloadedFiles.LOOK_EVERY);
    }

    static ServerTls open(Path certificateFile, Path keyFile, HttpCounters counters, Duration lookEvery)
            throws IOException {
        return new ServerTls(certificateFile, keyFile, counters, lookEvery);
    }

    /** @param deadline of the handshake */
    SslHandler newHandler(ByteBufAllocator allocator, Duration deadline) {
        SslHandler handler = context.get().newHandler(allocator);
        handler.setHandshakeTimeout(deadline.toMillis(), TimeUnit.MILLISECONDS);
        return handler;
    }

    /** Takes up changed files, if they are good. */
    void reloadIfChanged() {
        context.reloadIfChanged();
    }

    private SslContext load() throws IOException {
        PemFiles.Pair pair = PemFiles.read(certificateFile, keyFile);
        SslContext made = SslContextBuilder.forServer(pair.key(), pair.chain())
                .sslProvider(SslProvider.JDK)
                .protocols("TLSv1.3", "TLSv1.2")
                .build();
        X509Certificate certificate = pair.chain().get(0);
        CertificateEnd end = CertificateEnd.of(pair.chain(), List.of());
        counters.tlsEnds(end);
        LOG.info(
                "TLS with the certificate {} of {}, good until {}",
                certificate.getSerialNumber().toString(16),
                certificate.getSubjectX500Principal(),
                end.inWords());
        return made;
    }

    @Override
    public void close() {
        context.close();
    }
}
