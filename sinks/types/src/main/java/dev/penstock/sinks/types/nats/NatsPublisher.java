package dev.penstock.sinks.types.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.queues.Publisher;
import dev.penstock.sinks.types.queues.QueueMessage;
import dev.penstock.sinks.types.queues.QueueMessages;
import dev.penstock.sinks.types.queues.QueueSink;
import dev.penstock.sinks.types.queues.Servers;
import dev.penstock.sinks.types.queues.SinkFailure;
import dev.penstock.storage.model.Failure;
import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamOptions;
import io.nats.client.api.PublishAck;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Publishes to JetStream, and takes only a stream's acknowledgement as a confirmation. */
final class NatsPublisher implements Publisher {

    private static final String MESSAGE_ID = "Nats-Msg-Id";

    /** The bytes of the headers beside the fields and the id: the version, the id's name, and three ends of lines. */
    private static final int HEADER_BYTES = ("NATS/1.0\r\n" + MESSAGE_ID + ":\r\n\r\n").length();

    private static final int MESSAGE_TOO_LARGE = 10054;
    private static final int OTHER_STREAM = 10060;
    private static final int STORE_FAILED = 10077;

    /** How often a wait for a confirmation looks whether the server has denied the message. */
    private static final long LOOK_MILLIS = 50;

    private final NatsSettings settings;
    private final ServerErrors errors = new ServerErrors();
    private final Connection connection;
    private final JetStream jetStream;
    private final JetStreams streams;
    private List<String> warnings = List.of();

    private NatsPublisher(NatsSettings settings, Servers.Server server) throws IOException, InterruptedException {
        this.settings = settings;
        this.connection = NatsLogin.connect(settings, server, errors);
        JetStreamOptions options = JetStreamOptions.builder()
                .requestTimeout(Duration.ofMillis(settings.options().waitMillis()))
                .build();
        this.jetStream = connection.jetStream(options);
        this.streams = new JetStreams(connection.jetStreamManagement(options), errors, settings);
    }

    static Publisher connect(NatsSettings settings) throws InterruptedException {
        return settings.servers()
                .connect(settings.options().waitMillis(), server -> new NatsPublisher(settings, server));
    }

    /** Only a message shows a missing permission. The test's message expects a stream that cannot exist, so none stores it. */
    @Override
    public void check(List<String> subjects) throws InterruptedException {
        for (String subject : subjects) {
            streamOf(subject).ifPresentOrElse(streams::checkDurability, () -> warnings = List.of(streams.unseen()));
            Headers headers =
                    new Headers().put("Nats-Expected-Stream", "penstock.test").put(QueueMessages.ACTION, "test");
            Outcome outcome = outcomeOf(
                    subject,
                    send(subject, headers, QueueMessages.TEST_BODY.getBytes(UTF_8)),
                    settings.options().deadlineNanos());
            if (!outcome.equals(QueueSink.NOT_SENT) && !outcome.isAccepted()) {
                throw new SinkFailure(outcome);
            }
        }
    }

    @Override
    public void admit(QueueMessage message) {
        long bytes = (long) HEADER_BYTES + message.id().length() + message.body().length;
        for (Map.Entry<String, String> header : message.headers().entrySet()) {
            bytes += header.getKey().length() + header.getValue().length() + ":\r\n".length();
        }
        long maxPayload = connection.getMaxPayload();
        if (maxPayload > 0 && bytes > maxPayload) {
            throw new SinkFailure(QueueMessage.tooLarge(bytes, maxPayload, "max_payload of the NATS server"));
        }
        StreamConfiguration stream = streamOf(message.route()).orElse(null);
        if (stream != null && stream.getMaximumMessageSize() > 0 && bytes > stream.getMaximumMessageSize()) {
            throw new SinkFailure(QueueMessage.tooLarge(
                    bytes, stream.getMaximumMessageSize(), "max_msg_size of the stream " + stream.getName()));
        }
    }

    @Override
    public List<String> warnings() {
        return warnings;
    }

    private Optional<StreamConfiguration> streamOf(String subject) {
        if (!Subjects.isValid(subject)) {
            throw new SinkFailure(Outcome.invalid("expected a subject of at most " + Subjects.MAX_CHARACTERS
                    + " characters with no empty part between its dots; change the setting subject"));
        }
        return streams.of(subject);
    }

    @Override
    public List<Outcome> publish(List<QueueMessage> messages) throws InterruptedException {
        List<CompletableFuture<PublishAck>> acks = new ArrayList<>();
        for (QueueMessage message : messages) {
            Headers headers = new Headers().put(MESSAGE_ID, message.id());
            message.headers().forEach(headers::put);
            acks.add(send(message.route(), headers, message.body()));
        }
        long deadlineNanos = settings.options().deadlineNanos();
        Outcome[] outcomes = new Outcome[messages.size()];
        // Waiting for the last one first wakes this thread only once.
        for (int i = outcomes.length - 1; i >= 0; i--) {
            outcomes[i] = outcomeOf(messages.get(i).route(), acks.get(i), deadlineNanos);
        }
        return List.of(outcomes);
    }

    private CompletableFuture<PublishAck> send(String subject, Headers headers, byte[] body) {
        try {
            return jetStream.publishAsync(subject, headers, body);
        } catch (IllegalStateException closed) {
            return CompletableFuture.failedFuture(closed);
        }
    }

    private Outcome outcomeOf(String subject, CompletableFuture<PublishAck> ack, long deadlineNanos)
            throws InterruptedException {
        while (ack.isDone() || (!errors.denies(subject) && System.nanoTime() - deadlineNanos < 0)) {
            try {
                // A cluster calls a message a duplicate, without a sequence number, while its first copy is not stored
                // yet.
                return ack.get(LOOK_MILLIS, TimeUnit.MILLISECONDS).getSeqno() > 0
                        ? Outcome.ACCEPTED
                        : Outcome.unavailable(Failure.of("JetStream has not stored the message yet"));
            } catch (TimeoutException notYet) {
                errors.requireReplies();
            } catch (ExecutionException | CancellationException e) {
                return explain(subject, e);
            }
        }
        return errors.denies(subject)
                ? Outcome.needsRepair(Failure.of("the user may not publish to the subject")
                        .quoting(" " + settings.routing().shown(subject))
                        .then("; permit it in NATS"))
                : Outcome.unavailable(Failure.of("JetStream has not confirmed the message in time"))
                        .timedOut();
    }

    private Outcome explain(String subject, Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof JetStreamApiException refusal) {
                Failure words = Failure.of("JetStream refuses the message with the error " + refusal.getApiErrorCode())
                        .quoting(" (" + refusal.getErrorDescription() + ")");
                return switch (refusal.getApiErrorCode()) {
                    case OTHER_STREAM -> QueueSink.NOT_SENT;
                    case MESSAGE_TOO_LARGE -> Outcome.invalid(words.then("; raise max_msg_size of the stream"));
                    case STORE_FAILED ->
                        Outcome.unavailable(
                                words.then("; if the stream is full, consume its messages or raise its limits"));
                    default -> Outcome.unavailable(words);
                };
            }
            if (String.valueOf(cause.getMessage()).contains("No Responders")) {
                return JetStreams.missing(settings.routing().shown(subject));
            }
        }
        return Outcome.unavailable(
                isOpen() ? "JetStream has not confirmed the message" : "the connection to NATS is lost");
    }

    @Override
    public boolean isOpen() {
        return connection.getStatus() == Connection.Status.CONNECTED;
    }

    /** The client would leave its threads running if this one were interrupted. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            connection.close();
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
