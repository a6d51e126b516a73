package dev.penstock.peers;

import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.format.Json;
import java.io.IOException;
import java.net.URI;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Drains a slot through the Debezium Engine, which makes JSON of each change, and stores nothing. Writes one line: the
 * nanoseconds from the first change to the last.
 *
 * <p>Arguments: JDBC address, slot, publication, rows.
 */
public final class DebeziumReader {

    private DebeziumReader() {}

    public static void main(String[] args) throws InterruptedException, IOException {
        long rows = Long.parseLong(args[3]);
        AtomicLong seen = new AtomicLong();
        AtomicLong firstNanos = new AtomicLong();
        CountDownLatch all = new CountDownLatch(1);
        DebeziumEngine<?> engine = DebeziumEngine.create(Json.class)
                .using(settings(args))
                .notifying((changes, committer) -> {
                    firstNanos.compareAndSet(0, System.nanoTime());
                    if (seen.addAndGet(changes.size()) >= rows) {
                        all.countDown();
                    }
                    committer.markBatchFinished();
                })
                .using((success, message, error) -> {
                    if (!success) {
                        System.err.println(message);
                        System.exit(1);
                    }
                })
                .build();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        thread.execute(engine);
        all.await();
        System.out.println("nanos " + (System.nanoTime() - firstNanos.get()));
        engine.close();
        thread.shutdown();
    }

    static Properties settings(String[] args) {
        Properties settings = new Properties();
        URI server = URI.create(args[0].substring("jdbc:".length()));
        settings.setProperty("name", "peer");
        settings.setProperty("connector.class", "io.debezium.connector.postgresql.PostgresConnector");
        settings.setProperty("offset.storage", "org.apache.kafka.connect.storage.MemoryOffsetBackingStore");
        settings.setProperty("topic.prefix", "peer");
        settings.setProperty("database.hostname", server.getHost());
        settings.setProperty("database.port", Integer.toString(server.getPort()));
        settings.setProperty("database.user", "postgres");
        settings.setProperty("database.password", "");
        settings.setProperty("database.dbname", server.getPath().substring(1));
        settings.setProperty("plugin.name", "pgoutput");
        settings.setProperty("slot.name", args[1]);
        settings.setProperty("publication.name", args[2]);
        settings.setProperty("publication.autocreate.mode", "disabled");
        settings.setProperty("snapshot.mode", "no_data");
        return settings;
    }
}
