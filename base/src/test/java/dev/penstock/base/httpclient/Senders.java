package dev.penstock.base.httpclient;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.penstock.base.net.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Clients whose names and clock a test sets. They ask no name server. */
public final class Senders implements AutoCloseable {

    /** The address of each name; others have none. */
    final Map<String, String> hosts = new ConcurrentHashMap<>(Map.of("127.0.0.1", "127.0.0.1"));

    final AtomicLong nanos = new AtomicLong();

    private final EventLoops loops = new EventLoops(1);
    private final List<HttpEndpointClient> clients = new ArrayList<>();

    public HttpEndpointClient open(List<String> allowed, String defaultProxy, Optional<Path> authorities)
            throws IOException {
        HttpEndpointClient client = new HttpEndpointClient(
                loops,
                AddressRule.allowing(allowed),
                EndpointTls.open(authorities),
                EndpointProxy.parse(defaultProxy),
                this::resolve,
                nanos::get,
                2_000);
        clients.add(client);
        return client;
    }

    /** A client without a proxy that may reach loopback. */
    public HttpEndpointClient open(Optional<Path> authorities) throws IOException {
        return open(List.of("127.0.0.0/8"), EndpointProxy.NONE, authorities);
    }

    private InetAddress[] resolve(String host) throws UnknownHostException {
        String address = hosts.get(host);
        if (address == null) {
            throw new UnknownHostException(host);
        }
        return InetAddress.getAllByName(address);
    }

    static EndpointResponse post(HttpEndpointClient client, URI url, EndpointTransport transport) throws Exception {
        return client.send(new EndpointRequest(url, "POST", Map.of(), new byte[] {'{', '}'}, 60_000, false, transport))
                .get(90, SECONDS);
    }

    @Override
    public void close() {
        clients.forEach(HttpEndpointClient::close);
        loops.close();
    }
}
