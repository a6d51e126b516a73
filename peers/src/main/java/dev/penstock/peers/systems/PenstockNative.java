package dev.penstock.peers.systems;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.process.Network;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Testbed;
import dev.penstock.peers.report.Work;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Penstock with its Java client, the AWS SDK and webhooks. */
final class PenstockNative extends PenstockCluster implements Broker.Pushing, Broker.Restartable {
    private final Map<String, WebhookEndpoint> endpoints = new HashMap<>();

    PenstockNative(Testbed testbed, @Nullable Network network) throws Exception {
        super(testbed, network);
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
    public void publish(String table, int consumers) throws SQLException {
        postgres.execute("alter publication " + rig.names().publication() + " add table " + table);
    }

    /** The loop has the options that the manual shows. */
    @Override
    public Runnable subscribe(String table, String group, boolean ordered, Receiver.Listener listener) {
        client.createGroup(group(group, table, ordered));
        return connect()
                .consumer(
                        group,
                        message -> listener.received(Bodies.id(
                                message.event().row().path("body").asText(),
                                message.event().action(),
                                message.event().table())),
                        ConsumeOptions.defaults().concurrency(10));
    }

    @Override
    public String push(Work work) throws SQLException, IOException {
        publish(work.id, 1);
        WebhookEndpoint endpoint = new WebhookEndpoint(() -> unacknowledged(work.id) == 0);
        endpoints.put(work.id, endpoint);
        client.sinks()
                .create(group(work.id, work.id, work == Work.WEBHOOK_BY_KEY), "webhook", Map.of("url", endpoint.url()));
        return work.id;
    }

    private static GroupSpec group(String name, String table, boolean ordered) {
        GroupSpec group = GroupSpec.named(name).ofTables(List.of("public." + table));
        return ordered ? group.inOrder() : group.inAnyOrder();
    }

    @Override
    public Receiver receiver(String name, int batch) {
        return new PenstockReceiver(client, name, batch);
    }

    @Override
    public Receiver consumer(String name, int batch) throws InterruptedException {
        if (endpoints.containsKey(name)) {
            return endpoints.get(name);
        }
        if (name.equals(Work.BY_SDK.id)) {
            return sdkReceiver(name, batch);
        }
        return new PenstockConsumer(client, name, ConsumeOptions.defaults().batch(batch));
    }

    @Override
    public boolean offers(Work work) {
        return true;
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
