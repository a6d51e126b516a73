package dev.penstock.cluster.it;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.config.SqsBootstrapConfiguration;
import io.awspring.cloud.sqs.config.SqsMessageListenerContainerFactory;
import io.awspring.cloud.sqs.listener.SqsHeaders;
import io.awspring.cloud.sqs.listener.acknowledgement.AcknowledgementResultCallback;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.messaging.Message;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;

/**
 * A Spring application with two {@code @SqsListener}s, with the defaults of its factory but for the poll's length. What
 * Spring Cloud AWS cannot deal with by itself it logs, so its warnings count as failures. Listeners run on Spring's threads.
 */
final class SpringDrains implements AutoCloseable {
    static final String STANDARD = "spring";
    static final String FIFO = "spring-ordered.fifo";

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.awspring");
    private final Complaints complaints;

    SpringDrains(SqsAsyncClient client, Queues queues) {
        complaints = new Complaints(queues);
        context.registerBean(SqsAsyncClient.class, () -> client);
        context.registerBean(Queues.class, () -> queues);
        context.register(Application.class, Listeners.class);
    }

    void start() {
        complaints.start();
        logger.addAppender(complaints);
        context.refresh();
    }

    @Override
    public void close() {
        logger.detachAppender(complaints);
        context.close();
    }

    /** The two queues by their names. */
    record Queues(DrainedQueue standard, DrainedQueue fifo) {
        DrainedQueue named(String name) {
            return name.equals(FIFO) ? fifo : standard;
        }
    }

    /** What an application has to configure. */
    @Configuration(proxyBeanMethods = false)
    @Import(SqsBootstrapConfiguration.class)
    static class Application {
        @Bean
        SqsMessageListenerContainerFactory<Object> defaultSqsListenerContainerFactory(
                SqsAsyncClient client, Queues queues) {
            return SqsMessageListenerContainerFactory.builder()
                    .sqsAsyncClient(client)
                    // Its end waits for the last poll.
                    .configure(options -> options.pollTimeout(Duration.ofSeconds(SdkDrains.WAIT_SECONDS)))
                    .acknowledgementResultCallback(new Acknowledgements(queues))
                    .build();
        }
    }

    /** The application's own code. */
    static class Listeners {
        private final Queues queues;

        Listeners(Queues queues) {
            this.queues = queues;
        }

        @SqsListener(STANDARD)
        void take(String body) {
            take(queues.standard(), body);
        }

        @SqsListener(FIFO)
        void takeInOrder(String body) {
            take(queues.fifo(), body);
        }

        private static void take(DrainedQueue queue, String body) {
            queue.received(List.of(body));
            queue.deleting(List.of(body));
        }
    }

    private record Acknowledgements(Queues queues) implements AcknowledgementResultCallback<Object> {
        @Override
        public void onSuccess(Collection<Message<Object>> messages) {
            messages.forEach(message ->
                    queue(message).deleted(List.of(message.getPayload().toString())));
        }

        @Override
        public void onFailure(Collection<Message<Object>> messages, Throwable failure) {
            messages.forEach(message -> queue(message).failed(failure.toString()));
        }

        private DrainedQueue queue(Message<?> message) {
            return queues.named(Objects.toString(message.getHeaders().get(SqsHeaders.SQS_QUEUE_NAME_HEADER)));
        }
    }

    /** Keeps what Spring Cloud AWS warns of. */
    private static final class Complaints extends AppenderBase<ILoggingEvent> {
        private final Queues queues;

        Complaints(Queues queues) {
            this.queues = queues;
        }

        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
                queues.standard().failed(event.getFormattedMessage());
            }
        }
    }
}
