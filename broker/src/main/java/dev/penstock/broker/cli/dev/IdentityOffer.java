package dev.penstock.broker.cli.dev;

import dev.penstock.client.Databases;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** Offers to give the tables REPLICA IDENTITY FULL for whose lack resources are refused. It never waits for the answer. One thread. */
final class IdentityOffer {

    private final PenstockClient client;
    private final String source;
    private final InputStream answers;
    private final Consumer<String> say;
    private List<String> offered = List.of();

    IdentityOffer(PenstockClient client, String source, InputStream answers, Consumer<String> say) {
        this.client = client;
        this.source = source;
        this.answers = answers;
        this.say = say;
    }

    /** Makes the offer once for these tables, and runs it when the answer has come. What was typed before the offer is no answer. */
    void step(List<String> tables) {
        if (tables.isEmpty()) {
            offered = tables;
            return;
        }
        boolean agrees = typed().lines().anyMatch(line -> line.strip().matches("(?i)y(es)?"));
        if (!tables.equals(offered)) {
            offered = tables;
            offer(tables);
        } else if (agrees) {
            try {
                client.sources()
                        .databases()
                        .setFullIdentity(source, tables, null, false)
                        .statements()
                        .forEach(sql -> say.accept("ran: " + sql));
            } catch (PenstockException e) {
                say.accept("not run: " + e.detail());
            }
        }
    }

    private void offer(List<String> tables) {
        try {
            Databases.FullIdentity step = client.sources().databases().setFullIdentity(source, tables, null, true);
            say.accept("To give " + String.join(", ", tables)
                    + " REPLICA IDENTITY FULL in this database, type y and press Enter. " + step.cost()
                    + " Add the tables to old_values of the file's source too, so that production gets the same.");
        } catch (PenstockException e) {
            say.accept("no old values yet: " + e.detail());
        }
    }

    private String typed() {
        try {
            int ready = answers.available();
            return ready == 0 ? "" : new String(answers.readNBytes(ready), StandardCharsets.UTF_8);
        } catch (IOException noInput) {
            return "";
        }
    }
}
