package dev.penstock.broker.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a log on a stalled disk from stopping every thread that logs. A thread of its own writes the lines, and the caller waits
 * for its line only a short time, and not at all while an earlier line is overdue. Logback's {@code AsyncAppender} never waits,
 * so it loses the last lines of a process that halts or is killed. Thread-safe.
 */
final class TimeLimitedAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    /** Further lines are dropped and counted. */
    static final int MAX_WAITING_LINES = 10_000;

    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** An error may be the last line of the process. */
    private static final long ERROR_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Line(ILoggingEvent event, long queuedNanos, CountDownLatch written) {}

    private final Appender<ILoggingEvent> target;
    private final BlockingQueue<Line> lines = new ArrayBlockingQueue<>(MAX_WAITING_LINES);
    private final AtomicLong dropped = new AtomicLong();
    private final Thread writer;
    private volatile @Nullable Line writing;

    private TimeLimitedAppender(Appender<ILoggingEvent> target) {
        this.target = target;
        this.writer = new Thread(this::writeLines, "penstock-log-" + target.getName());
    }

    /** A started appender with the name of the target. */
    static TimeLimitedAppender around(Appender<ILoggingEvent> target) {
        TimeLimitedAppender appender = new TimeLimitedAppender(target);
        appender.setContext(target.getContext());
        appender.setName(target.getName());
        appender.start();
        appender.writer.setDaemon(true);
        appender.writer.start();
        return appender;
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        Line line = new Line(event, System.nanoTime(), new CountDownLatch(1));
        if (!lines.offer(line)) {
            dropped.incrementAndGet();
            return;
        }
        Line oldest = writing;
        long sinceNanos = oldest == null ? line.queuedNanos() : oldest.queuedNanos();
        long limitNanos = event.getLevel().isGreaterOrEqual(Level.ERROR) ? ERROR_WAIT_NANOS : WAIT_NANOS;
        // Code that is interrupted logs that, and may end the process next.
        boolean interrupted = Thread.interrupted();
        try {
            var unused = line.written().await(sinceNanos + limitNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeLines() {
        try {
            while (true) {
                Line line = lines.take();
                writing = line;
                write(line.event());
                writing = null;
                line.written().countDown();
            }
        } catch (InterruptedException stopped) {
            target.stop();
        }
    }

    private void write(ILoggingEvent event) {
        try {
            target.doAppend(event);
            if (lines.isEmpty() && dropped.get() > 0) {
                target.doAppend(loss(dropped.getAndSet(0)));
            }
        } catch (VirtualMachineError e) {
            // Memory may be short for a moment only, and without this thread the log would end.
            dropped.incrementAndGet();
        }
    }

    private static ILoggingEvent loss(long count) {
        LoggingEvent event = new LoggingEvent();
        event.setLoggerName(TimeLimitedAppender.class.getName());
        event.setLevel(Level.WARN);
        event.setTimeStamp(System.currentTimeMillis());
        event.setMessage(count + " lines are missing from this log, because it could not be written for a long time");
        return event;
    }

    @Override
    public void stop() {
        super.stop();
        writer.interrupt();
    }
}
