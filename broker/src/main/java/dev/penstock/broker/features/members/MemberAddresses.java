package dev.penstock.broker.features.members;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Addresses of the other machines of the cluster; on one machine they cannot be distinguished from clients. Looked up again
 * while it is asked, because a pod comes back with another address. Thread-safe, never blocks.
 */
public final class MemberAddresses implements Supplier<Set<InetAddress>> {

    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Asks the name server, and blocks meanwhile. */
    public interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final Supplier<Collection<String>> hosts;
    private final Resolver resolver;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final AtomicLong nextNanos;
    private volatile Set<InetAddress> known = Set.of();

    /** @param executor may block */
    public MemberAddresses(
            Supplier<Collection<String>> hosts, Resolver resolver, Executor executor, LongSupplier nanoTime) {
        this.hosts = hosts;
        this.resolver = resolver;
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.nextNanos = new AtomicLong(nanoTime.getAsLong());
    }

    @Override
    public Set<InetAddress> get() {
        long now = nanoTime.getAsLong();
        long next = nextNanos.get();
        if (now - next >= 0 && nextNanos.compareAndSet(next, now + KEPT_NANOS)) {
            executor.execute(this::lookUp);
        }
        return known;
    }

    private void lookUp() {
        Set<InetAddress> found = new HashSet<>();
        for (String host : hosts.get()) {
            try {
                for (InetAddress address : resolver.resolve(host)) {
                    if (!address.isLoopbackAddress()) {
                        found.add(address);
                    }
                }
            } catch (UnknownHostException e) {
                // It is down, and connects to nobody.
            }
        }
        known = Set.copyOf(found);
    }
}
