package dev.penstock.broker.sim;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Optional;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * Silences the simulation's thread, and keeps the first error that a part reported instead of throwing it. Thousands of faults are meant in
 * a simulation, and would be warned of; what is reported as an error is not meant. Other threads of this JVM log as usual.
 */
final class ReportedErrors extends TurboFilter {
    private final Thread simulation = Thread.currentThread();
    private String first = "";

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable thrown) {
        if (Thread.currentThread() != simulation) {
            return FilterReply.NEUTRAL;
        }
        if (!level.isGreaterOrEqual(Level.ERROR)) {
            return FilterReply.DENY;
        }
        if (format == null) {
            // The caller only asks whether errors are logged.
            return FilterReply.ACCEPT;
        }
        if (first.isEmpty()) {
            Throwable cause = thrown != null ? thrown : MessageFormatter.getThrowableCandidate(arguments);
            first = MessageFormatter.arrayFormat(format, arguments).getMessage()
                    + (cause == null ? "" : ": " + cause.getMessage());
        }
        return FilterReply.DENY;
    }

    Optional<String> first() {
        return first.isEmpty() ? Optional.empty() : Optional.of(first);
    }

    void forget() {
        first = "";
    }
}
