package dev.penstock.raft;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.apache.ratis.util.NetUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the leader's process has ended: its connections end, and its port refuses a new one. A leader that is cut off, or
 * whose machine is down, refuses nothing. Thread-safe.
 */
final class LeaderPort extends ServerTransportFilter {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderPort.class);

    private static final int CONNECT_MILLIS = 1_000;
    private static final Duration AT_ONCE = Duration.ofMillis(200);

    /** One further check can wait, because an ending process may close its port after the first of its connections. */
    private final Executor checks = new ThreadPoolExecutor(
            0,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(1),
            task -> RaftThreads.daemon(task, "penstock-leader-port"),
            new ThreadPoolExecutor.DiscardPolicy());

    private volatile Runnable check = () -> {};

    /**
     * @param addresses gives the address at which this node reaches a peer
     * @param onEnded gets the term of a leader that has ended
     */
    void watch(RaftServer.Division member, Function<RaftPeer, String> addresses, LongConsumer onEnded) {
        check = () -> {
            long term = member.getInfo().getCurrentTerm();
            RaftPeerId leader = member.getInfo().getLeaderId();
            RaftPeer peer = leader == null ? null : member.getRaftConf().getPeer(leader);
            if (peer != null && member.getInfo().isFollower() && refuses(addresses.apply(peer), AT_ONCE)) {
                onEnded.accept(term);
            }
        };
    }

    @Override
    public void transportTerminated(Attributes transport) {
        checks.execute(check);
    }

    /** A proxy before the port, such as that of Docker or of a service mesh, accepts the connection and then closes it. */
    static boolean refuses(String address, Duration closedWithin) {
        try (Socket socket = new Socket()) {
            socket.connect(NetUtils.createSocketAddr(address), CONNECT_MILLIS);
            return isClosed(socket, closedWithin);
        } catch (ConnectException refused) {
            return true;
        } catch (IOException unreachable) {
            LOG.debug("The leader's port does not respond", unreachable);
            return false;
        }
    }

    private static boolean isClosed(Socket socket, Duration within) throws IOException {
        socket.setSoTimeout(Math.toIntExact(within.toMillis()));
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException waitsForHandshake) {
            return false;
        } catch (SocketException reset) {
            return true;
        }
    }
}
