package dev.penstock.broker.http.server;

import dev.penstock.base.net.Ignored;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpCounters.Limit;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.LineLimit;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
 *
 * <p>The WebSockets of consumers are counted apart too, with the limits of clients. A consumer has one beside its other
 * connection and can do without it, so it must not take the place of another consumer's only connection.
 */
final class ConnectionGate {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionGate.class);

    /** Connections above the limits. One more closes the oldest, so that silent ones cannot keep a health check out. */
    static final int MAX_EXCESS_CONNECTIONS = 128;

    /** How many more connections the other nodes get when clients have taken all that the open files allow. */
    private static final int FOR_MEMBERS = 32;

    private final HttpLimits limits;
    private final HttpCounters counters;
    private final Supplier<Set<InetAddress>> memberAddresses;
    private final TrustedProxies proxies;
    private final ConnectionCount open = new ConnectionCount();
    private final ConnectionCount clients = new ConnectionCount();
    private final ConnectionCount peers = new ConnectionCount();
    private final ConnectionCount pipelines = new ConnectionCount();
    private final LineLimit lines = new LineLimit(System::nanoTime);
    private final Set<InetAddress> exempted = ConcurrentHashMap.newKeySet();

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

    /** Returns more connections than this gate keeps open, so that further ones can arrive and displace an excess one. */
    int mostSockets() {
        return limits.maxOpenConnections() + FOR_MEMBERS + MAX_EXCESS_CONNECTIONS + 1;
    }

    /** Counts a new connection until it closes. */
    Admission admit(Channel channel, InetAddress remote) {
        Admission admission = new Admission(channel, remote);
        onClose(channel, admission::endRequest);
        if (admission.isExcess()) {
            keepExcess(admission);
        } else {
            counters.connectionOpened();
            onClose(channel, () -> {
                admission.leave.run();
                open.leave();
                counters.connectionClosed();
            });
        }
        return admission;
    }

    /** Clients on the machine of a node or proxy have no limit per address, so they would first meet it in production. */
    private void warnOfExemption(InetAddress address) {
        if (exempted.add(address)) {
            LOG.warn(
                    "Clients at {} have more than {}. That is allowed on the machine of a node or a trusted proxy, but would be refused from another machine",
                    address.getHostAddress(),
                    named(Limit.CONNECTIONS_PER_ADDRESS));
        }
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
            case OPEN_FILES ->
                limits.maxOpenConnections()
                        + " connections, because its process may not open more files (LimitNOFILE or ulimit -n)";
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

        /** Gives back the place that the connection has. */
        private Runnable leave = () -> {};

        private Admission(Channel channel, InetAddress remote) {
            this.channel = channel;
            this.remote = remote;
            this.fromProxy = proxies.contains(remote);
            this.client = remote;
            this.exceeded = enter(memberAddresses.get().contains(remote));
        }

        private Optional<Limit> enter(boolean isMember) {
            if (!open.enter(limits.maxOpenConnections() + (isMember ? FOR_MEMBERS : 0))) {
                return Optional.of(Limit.OPEN_FILES);
            }
            Optional<Limit> reached = isMember
                    ? moveTo(peers, limits.maxPeerConnections(), Limit.PEER_CONNECTIONS)
                    : moveTo(clients, limits.maxConnections(), Limit.CONNECTIONS);
            reached.ifPresent(limit -> open.leave());
            return reached;
        }

        /** Takes a place in this count instead of the present one, or returns the limit that forbids it. */
        private Optional<Limit> moveTo(ConnectionCount count, int max, Limit ofAll) {
            InetAddress address = client;
            boolean limited = !proxies.contains(address);
            boolean entered = limited && count.enter(address, limits.maxConnectionsPerAddress());
            if (limited && !entered) {
                if (!memberAddresses.get().contains(address)) {
                    return Optional.of(Limit.CONNECTIONS_PER_ADDRESS);
                }
                warnOfExemption(address);
            }
            Runnable leaveAddress = entered ? () -> count.leave(address) : () -> {};
            if (!count.enter(max)) {
                leaveAddress.run();
                return Optional.of(ofAll);
            }
            leave.run();
            leave = () -> {
                count.leave();
                leaveAddress.run();
            };
            return Optional.empty();
        }

        /** Counts the connection as a consumer's WebSocket. Throws {@link HttpFailure} if there are too many of these. */
        void becomePipeline() {
            // A closed connection has given its place back, although its handlers may not know yet.
            if (channel.isOpen()) {
                Optional<Limit> reached = moveTo(pipelines, limits.maxConnections(), Limit.CONNECTIONS);
                if (reached.isPresent()) {
                    throw refusal(reached.get());
                }
                endRequest();
            }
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
            if (fromProxy) {
                if (clients.enter(client, limits.maxConnectionsPerAddress())) {
                    counted = client;
                } else if (proxies.contains(client)) {
                    warnOfExemption(client);
                } else {
                    throw refusal(Limit.CONNECTIONS_PER_ADDRESS);
                }
            }
        }

        void endRequest() {
            if (counted != null) {
                clients.leave(counted);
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
