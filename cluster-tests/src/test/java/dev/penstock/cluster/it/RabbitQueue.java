package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import dev.penstock.sinks.QueueProcess;
import dev.penstock.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A durable classic queue of RabbitMQ. */
final class RabbitQueue implements QueueDestination {

    private final QueueProcess server;
    private final ConnectionFactory factory = new ConnectionFactory();

    RabbitQueue(Path directory) throws Exception {
        server = QueueProcess.rabbit(directory, FreePorts::one, "");
        factory.setUri("amqp://127.0.0.1:" + server.port());
        factory.setHandshakeTimeout(60_000);
        try (Connection connection = factory.newConnection()) {
            connection.createChannel().queueDeclare(NAME, true, false, false, Map.of());
        }
    }

    @Override
    public Map<String, Object> settings() {
        return Map.of("endpoint", "amqp://guest:guest@127.0.0.1:" + server.port(), "queue", NAME);
    }

    @Override
    public void restart() throws IOException {
        server.restart();
    }

    @Override
    public List<String> consume() throws Exception {
        try (Connection connection = factory.newConnection()) {
            Channel channel = connection.createChannel();
            List<String> bodies = new ArrayList<>();
            for (GetResponse got = channel.basicGet(NAME, true); got != null; got = channel.basicGet(NAME, true)) {
                bodies.add(new String(got.getBody(), UTF_8));
            }
            return bodies;
        }
    }

    @Override
    public void writeBare(byte[] body, int batches, int batchSize) throws Exception {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .deliveryMode(2)
                .headers(new HashMap<>(HEADERS))
                .build();
        try (Connection connection = factory.newConnection()) {
            Channel channel = connection.createChannel();
            channel.confirmSelect();
            for (int batch = 0; batch < batches; batch++) {
                for (int i = 0; i < batchSize; i++) {
                    channel.basicPublish("", NAME, true, properties, body);
                }
                channel.waitForConfirmsOrDie();
            }
        }
    }

    @Override
    public long purge() throws Exception {
        try (Connection connection = factory.newConnection()) {
            return connection.createChannel().queuePurge(NAME).getMessageCount();
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
