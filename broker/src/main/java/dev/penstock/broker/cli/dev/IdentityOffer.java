package dev.penstock.broker.cli.dev;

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
            say.accept("To give " + String.join(", ", tables)
                    + " REPLICA IDENTITY FULL in this database, type y and press Enter."
                    + " Add the SQL to your migrations too, because production refuses the same.");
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

    private String typed() {
        try {
            int ready = answers.available();
            return ready == 0 ? "" : new String(answers.readNBytes(ready), StandardCharsets.UTF_8);
        } catch (IOException noInput) {
            return "";
        }
    }
}
