package dev.penstock.broker.http.server;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The open connections of one kind, in all and for each address. Thread-safe. */
final class ConnectionCount {

    private final AtomicInteger all = new AtomicInteger();
    private final Map<InetAddress, Integer> perAddress = new ConcurrentHashMap<>();

    /** Returns false, and counts nothing, if the limit is reached. */
    boolean enter(int limit) {
        return all.getAndUpdate(open -> open < limit ? open + 1 : open) < limit;
    }

    /** Returns false, and counts nothing, if the address has reached the limit. */
    boolean enter(InetAddress address, int limit) {
        if (perAddress.merge(address, 1, Integer::sum) > limit) {
            leave(address);
            return false;
        }
        return true;
    }

    void leave() {
        all.decrementAndGet();
    }

    void leave(InetAddress address) {
        perAddress.computeIfPresent(address, (key, count) -> count == 1 ? null : count - 1);
    }
}
