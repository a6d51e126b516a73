package dev.penstock.peers;

import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.format.Json;
import java.util.Properties;

/**
 * Writes what the Debezium Engine makes of the existing rows and of each change, until it is stopped: one line for each
 * record, with {@code value} and its JSON without a schema.
 *
 * <p>Arguments: JDBC address, slot, publication, tables.
 */
public final class DebeziumPrinter {

    private DebeziumPrinter() {}

    public static void main(String[] args) {
        Properties settings = DebeziumReader.settings(args);
        settings.setProperty("table.include.list", args[3]);
        settings.setProperty("snapshot.mode", "initial");
        settings.setProperty("skipped.operations", "none");
        settings.setProperty("decimal.handling.mode", "string");
        settings.setProperty("converter.schemas.enable", "false");
        settings.setProperty("record.processing.threads", "1");
        DebeziumEngine.create(Json.class)
                .using(settings)
                .notifying(change -> System.out.println("value " + change.value()))
                .using((success, message, error) -> {
                    System.err.println(message);
                    System.exit(1);
                })
                .build()
                .run();
    }
}
