package dev.penstock.peers.systems;

import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.measure.Supply;
import dev.penstock.peers.report.Work;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The reference for webhooks: threads that sign events from memory, and write them to plain sockets of the same kind of endpoint. */
final class BareLoop implements Broker {

    private static final String EVENT = """
            {"id":"01J5BCFR8F8DBJDXAQ5YJPZ6VY","offset":"0000000000004711","action":"insert","changes":{},"unchanged":[],"metadata":\
            {"schema":"public","table":"webhook","key":{"id":4711},"commit_timestamp":"2026-11-21T10:00:00.123456Z",\
            "commit_lsn":"0/16B3748","commit_ordinal":0},"record":{"id":4711,"body":\"""";

    /** The default of a webhook. */
    private static final int CONCURRENCY = 16;

    private static final int END_OF_HEAD = 0x0d0a0d0a;

    private final WebhookEndpoint endpoint = new WebhookEndpoint(() -> true);
    private final Queue<Long> backlog = new ConcurrentLinkedQueue<>();

    BareLoop() throws IOException {}

    @Override
    public String description() {
        return CONCURRENCY + " connections that send signed requests, without Postgres or a log";
    }

    @Override
    public List<ProcessHandle> servers() {
        return List.of();
    }

    @Override
    public boolean offers(Work work) {
        return work == Work.WEBHOOK || work == Work.WEBHOOK_BY_KEY;
    }

    @Override
    public Supply createQueue(String name, int batch) {
        return new Supply() {
            @Override
            public void fill(long firstId, int count) {
                LongStream.range(firstId, firstId + count).forEach(backlog::add);
            }

            @Override
            public void release() {
                for (int i = 0; i < CONCURRENCY; i++) {
                    new Thread(BareLoop.this::sendBacklog).start();
                }
            }
        };
    }

    private void sendBacklog() {
        URI url = URI.create(endpoint.url());
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            socket.setTcpNoDelay(true);
            InputStream in = new BufferedInputStream(socket.getInputStream());
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(new byte[32], "HmacSHA256"));
            for (Long id = backlog.poll(); id != null; id = backlog.poll()) {
                socket.getOutputStream().write(request(id, mac));
                skipResponse(in);
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("the bare loop has failed", e);
        }
    }

    private static byte[] request(long id, Mac mac) {
        String body = EVENT + Bodies.text(id) + "\"}}";
        long seconds = Instant.now().getEpochSecond();
        byte[] signature = mac.doFinal((id + "." + seconds + "." + body).getBytes(StandardCharsets.US_ASCII));
        return ("POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
                        + body.length() + "\r\nwebhook-id: " + id + "\r\nwebhook-timestamp: " + seconds
                        + "\r\nwebhook-signature: v1," + Base64.getEncoder().encodeToString(signature) + "\r\n\r\n"
                        + body)
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static void skipResponse(InputStream in) throws IOException {
        for (int last = 0; last != END_OF_HEAD; ) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            last = (last << 8) | next;
        }
    }

    @Override
    public Receiver receiver(String name, int batch) {
        return endpoint;
    }

    @Override
    public long unacknowledged(String name) {
        return backlog.size();
    }
}
