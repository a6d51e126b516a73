package dev.penstock.cluster.it;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/** Collects what this JVM logs, until it is closed. Other tests log at the same time, so a filter picks the events. Thread-safe. */
final class CapturedLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final StringBuilder text = new StringBuilder();
    private final Predicate<ILoggingEvent> isWanted;

    private CapturedLog(Predicate<ILoggingEvent> isWanted) {
        this.isWanted = isWanted;
    }

    static CapturedLog of(Predicate<ILoggingEvent> isWanted) {
        CapturedLog log = new CapturedLog(isWanted);
        log.start();
        log.root.addAppender(log);
        return log;
    }

    @Override
    protected synchronized void append(ILoggingEvent event) {
        if (isWanted.test(event)) {
            text.append(event.getFormattedMessage())
                    .append('\n')
                    .append(ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
    }

    /** Returns the messages with their stack traces. */
    synchronized String text() {
        return text.toString();
    }

    @Override
    public void close() {
        root.detachAppender(this);
    }
}
