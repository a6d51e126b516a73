package dev.penstock.peers.systems;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.penstock.local.postgres.EmbeddedServer;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.process.Network;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Testbed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Debezium in a standalone Kafka Connect. It writes JSON without schemas, and is tuned for both throughput and latency. Stateless. */
final class Debezium {
    static final String TOPIC_PREFIX = "shop.public.";

    record Change(JsonNode after, String op, Source source) {}

    record Source(String table) {}

    private static final ObjectReader CHANGES = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .readerFor(Change.class);
    private static final String WORKER = """
            bootstrap.servers=%s
            listeners=http://127.0.0.1:%d
            plugin.discovery=service_load
            offset.storage.file.filename=connect-%s.offsets
            offset.flush.interval.ms=1000
            key.converter=org.apache.kafka.connect.json.JsonConverter
            key.converter.schemas.enable=false
            value.converter=org.apache.kafka.connect.json.JsonConverter
            value.converter.schemas.enable=false
            topic.creation.enable=false
            producer.enable.metrics.push=false
            producer.acks=all
            producer.enable.idempotence=true
            producer.max.in.flight.requests.per.connection=5
            producer.batch.size=524288
            producer.linger.ms=5
            producer.compression.type=lz4
            """;
    private static final String CONNECTOR = """
            name=debezium
            connector.class=io.debezium.connector.postgresql.PostgresConnector
            database.hostname=127.0.0.1
            database.port=%d
            database.user=postgres
            database.password=none
            database.dbname=%s
            database.sslmode=require
            topic.prefix=shop
            plugin.name=pgoutput
            slot.name=%3$s
            publication.name=%3$s
            publication.autocreate.mode=disabled
            table.include.list=public.%3$s
            snapshot.mode=no_data
            extended.headers.enabled=false
            max.batch.size=4096
            max.queue.size=16384
            poll.interval.ms=5
            """;

    private Debezium() {}

    static String version() {
        return io.debezium.connector.postgresql.Module.version();
    }

    /** Prepares the database and the files, and returns the command that starts a worker. */
    static List<String> prepare(Testbed testbed, KafkaNodes kafka, Network network, Postgres postgres, String table)
            throws Exception {
        // Its connection has to outlast the turns of the other systems, in which it is suspended.
        postgres.execute("alter role postgres set wal_sender_timeout = 0");
        postgres.execute("create publication " + table + " for table " + table);
        postgres.execute("select pg_create_logical_replication_slot('" + table + "', 'pgoutput')");
        String worker = testbed.file(
                "worker.properties",
                WORKER.formatted(kafka.bootstrap(), testbed.ports(1).get(0), table)
                        + kafka.securityLines("")
                        + kafka.securityLines("producer."));
        String connector = testbed.file(
                "connector.properties",
                CONNECTOR.formatted(network.toPostgres(postgres), EmbeddedServer.DATABASE, table));
        return KafkaNodes.command(
                testbed, "256m", "2g", "org.apache.kafka.connect.cli.ConnectStandalone", worker, connector);
    }

    /** Reads the row, the action and the table, and skips the rest. */
    static long idInChange(byte[] event) {
        try {
            Change change = CHANGES.readValue(event);
            return Bodies.id(change.after.path("body").asText(), change.op, change.source.table);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
