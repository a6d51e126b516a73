package dev.penstock.broker.http.server;

import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpCounters.Limit;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.LineLimit;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.peer.Ignored;
import dev.penstock.broker.ports.ErrorCode;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts connections, in all and per address, and refuses what is above the limits. Connections from addresses of the
 * cluster's members are counted apart, so that no crowd of clients can keep the nodes from each other. Thread-safe.
 *
 * <p>A connection above a limit stays open until its first request, because that may be a health check. A trusted proxy
 * has no limit per address: each of its requests counts as a connection of its client until it is answered.
 */
final class ConnectionGate {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionGate.class);

    /** Connections above the limits. One more closes the oldest, so that silent ones cannot keep a health check out. */
    static final int MAX_EXCESS_CONNECTIONS = 128;

    private final HttpLimits limits;
    private final HttpCounters counters;
    private final Supplier<Set<InetAddress>> memberAddresses;
    private final TrustedProxies proxies;
    private final AtomicInteger clients = new AtomicInteger();
    private final AtomicInteger peers = new AtomicInteger();
    private final LineLimit lines = new LineLimit(System::nanoTime);
    private final Map<InetAddress, Integer> perAddress = new ConcurrentHashMap<>();

    /** The oldest comes first. Guarded by itself. */
    private final Set<Admission> excess = new LinkedHashSet<>();

    /** @param memberAddresses as they are now; asked on event loops */
    ConnectionGate(
            HttpLimits limits,
            HttpCounters counters,
            Supplier<Set<InetAddress>> memberAddresses,
            TrustedProxies proxies) {
        this.limits = limits;
        this.counters = counters;
        this.memberAddresses = memberAddresses;
        this.proxies = proxies;
    }

    /** Counts a new connection until it closes. */
    Admission admit(Channel channel, InetAddress remote) {
        Admission admission = new Admission(channel, remote, count(channel, remote));
        onClose(channel, admission::endRequest);
        if (admission.isExcess()) {
            keepExcess(admission);
        }
        return admission;
    }

    /** Returns the limit that the connection exceeds, in which case it is not counted. */
    private Optional<Limit> count(Channel channel, InetAddress remote) {
        if (memberAddresses.get().contains(remote)) {
            return count(channel, peers, limits.maxPeerConnections(), () -> {})
                    ? Optional.empty()
                    : Optional.of(Limit.PEER_CONNECTIONS);
        }
        boolean limited = !proxies.contains(remote);
        if (limited && !enter(remote)) {
            return Optional.of(Limit.CONNECTIONS_PER_ADDRESS);
        }
        Runnable leave = limited ? () -> leave(remote) : () -> {};
        return count(channel, clients, limits.maxConnections(), leave)
                ? Optional.empty()
                : Optional.of(Limit.CONNECTIONS);
    }

    private boolean count(Channel channel, AtomicInteger open, int limit, Runnable leave) {
        if (open.incrementAndGet() > limit) {
            open.decrementAndGet();
            leave.run();
            return false;
        }
        counters.connectionOpened();
        onClose(channel, () -> {
            open.decrementAndGet();
            leave.run();
            counters.connectionClosed();
        });
        return true;
    }

    private boolean enter(InetAddress address) {
        if (perAddress.merge(address, 1, Integer::sum) > limits.maxConnectionsPerAddress()) {
            leave(address);
            return false;
        }
        return true;
    }

    private void leave(InetAddress address) {
        perAddress.computeIfPresent(address, (key, count) -> count == 1 ? null : count - 1);
    }

    private void keepExcess(Admission admission) {
        synchronized (excess) {
            excess.add(admission);
            if (excess.size() > MAX_EXCESS_CONNECTIONS) {
                Admission oldest = excess.iterator().next();
                excess.remove(oldest);
                oldest.channel.eventLoop().execute(oldest::evict);
            }
        }
        onClose(admission.channel, () -> {
            synchronized (excess) {
                excess.remove(admission);
            }
        });
    }

    private static void onClose(Channel channel, Runnable action) {
        Ignored.outcome(channel.closeFuture().addListener(closed -> action.run()));
    }

    /** Counts and logs a refusal, and returns its reason. */
    private String report(Limit limit, InetAddress address) {
        counters.hit(limit);
        String reason = "this node takes at most " + named(limit);
        lines.next(limit.word() + address)
                .ifPresent(leftOut -> LOG.warn(
                        "A connection from {} was refused: {}{}",
                        address.getHostAddress(),
                        reason,
                        LineLimit.note(leftOut)));
        return reason;
    }

    /** The limit with the setting that raises it. */
    private String named(Limit limit) {
        return switch (limit) {
            case CONNECTIONS_PER_ADDRESS ->
                limits.maxConnectionsPerAddress() + " connections from one address (limits.connections_per_address)";
            case CONNECTIONS -> limits.maxConnections() + " connections from clients (limits.connections)";
            default -> limits.maxPeerConnections() + " connections from nodes";
        };
    }

    private static boolean isHealthCheck(RequestHead head) {
        return (head.method().equals("GET") || head.method().equals("HEAD"))
                && head.rawPath().startsWith("/health/");
    }

    /** What one connection may do, and whose request it carries. Used on the connection's event loop. */
    final class Admission {

        private final Channel channel;
        private final InetAddress remote;
        private final boolean fromProxy;
        private final Optional<Limit> exceeded;
        private InetAddress client;
        private boolean asked;

        /** The client behind a proxy for whom the current request counts. */
        private @Nullable InetAddress counted;

        private Admission(Channel channel, InetAddress remote, Optional<Limit> exceeded) {
            this.channel = channel;
            this.remote = remote;
            this.fromProxy = proxies.contains(remote);
            this.exceeded = exceeded;
            this.client = remote;
        }

        /** Whether the connection is above a limit, and so may carry one health check and nothing else. */
        boolean isExcess() {
            return exceeded.isPresent();
        }

        /** Throws {@link HttpFailure} if a limit refuses the request. */
        void beginRequest(RequestHead head) {
            asked = true;
            client = fromProxy ? proxies.clientOf(remote, head.headers()) : remote;
            if (isHealthCheck(head)) {
                return;
            }
            if (isExcess()) {
                throw refusal();
            }
            if (fromProxy && !proxies.contains(client)) {
                if (!enter(client)) {
                    throw refusal(Limit.CONNECTIONS_PER_ADDRESS);
                }
                counted = client;
            }
        }

        void endRequest() {
            if (counted != null) {
                leave(counted);
                counted = null;
            }
        }

        /** The address of the client of the current request. */
        InetAddress client() {
            return client;
        }

        /** Marks the request if a trusted proxy has sent it. */
        Request marked(Request request) {
            return request.viaTrustedProxy(fromProxy);
        }

        /** Refuses a connection that {@link #isExcess}. */
        HttpFailure refusal() {
            return refusal(exceeded.orElseThrow());
        }

        private HttpFailure refusal(Limit limit) {
            asked = true;
            return new HttpFailure(ErrorCode.TOO_MANY_CONNECTIONS, report(limit, client));
        }

        private void evict() {
            if (!asked) {
                report(exceeded.orElseThrow(), remote);
            }
            Ignored.outcome(channel.close());
        }
    }
}
