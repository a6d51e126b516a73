package dev.penstock.cluster.it;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Event;
import dev.penstock.client.EventStream;
import dev.penstock.client.FollowOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.PenstockClient;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.awaitility.Awaitility;

/** The loops of the Java client: one over the stream from each node, so that one loses its node, and a consumer for each queue. */
final class JavaLoops implements AutoCloseable {
    private final List<URI> nodes;
    private final String token;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Runnable> ends = new ArrayList<>();
    private final List<List<String>> followed = new ArrayList<>();

    JavaLoops(List<URI> nodes, String token) {
        this.nodes = nodes;
        this.token = token;
    }

    /** The nodes' URLs with this one first: a client begins with the first one. */
    private PenstockClient clientOfNode(int index) {
        List<URI> urls = new ArrayList<>(nodes);
        Collections.rotate(urls, -index);
        return new PenstockClient(urls, token, ClientOptions.defaults());
    }

    void follow(String stream) {
        FollowOptions options =
                FollowOptions.from("earliest").tables("public.orders").actions("update");
        for (int i = 0; i < nodes.size(); i++) {
            EventStream events = clientOfNode(i).follow(stream, options);
            List<String> offsets = new CopyOnWriteArrayList<>();
            ends.add(events::close);
            followed.add(offsets);
            threads.execute(() -> {
                for (Event event : events) {
                    offsets.add(event.offset());
                }
            });
        }
    }

    void consume(DrainedQueue queue) {
        GroupConsumer consumer = clientOfNode(ends.size() % nodes.size())
                .consumer(
                        queue.group(),
                        message -> {
                            List<String> body = List.of(message.event().toString());
                            queue.received(body);
                            queue.deleting(body);
                            queue.deleted(body);
                        },
                        ConsumeOptions.defaults()
                                .concurrency(4)
                                .onError((failure, message) -> queue.failed(failure.toString())));
        ends.add(consumer::close);
        threads.execute(() -> {
            try {
                consumer.run();
            } catch (RuntimeException failure) {
                queue.failed(failure.toString());
            }
        });
    }

    void awaitFollowed(int count) {
        Awaitility.await("all events from each node")
                .until(() -> followed.stream().allMatch(offsets -> offsets.size() >= count));
    }

    /** Offsets of the events by node, in the order in which they came. */
    List<List<String>> followed() {
        return followed;
    }

    @Override
    public void close() {
        ends.forEach(Runnable::run);
        threads.shutdown();
    }
}
