package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.Digests;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stands before a bucket. It can be away, can respond as a gateway with a page, and can keep uploads back as a slow network does, to deliver them much later. */
final class BucketRelay implements AutoCloseable {

    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");

    private static final String PAGE =
            "HTTP/1.1 200 OK\r\nContent-Length: 13\r\nConnection: close\r\n\r\n<html></html>";

    /** The digests of all that was ever sent for each name, whether it arrived or not. */
    final Map<String, Set<String>> uploads = new ConcurrentHashMap<>();

    final Set<String> methods = ConcurrentHashMap.newKeySet();
    final Queue<byte[]> keptBack = new ConcurrentLinkedQueue<>();

    /** Each gets the first line of a request. */
    volatile Predicate<String> drops = line -> false;

    volatile Predicate<String> keepsBack = line -> false;

    volatile Predicate<String> showsAPage = line -> false;

    private final ServerSocket server = new ServerSocket(0, 64, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final int bucketPort;

    BucketRelay(int bucketPort) throws IOException {
        this.bucketPort = bucketPort;
        var unused = threads.submit(() -> {
            while (true) {
                Socket client = server.accept();
                var unusedToo = threads.submit(() -> serve(client));
            }
        });
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    private boolean serve(Socket client) throws IOException {
        try (client) {
            InputStream in = new BufferedInputStream(client.getInputStream());
            String head = head(in);
            String line = head.lines().findFirst().orElseThrow();
            Matcher length = LENGTH.matcher(head);
            byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
            if (!line.contains("?")) {
                methods.add(line.split(" ", -1)[0]);
            }
            if (line.startsWith("PUT")) {
                uploads.computeIfAbsent(line.split(" ", -1)[1], name -> ConcurrentHashMap.newKeySet())
                        .add(Digests.md5Hex(body));
            }
            byte[] request = new ByteWriter(body.length + 2_048)
                    .raw((head.strip() + "\r\nConnection: close\r\n\r\n").getBytes(UTF_8))
                    .raw(body)
                    .toBytes();
            if (keepsBack.test(line)) {
                keptBack.add(request);
                return in.read() < 0;
            }
            if (showsAPage.test(line)) {
                client.getOutputStream().write(PAGE.getBytes(UTF_8));
            } else if (!drops.test(line)) {
                client.getOutputStream().write(deliver(request));
            }
            return true;
        }
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    /** Returns the response of the bucket. */
    byte[] deliver(byte[] request) throws IOException {
        try (Socket bucket = new Socket(InetAddress.getLoopbackAddress(), bucketPort)) {
            bucket.getOutputStream().write(request);
            return bucket.getInputStream().readAllBytes();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
