package dev.penstock.cluster.faults;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Event;
import dev.penstock.client.EventStream;
import dev.penstock.client.FollowOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A loop or a stream of the client for Java, as a program. {@link Listener} describes what it reads and prints. */
final class JavaListener {
    private JavaListener() {}

    /** @param arguments the role, and the group or the table */
    public static void main(String[] arguments) throws Exception {
        AutoCloseable running = () -> {};
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            String[] words = line.split(" ", -1);
            List<URI> urls = Stream.of(words[0].split(",", -1)).map(URI::create).toList();
            PenstockClient client = new PenstockClient(urls, System.getenv("PENSTOCK_TOKEN"), ClientOptions.defaults());
            running.close();
            running = arguments[0].equals("loop") ? loop(client, arguments[1]) : stream(client, arguments[1], words[1]);
            IO.println("moved");
        }
        Runtime.getRuntime().halt(0);
    }

    private static GroupConsumer loop(PenstockClient client, String group) {
        GroupConsumer consumer = client.consumer(
                group,
                message -> handle(message.event(), message.deliveryCount()),
                ConsumeOptions.defaults().concurrency(10).onRetry(JavaListener::complain));
        new Thread(consumer).start();
        return consumer;
    }

    private static EventStream stream(PenstockClient client, String table, String offset) {
        EventStream events =
                client.follow("main", FollowOptions.at(offset).tables(table).onRetry(JavaListener::complain));
        new Thread(() -> events.forEach(event -> handle(event, 1))).start();
        return events;
    }

    private static void handle(Event event, int deliveryCount) {
        IO.println(event.row().path("v").asLong() + " " + deliveryCount);
    }

    private static void complain(PenstockException failure) {
        System.err.println(Instant.now() + " " + failure);
    }
}
