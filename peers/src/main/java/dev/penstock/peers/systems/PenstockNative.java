package dev.penstock.peers.systems;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Testbed;
import dev.penstock.peers.report.Work;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Penstock with its Java client, and with the other consumers of {@link Work#USES}. */
final class PenstockNative extends PenstockCluster implements Broker.Capturing, Broker.Restartable {
    private final Set<String> tables = new HashSet<>();
    private final Map<String, WebhookEndpoint> endpoints = new HashMap<>();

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
    public String capture(String table) throws SQLException, IOException {
        postgres.execute("alter publication " + rig.names().publication() + " add table " + table);
        GroupSpec group = GroupSpec.named(table).ofTables(List.of("public." + table));
        group = table.equals(Work.BY_KEY.id) || table.equals(Work.WEBHOOK_BY_KEY.id) ? group.inOrder() : group;
        if (table.equals(Work.WEBHOOK.id) || table.equals(Work.WEBHOOK_BY_KEY.id)) {
            WebhookEndpoint endpoint = new WebhookEndpoint(() -> unacknowledged(table) == 0);
            endpoints.put(table, endpoint);
            client.sinks().create(group, "webhook", Map.of("url", endpoint.url()));
        } else {
            client.createGroup(group);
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
        if (endpoints.containsKey(name)) {
            return endpoints.get(name);
        }
        if (name.equals(Work.BY_SDK.id)) {
            return sdkReceiver(name, batch);
        }
        int handlers = name.equals(Work.BY_KEY.id) || name.equals(Work.BY_HANDLERS.id) ? 10 : 1;
        return new PenstockConsumer(
                client, name, ConsumeOptions.defaults().batch(batch).concurrency(handlers), bodyMember(name));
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
