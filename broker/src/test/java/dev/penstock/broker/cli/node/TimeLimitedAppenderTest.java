package dev.penstock.broker.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class TimeLimitedAppenderTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(TimeLimitedAppenderTest.class);
    private final Queue<String> written = new ConcurrentLinkedQueue<>();
    private final CountDownLatch writing = new CountDownLatch(1);
    private final CompletableFuture<Boolean> diskWorks = new CompletableFuture<>();

    private final class StalledFile extends AppenderBase<ILoggingEvent> {
        @Override
        protected void append(ILoggingEvent event) {
            writing.countDown();
            diskWorks.join();
            written.add(event.getFormattedMessage());
        }
    }

    private LoggingEvent line(int number) {
        return new LoggingEvent("", logger, Level.WARN, "line {}", null, new Object[] {number});
    }

    @Test
    void shouldLetCallersGoOnWhileTheFileIsStalledAndSayWhatWasDropped() throws InterruptedException {
        // given
        StalledFile file = new StalledFile();
        file.setContext(logger.getLoggerContext());
        file.start();
        TimeLimitedAppender appender = TimeLimitedAppender.around(file);
        appender.doAppend(line(0));
        writing.await();

        // when
        for (int i = 1; i <= TimeLimitedAppender.MAX_WAITING_LINES + 5; i++) {
            appender.doAppend(line(i));
        }
        assertThat(written).isEmpty();
        diskWorks.complete(true);

        // then
        await().atMost(Duration.ofMinutes(1)).until(() -> written.size() == TimeLimitedAppender.MAX_WAITING_LINES + 2);
        assertThat(written)
                .startsWith("line 0", "line 1")
                .endsWith(
                        "line " + TimeLimitedAppender.MAX_WAITING_LINES,
                        "5 lines are missing from this log, because it could not be written for a long time");
        appender.stop();
    }
}
