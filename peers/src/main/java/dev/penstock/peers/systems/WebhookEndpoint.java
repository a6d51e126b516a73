package dev.penstock.peers.systems;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.penstock.cluster.measure.Await;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Receiver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The endpoint of a webhook, which lasts as long as its JVM. It accepts each request at once, and a step reports what has come. */
final class WebhookEndpoint implements Receiver {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final BlockingQueue<Long> ids = new LinkedBlockingQueue<>();
    private final HttpServer server;
    private final Callable<Boolean> isSettled;

    WebhookEndpoint(Callable<Boolean> isSettled) throws IOException {
        this.isSettled = isSettled;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            ids.add(Bodies.id(JSON.readTree(exchange.getRequestBody().readAllBytes())
                    .path("record")
                    .path("body")
                    .asText()));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    @Override
    public void step(Listener listener) throws InterruptedException {
        Long id = ids.poll(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        if (id != null) {
            listener.received(id);
        }
    }

    @Override
    public void settle(Listener listener) throws InterruptedException {
        Await.until("the webhook has stored its acknowledgements", 20, isSettled);
        listener.confirmed();
    }
}
