package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows move between the partitions of a real table, and handlers finish in a random order. */
@Tag("slow")
@OnSharedCluster
class PartitionOrderIT {

    private static final int ROWS = 8;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDeliverTheInsertOfAMoveAfterItsDelete(boolean viaRoot, TestCluster cluster) throws Exception {
        String table = "tickets_" + viaRoot;
        cluster.postgres().execute("""
                create table T (id int, done bool default false, primary key (id, done)) partition by list (done);
                create table T_open partition of T for values in (false);
                create table T_done partition of T for values in (true);
                alter publication penstock add table T;
                alter publication penstock set (publish_via_partition_root = %s)""".formatted(viaRoot).replace("T", table));
        PenstockClient client = cluster.client();
        client.createGroup(
                GroupSpec.named(table).ofTables(List.of("public." + table)).inOrder());
        cluster.postgres().execute("insert into " + table + " select generate_series(1, " + ROWS + ")");
        for (int move = 0; move < 3; move++) {
            cluster.postgres().execute("update " + table + " set done = not done");
            // The truncate of the partition that the rows have left waits for their deletes.
            cluster.postgres().execute("truncate " + table + (move % 2 == 0 ? "_open" : "_done"));
        }

        Random random = new Random(Seed.VALUE);
        List<Message> held = new ArrayList<>();
        Map<Integer, String> handled = new TreeMap<>();
        for (int left = 7 * ROWS + (viaRoot ? 0 : 3); left > 0; left--) {
            for (int i = 0; i < 2; i++) {
                ReceiveOptions one = ReceiveOptions.upTo(1).visibleAfter(TestCluster.TIMEOUT);
                held.addAll(client.receive(table, one.waiting(Duration.ofSeconds(held.isEmpty() ? 20 : 0)))
                        .messages());
            }
            assertThat(held).as("messages, with %d left", left).isNotEmpty();
            Message message = held.remove(random.nextInt(held.size()));
            if (!message.event().action().equals("truncate")) {
                handled.merge(
                        message.event().row().path("id").asInt(),
                        message.event().action().substring(0, 1),
                        String::concat);
            }
            client.ack(table, List.of(message.receipt()));
        }

        assertThat(handled.values()).hasSize(ROWS).containsOnly("idididi");
    }
}
