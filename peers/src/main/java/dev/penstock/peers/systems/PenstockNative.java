package dev.penstock.peers.systems;

import dev.penstock.client.GroupSpec;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Testbed;
import dev.penstock.peers.report.Work;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Penstock with its Java client, and with the other consumers of {@link Work#USES}. */
final class PenstockNative extends PenstockCluster implements Broker.Capturing, Broker.Restartable {
    private final Set<String> tables = new HashSet<>();
    private final WebhookEndpoint endpoint = new WebhookEndpoint(() -> unacknowledged(Work.WEBHOOK.id) == 0);

    PenstockNative(Testbed testbed) throws Exception {
        super(testbed);
    }

    @Override
    public String description() throws SQLException {
        return "Java client; fsync on a quorum; the source is " + postgres.version();
    }

    @Override
    public Postgres source() {
        return postgres;
    }

    @Override
    public String capture(String table) throws SQLException {
        postgres.execute("alter publication " + rig.names().publication() + " add table " + table);
        GroupSpec group = GroupSpec.named(table).ofTables(List.of("public." + table));
        if (table.equals(Work.WEBHOOK.id)) {
            client.sinks().create(group, "webhook", Map.of("url", endpoint.url()));
        } else {
            client.createGroup(table.equals(Work.BY_KEY.id) ? group.inOrder() : group);
        }
        tables.add(table);
        return table;
    }

    @Override
    public Receiver receiver(String name, int batch) {
        return new PenstockReceiver(client, name, batch, bodyMember(name));
    }

    @Override
    public Receiver consumer(String name, int batch) throws InterruptedException {
        if (name.equals(Work.WEBHOOK.id)) {
            return endpoint;
        }
        if (name.equals(Work.BY_SDK.id)) {
            return sdkReceiver(name, batch);
        }
        // The consumer loop would take the messages of an ordered group one at a time.
        return name.equals(Work.BY_KEY.id)
                ? receiver(name, batch)
                : new PenstockConsumer(client, name, batch, bodyMember(name));
    }

    @Override
    public boolean offers(Work work) {
        return true;
    }

    private String bodyMember(String name) {
        return tables.contains(name) ? "body" : "content";
    }

    @Override
    public void stop() throws InterruptedException {
        rig.cluster().stopAll();
    }

    @Override
    public void start() throws IOException, InterruptedException {
        rig.cluster().startAll();
        rig.cluster().awaitReady(Duration.ofMinutes(2));
    }
}
