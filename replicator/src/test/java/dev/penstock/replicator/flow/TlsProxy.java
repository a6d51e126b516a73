package dev.penstock.replicator.flow;

import dev.penstock.testkit.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Ends TLS and passes each connection on to Postgres unencrypted, as Neon's proxy does. It has two threads for each connection. */
final class TlsProxy implements AutoCloseable {

    private static final int SSL_REQUEST_BYTES = 8;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SSLContext tls = SSLContext.getInstance("TLS");

    TlsProxy(PostgresAddress postgres, TestCertificate identity) throws IOException, GeneralSecurityException {
        byte[] encoded = Base64.getMimeDecoder().decode(identity.keyPem.replaceAll("-----.*-----", ""));
        PrivateKey key = KeyFactory.getInstance(
                        identity.certificate.getPublicKey().getAlgorithm())
                .generatePrivate(new PKCS8EncodedKeySpec(encoded));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("proxy", key, new char[0], new Certificate[] {identity.certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        tls.init(keys.getKeyManagers(), null, null);
        threads.execute(() -> accept(postgres));
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept(PostgresAddress postgres) {
        try {
            while (true) {
                Socket client = listener.accept();
                client.getInputStream().skipNBytes(SSL_REQUEST_BYTES);
                client.getOutputStream().write('S');
                Socket outer = tls.getSocketFactory().createSocket(client, null, true);
                Socket inner = new Socket(postgres.host(), postgres.port());
                threads.execute(() -> copy(outer, inner));
                threads.execute(() -> copy(inner, outer));
            }
        } catch (IOException e) {
            // The listener was closed.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has ended the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
