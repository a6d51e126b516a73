package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.sinks.QueueProcess;
import dev.penstock.testkit.FreePorts;
import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A stream of JetStream on disk, which takes the largest events. */
final class NatsQueue implements QueueDestination {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final QueueProcess server;
    private final String url;

    private interface Work<T> {
        T with(JetStreamManagement streams) throws Exception;
    }

    NatsQueue(Path directory) throws Exception {
        server = QueueProcess.nats(directory, FreePorts.one(), "max_payload: 20MB");
        url = "nats://127.0.0.1:" + server.port();
        connected(streams -> streams.addStream(StreamConfiguration.builder()
                .name(NAME)
                .subjects(NAME + ".>")
                .duplicateWindow(Duration.ofMinutes(10))
                .build()));
    }

    private <T> T connected(Work<T> work) throws Exception {
        Connection connection = Nats.connect(Options.builder()
                .server(url)
                .connectionTimeout(TIMEOUT)
                .requestCleanupInterval(TIMEOUT)
                .dontForceFlushOnRequest()
                .build());
        try {
            return work.with(connection.jetStreamManagement(
                    JetStreamOptions.builder().requestTimeout(TIMEOUT).build()));
        } finally {
            connection.close();
        }
    }

    @Override
    public Map<String, Object> settings() {
        return Map.of("endpoint", url, "prefix", NAME);
    }

    @Override
    public void restart() throws IOException {
        server.restart();
    }

    @Override
    public List<String> consume() throws Exception {
        return connected(streams -> {
            List<String> bodies = new ArrayList<>();
            long last = streams.getStreamInfo(NAME).getStreamState().getLastSequence();
            for (long number = 1; number <= last; number++) {
                bodies.add(new String(streams.getMessage(NAME, number).getData(), UTF_8));
            }
            return bodies;
        });
    }

    @Override
    public void writeBare(byte[] body, int batches, int batchSize) throws Exception {
        connected(streams -> {
            JetStream jetStream = streams.jetStream();
            for (int batch = 0; batch < batches; batch++) {
                String id = UUID.randomUUID().toString();
                CompletableFuture<?>[] acks = new CompletableFuture<?>[batchSize];
                for (int i = 0; i < batchSize; i++) {
                    Headers headers = new Headers().put("Nats-Msg-Id", id + i);
                    HEADERS.forEach(headers::put);
                    acks[i] = jetStream.publishAsync(NAME + ".public.orders", headers, body);
                }
                CompletableFuture.allOf(acks).join();
            }
            return null;
        });
    }

    @Override
    public long purge() throws Exception {
        return connected(streams -> streams.purgeStream(NAME).getPurged());
    }

    @Override
    public void close() {
        server.close();
    }
}
