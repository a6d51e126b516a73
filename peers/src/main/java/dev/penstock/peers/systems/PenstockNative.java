package dev.penstock.peers.systems;

import dev.penstock.client.GroupSpec;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Testbed;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Penstock with its Java client. */
final class PenstockNative extends PenstockCluster implements Broker.Capturing, Broker.Restartable {
    private final Set<String> tables = new HashSet<>();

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
        client.createGroup(GroupSpec.named(table).ofTables(List.of("public." + table)));
        tables.add(table);
        return table;
    }

    @Override
    public Receiver receiver(String name, int batch) {
        return new PenstockReceiver(client, name, batch, bodyMember(name));
    }

    @Override
    public Receiver consumer(String name, int batch) {
        return new PenstockConsumer(client, name, batch, bodyMember(name));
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
