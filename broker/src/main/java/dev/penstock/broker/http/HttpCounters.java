package dev.penstock.broker.http;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.tls.CertificateEnd;
import dev.penstock.broker.engine.events.ResponseMemory;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counters of the server, which metrics read. One of them bounds the unsent responses, in its {@link ResponseMemory}.
 * Thread-safe.
 */
public final class HttpCounters {

    /** A limit of the server; counted each time a client ran into it. */
    public enum Limit {
        CONNECTIONS,
        CONNECTIONS_PER_ADDRESS,
        PEER_CONNECTIONS,
        OPEN_FILES,
        REQUEST_LINE,
        HEADER_BYTES,
        BODY_BYTES,
        BUFFERED_BODIES,
        UNSENT_RESPONSES,
        HEADER_DEADLINE,
        BODY_DEADLINE,
        IDLE,
        WRITE_STALL,
        READER_QUEUE,
        PULSE_MESSAGE,
        /** Connections to a TLS port that ended before a request. No limit. */
        TLS_HANDSHAKE,
        /** Requests that are not well-formed HTTP. No limit. */
        MALFORMED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Reason why a request was denied. */
    public enum Denial {
        MISSING,
        MALFORMED,
        UNKNOWN_KEY,
        BAD_SIGNATURE,
        EXPIRED,
        /** The key is good, but may not do this. */
        SCOPE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Limit, LongAdder> limits = new EnumMap<>(Limit.class);
    private final Map<Denial, LongAdder> denials = new EnumMap<>(Denial.class);
    private final LongAdder clientsGone = new LongAdder();
    private final LongAdder responsesReleased = new LongAdder();
    private final LongAdder forwarded = new LongAdder();
    private final LongAdder tlsReloadFailures = new LongAdder();
    private volatile CertificateEnd tlsEnd = CertificateEnd.NONE;
    private final AtomicLong bufferedBodyBytes = new AtomicLong();
    private final AtomicLong openConnections = new AtomicLong();
    private final ResponseMemory responseMemory;

    public HttpCounters() {
        this(ResponseMemory.ofHeap());
    }

    /** @param maxUnsentResponseBytes no events are read for further responses above it */
    public HttpCounters(long maxUnsentResponseBytes) {
        responseMemory = new ResponseMemory(maxUnsentResponseBytes, () -> hit(Limit.UNSENT_RESPONSES));
        for (Limit limit : Limit.values()) {
            limits.put(limit, new LongAdder());
        }
        for (Denial reason : Denial.values()) {
            denials.put(reason, new LongAdder());
        }
    }

    public void hit(Limit limit) {
        adder(limits, limit).increment();
    }

    /** A request that was refused while it arrived. */
    public void refused(ErrorCode code) {
        switch (code) {
            case TARGET_TOO_LONG -> hit(Limit.REQUEST_LINE);
            case HEADERS_TOO_LARGE -> hit(Limit.HEADER_BYTES);
            case BODY_TOO_LARGE -> hit(Limit.BODY_BYTES);
            case OVERLOADED -> hit(Limit.BUFFERED_BODIES);
            case MALFORMED_REQUEST -> hit(Limit.MALFORMED);
            default -> {}
        }
    }

    public long hits(Limit limit) {
        return adder(limits, limit).sum();
    }

    public void denied(Denial reason) {
        adder(denials, reason).increment();
    }

    public long denials(Denial reason) {
        return adder(denials, reason).sum();
    }

    private static <K> LongAdder adder(Map<K, LongAdder> adders, K counted) {
        LongAdder adder = adders.get(counted);
        if (adder == null) {
            throw new IllegalStateException("no counter for " + counted);
        }
        return adder;
    }

    public void clientGone() {
        clientsGone.increment();
    }

    public void responseReleased() {
        responsesReleased.increment();
    }

    public void requestForwarded() {
        forwarded.increment();
    }

    public void connectionOpened() {
        openConnections.incrementAndGet();
    }

    public void connectionClosed() {
        openConnections.decrementAndGet();
    }

    public long addBufferedBodyBytes(long bytes) {
        return bufferedBodyBytes.addAndGet(bytes);
    }

    public ResponseMemory responseMemory() {
        return responseMemory;
    }

    public void tlsReloadFailed() {
        tlsReloadFailures.increment();
    }

    public void tlsEnds(CertificateEnd end) {
        tlsEnd = end;
    }

    /** Changed certificates or keys that were not taken up. */
    public long tlsReloadFailures() {
        return tlsReloadFailures.sum();
    }

    public CertificateEnd tlsEnd() {
        return tlsEnd;
    }

    /** Requests whose client closed the connection before the response. */
    public long clientsGone() {
        return clientsGone.sum();
    }

    /** Responses that were not sent in full, and whose messages were released. */
    public long responsesReleased() {
        return responsesReleased.sum();
    }

    /** Requests sent on to the leader, retries included. */
    public long forwarded() {
        return forwarded.sum();
    }

    public long bufferedBodyBytes() {
        return bufferedBodyBytes.get();
    }

    public long unsentResponseBytes() {
        return responseMemory.bytes();
    }

    public long openConnections() {
        return openConnections.get();
    }
}
