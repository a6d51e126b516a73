package dev.penstock.broker.cli.dev;

import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Gives the tables in a resource file's {@code old_values} their old values, each as soon as a migration has created it. One thread. */
final class DeclaredOldValues {

    private final PenstockClient client;
    private final Consumer<String> say;
    private final Notices problems;
    private final List<String> pending = new ArrayList<>();
    private String source = "";

    DeclaredOldValues(PenstockClient client, Consumer<String> say) {
        this.client = client;
        this.say = say;
        this.problems = new Notices(line -> say.accept("no old values yet: " + line));
    }

    void want(Declared declared) {
        source = declared.stream();
        pending.clear();
        pending.addAll(declared.oldValues());
    }

    void attempt() {
        List<String> refused = new ArrayList<>();
        for (String table : List.copyOf(pending)) {
            try {
                client.sources()
                        .databases()
                        .setFullIdentity(source, List.of(table), null, false)
                        .statements()
                        .forEach(sql -> say.accept("ran: " + sql));
                pending.remove(table);
            } catch (PenstockException e) {
                refused.add(e.detail());
            }
        }
        problems.show(refused);
    }
}
