package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.rig.ClusterRig;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A group over rows that the log has already. Each run begins at the first row, and ends at the last one at the latest. */
final class BacklogGroup {
    static final int NATIVE_CONSUMERS = 4;
    static final int NATIVE_BATCH = 1_000;

    private static final String NAME = "delivery";
    private static final Duration PATIENCE = Duration.ofMinutes(30);

    private final PenstockClient client;
    private final SqsQueue queue;

    private BacklogGroup(PenstockClient client, SqsQueue queue) {
        this.client = client;
        this.queue = queue;
    }

    /** Starts the nodes, and writes the rows. */
    static BacklogGroup start(BenchRun run, ClusterRig rig, long rows) throws Exception {
        run.step("starting three nodes");
        rig.start();
        run.step("writing " + rows + " rows");
        long end = rig.logEnd() + rows;
        Backlog.write(run.postgres().jdbcUrl(), rows, 100);
        rig.awaitLogEnd(end, PATIENCE);
        PenstockClient client = GroupsBench.client(rig);
        client.createGroup(
                GroupSpec.named(NAME).inAnyOrder().on(ClusterRig.STREAM).from(StartAt.earliest()));
        return new BacklogGroup(
                client,
                new SqsQueue(rig.node(rig.leader()).url(), rig.plan().key().token(), NAME));
    }

    /** True for so long from now on. */
    static BooleanSupplier lasting(int seconds) {
        long until = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        return () -> System.nanoTime() - until < 0;
    }

    /** Receives and deletes by tens, on the leader. */
    Clients.Done overSqs(int connections, BooleanSupplier goesOn) throws InterruptedException {
        client.seek(NAME, StartAt.earliest(), false);
        return Clients.run(connections, () -> {
            long messages = 0;
            int more;
            do {
                more = queue.receiveAndDelete();
                messages += more;
            } while (more > 0 && goesOn.getAsBoolean());
            return messages;
        });
    }

    Clients.Done overHttpApi(BooleanSupplier goesOn) throws InterruptedException {
        client.seek(NAME, StartAt.earliest(), false);
        return consume(client, NAME, goesOn);
    }

    /** Each receive acknowledges the messages of the one before. */
    static Clients.Done consume(PenstockClient client, String group, BooleanSupplier goesOn)
            throws InterruptedException {
        return Clients.run(NATIVE_CONSUMERS, () -> {
            long messages = 0;
            List<String> receipts = List.of();
            do {
                Received received =
                        client.receive(group, ReceiveOptions.upTo(NATIVE_BATCH).acking(receipts));
                receipts = received.receipts();
                messages += receipts.size();
            } while (!receipts.isEmpty() && goesOn.getAsBoolean());
            if (!receipts.isEmpty()) {
                client.ack(group, receipts);
            }
            return messages;
        });
    }
}
