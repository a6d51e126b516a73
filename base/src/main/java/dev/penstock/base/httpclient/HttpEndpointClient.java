package dev.penstock.base.httpclient;

import dev.penstock.base.net.EventLoops;
import dev.penstock.storage.model.Failure;
import io.netty.channel.EventLoop;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Sends requests over HTTP/1.1 and kept connections, directly or through a proxy, to addresses that the rule allows. Follows
 * no redirect. Responses complete on an event loop. Thread-safe.
 */
public final class HttpEndpointClient implements EndpointClient, AutoCloseable {

    /** Limit of the connections that only wait for the end of a body. Further requests wait for theirs themselves. */
    private static final int MAX_OPEN_BODIES = 256;

    private final EventLoops loops;
    private final Connector.Parts parts;
    private final EndpointProxy defaultProxy;
    private final LongSupplier nanoClock;
    private final Map<Destination, ConnectionPool> pools = new ConcurrentHashMap<>();
    private final Semaphore idlePlaces;
    private final Semaphore openBodies = new Semaphore(MAX_OPEN_BODIES);

    HttpEndpointClient(
            EventLoops loops,
            AddressRule rule,
            EndpointTls tls,
            EndpointProxy defaultProxy,
            AddressLookup.Resolver resolver,
            LongSupplier nanoClock,
            int mostIdle) {
        this.idlePlaces = new Semaphore(mostIdle);
        this.loops = loops;
        this.defaultProxy = defaultProxy;
        this.nanoClock = nanoClock;
        // One thread for each origin whose name is being looked up: a slow name server of one delays no other.
        Executor blocking = Executors.newCachedThreadPool(new DefaultThreadFactory("penstock-endpoint-names", true));
        this.parts = new Connector.Parts(
                new AddressLookup(resolver, rule, blocking),
                tls,
                blocking,
                new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true));
    }

    /**
     * Throws {@link IOException} if the file cannot be loaded.
     *
     * @param authorities file of certificates to trust beside those that Java trusts
     * @param defaultProxy for webhooks that name none
     * @param mostIdle limit of the connections that are kept for later requests, to all destinations together
     */
    public static HttpEndpointClient open(
            EventLoops loops, AddressRule rule, Optional<Path> authorities, EndpointProxy defaultProxy, int mostIdle)
            throws IOException {
        return new HttpEndpointClient(
                loops,
                rule,
                EndpointTls.open(authorities),
                defaultProxy,
                InetAddress::getAllByName,
                System::nanoTime,
                mostIdle);
    }

    @Override
    public CompletableFuture<EndpointResponse> send(EndpointRequest request) {
        Destination destination;
        PendingRequest pending;
        try {
            EndpointAddress address = EndpointAddress.of(request.url());
            destination = Destination.of(address, request.transport(), defaultProxy);
            pending = new PendingRequest(request, address, destination, openBodies);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(
                    EndpointResponse.failed(Failure.of(String.valueOf(e.getMessage())), 0));
        }
        if (!pools.containsKey(destination)) {
            forgetUnusedPools();
        }
        pools.computeIfAbsent(destination, this::newPool).send(pending);
        return pending.response();
    }

    private ConnectionPool newPool(Destination destination) {
        EventLoop loop = loops.workers().next();
        return new ConnectionPool(loop, new Connector(loop, destination, parts), nanoClock, idlePlaces);
    }

    /** Each changed URL, proxy or certificate leaves a pool behind. A forgotten one still finishes its requests. */
    private void forgetUnusedPools() {
        pools.values().removeIf(ConnectionPool::isUnused);
        parts.tls()
                .retain(pools.keySet().stream()
                        .flatMap(destination -> destination.clientCertificate().stream())
                        .collect(Collectors.toSet()));
    }

    /** Closes the connections; waits up to two seconds. Open requests fail. */
    @Override
    public void close() {
        parts.all().close().awaitUninterruptibly(2, TimeUnit.SECONDS);
        parts.tls().close();
    }
}
