package dev.penstock.sinks.types.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ChannelContinuationTimeoutException;
import com.rabbitmq.client.ShutdownSignalException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.queues.Publisher;
import dev.penstock.sinks.types.queues.QueueMessage;
import dev.penstock.sinks.types.queues.QueueSink;
import dev.penstock.sinks.types.queues.SinkFailure;
import dev.penstock.sinks.types.queues.SocketDeadline;
import dev.penstock.storage.model.Failure;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Publishes persistent messages on one channel with confirms. A message that reaches no queue is a failure. */
final class RabbitPublisher implements Publisher {

    private static final int PERSISTENT = 2;
    private static final int CLOSE_MILLIS = 1_000;

    /** While one queue of an exchange is full, each attempt gives the others the message again. */
    private static final long REPEAT_MILLIS = 30_000;

    private record Publication(String route, AMQP.BasicProperties properties, byte[] body) {

        String id() {
            return properties.getMessageId();
        }
    }

    private final RabbitSettings settings;
    private final RabbitLogin login;
    private final Channel channel;
    private final Confirms confirms;

    /** Why the server has stopped reading from publishers, or empty. */
    private volatile String alarm = "";

    private RabbitPublisher(RabbitSettings settings, RabbitLogin login) throws IOException {
        this.settings = settings;
        this.login = login;
        this.channel = login.connection().createChannel();
        this.confirms = new Confirms(channel, this::unroutable, settings.queue().isPresent() ? 0 : REPEAT_MILLIS);
        login.connection().addBlockedListener(reason -> alarm = reason, () -> alarm = "");
    }

    static Publisher connect(RabbitSettings settings) throws InterruptedException {
        return settings.servers().connect(settings.options().waitMillis(), server -> {
            RabbitLogin login = RabbitLogin.connect(settings, server);
            try {
                return new RabbitPublisher(settings, login);
            } catch (IOException | ShutdownSignalException e) {
                SocketDeadline.abort(login.socket());
                throw new IOException(e);
            }
        });
    }

    @Override
    public void check(List<String> routes) {
        routes.forEach(RabbitPublisher::requireShort);
        try {
            rehearse(routes.isEmpty() ? List.of("") : routes);
            if (settings.queue().isPresent()) {
                channel.queueDeclarePassive(settings.queue().get());
                QueueInspection.findLoss(login.connection(), settings.queue().get())
                        .ifPresent(loss -> settings.options().refuseLoss(settings.target() + " " + loss));
            }
        } catch (IOException | ShutdownSignalException e) {
            Outcome failed = Closure.of(e).outcome(settings);
            throw new SinkFailure(e instanceof ChannelContinuationTimeoutException ? failed.timedOut() : failed, e);
        }
    }

    @Override
    public List<String> warnings() {
        return settings.queue().isPresent() || settings.options().allowsLoss()
                ? List.of()
                : List.of(
                        "the sink cannot see the queues behind " + settings.target()
                                + "; an event without a route holds the sink, and you must check yourself that the queues drop nothing");
    }

    /** The server checks the exchange and the permissions at once. The transaction is rolled back, because a stream would keep any message. */
    private void rehearse(List<String> routes) throws IOException {
        Channel trial = login.connection().createChannel();
        trial.txSelect();
        for (String route : routes) {
            trial.basicPublish(settings.exchange(), route, null, new byte[0]);
        }
        trial.txRollback();
    }

    @Override
    public void admit(QueueMessage message) {
        requireShort(message.route());
    }

    private static void requireShort(String route) {
        if (!RabbitSettings.isShort(route)) {
            throw new SinkFailure(
                    Outcome.invalid(
                            Failure.of(
                                    "the routing key is longer than the limit of 255 bytes; give a shorter one in the setting routing_key")));
        }
    }

    @Override
    public List<Outcome> publish(List<QueueMessage> messages) throws InterruptedException {
        return send(messages.stream()
                .map(message -> new Publication(
                        message.route(),
                        properties(message.event().id(), message.headers())
                                .deliveryMode(PERSISTENT)
                                .build(),
                        message.body()))
                .toList());
    }

    private AMQP.BasicProperties.Builder properties(String id, Map<String, String> headers) {
        return new AMQP.BasicProperties.Builder()
                .messageId(id)
                .contentType(settings.contentType())
                .headers(Collections.<String, Object>unmodifiableMap(headers));
    }

    private List<Outcome> send(List<Publication> publications) throws InterruptedException {
        long deadlineNanos = settings.options().deadlineNanos();
        SocketDeadline deadline =
                new SocketDeadline(login.socket(), settings.options().waitMillis());
        try {
            for (Publication one : publications) {
                confirms.expect(one.id());
                channel.basicPublish(settings.exchange(), one.route, true, one.properties, one.body);
            }
        } catch (IOException | ShutdownSignalException closed) {
            // The channel has the reason, and the earlier messages may still have been confirmed.
        } finally {
            deadline.cancel();
        }
        Map<String, Outcome> outcomes = confirms.await(deadlineNanos);
        Outcome otherwise =
                outcomes.size() < publications.size() ? explain(publications, outcomes) : QueueSink.NOT_SENT;
        return publications.stream()
                .map(one -> outcomes.getOrDefault(one.id(), otherwise))
                .toList();
    }

    /** Adds the outcome of the message that has closed the channel, and returns that of the other unconfirmed ones. */
    private Outcome explain(List<Publication> publications, Map<String, Outcome> outcomes) {
        Closure closure = Closure.of(channel.getCloseReason());
        for (Publication one : publications) {
            Optional<Outcome> blamed = closure.blame(one.route, one.body.length, settings);
            if (blamed.isPresent() && outcomes.putIfAbsent(one.id(), blamed.get()) == null) {
                return QueueSink.NOT_SENT;
            }
        }
        return alarm.isEmpty()
                ? closure.outcome(settings)
                : Outcome.unavailable(
                        "RabbitMQ blocks publishers because of an alarm (" + alarm + "); free its memory or disk");
    }

    private Outcome unroutable(String route) {
        return Outcome.needsRepair(
                settings.queue().isPresent()
                        ? settings.target() + " does not exist; declare it"
                        : settings.target() + " has no route for the routing key "
                                + settings.routing().shown(route)
                                + ", so it would confirm the message and drop it; bind a queue, or narrow the sink's filter");
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() {
        SocketDeadline deadline = new SocketDeadline(login.socket(), CLOSE_MILLIS);
        login.connection().abort(2 * CLOSE_MILLIS);
        deadline.cancel();
    }
}
