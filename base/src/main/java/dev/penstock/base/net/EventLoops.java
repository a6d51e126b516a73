package dev.penstock.base.net;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The threads of the network: one that accepts, a few that do all else, for the server and the channels to peers. */
public final class EventLoops implements AutoCloseable {

    /** Connections to clients cost little beside the work behind them; measured to suffice on two cores. */
    public static final int DEFAULT_WORKERS = 2;

    private final EventLoopGroup acceptor;
    private final EventLoopGroup workers;
    private final Duration closeTimeout;

    /** For an owner that is in no hurry to close. On a busy machine even idle threads can take many seconds to end. */
    public EventLoops(int workerThreads) {
        this(workerThreads, Duration.ofMinutes(1));
    }

    /** @param closeTimeout how long {@link #close} waits for the threads */
    public EventLoops(int workerThreads, Duration closeTimeout) {
        this.closeTimeout = closeTimeout;
        acceptor = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("penstock-accept", true), NioIoHandler.newFactory());
        workers = new MultiThreadIoEventLoopGroup(
                workerThreads, new DefaultThreadFactory("penstock-http", true), NioIoHandler.newFactory());
    }

    public EventLoopGroup acceptor() {
        return acceptor;
    }

    public EventLoopGroup workers() {
        return workers;
    }

    /** Ends the threads; open channels are closed. Throws {@link IllegalStateException} if a thread outlives the timeout. */
    @Override
    public void close() {
        Ignored.outcome(acceptor.shutdownGracefully(0, 1, TimeUnit.SECONDS));
        Ignored.outcome(workers.shutdownGracefully(0, 2, TimeUnit.SECONDS));
        long deadlineNanos = System.nanoTime() + closeTimeout.toNanos();
        for (EventLoopGroup group : List.of(acceptor, workers)) {
            if (!group.terminationFuture()
                    .awaitUninterruptibly(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                throw new IllegalStateException(
                        "the network threads did not end within " + closeTimeout.toMillis() + " ms");
            }
        }
    }
}
