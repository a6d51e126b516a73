package dev.penstock.broker.http.peer;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The newest responses of one channel, which the caller may still report as unused. The messages of an older response come
 * back when their leases run out. Runs on the channel's event loop.
 */
final class RecentResponses {

    static final int MAX_RESPONSES = 1_024;

    /** Only the leases of a response are kept, which take a small part of its size. */
    static final int MAX_SENT_BYTES = 128 << 20;

    private record Sent(int bytes, Runnable whenUnused) {}

    private final Map<Long, Sent> byId = new LinkedHashMap<>();
    private long sentBytes;

    void add(long id, int bytes, Runnable whenUnused) {
        byId.put(id, new Sent(bytes, whenUnused));
        sentBytes += bytes;
        Iterator<Sent> oldestFirst = byId.values().iterator();
        while (byId.size() > MAX_RESPONSES || sentBytes > MAX_SENT_BYTES) {
            sentBytes -= oldestFirst.next().bytes;
            oldestFirst.remove();
        }
    }

    /** Runs the action of the response, at most once. */
    void unused(long id) {
        Sent sent = byId.remove(id);
        if (sent != null) {
            sentBytes -= sent.bytes;
            sent.whenUnused.run();
        }
    }

    void clear() {
        byId.clear();
        sentBytes = 0;
    }
}
