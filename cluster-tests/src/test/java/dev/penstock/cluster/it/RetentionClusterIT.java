package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.client.Alert;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.GroupUpdate;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.StartAt;
import dev.penstock.client.StreamInfo;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Retention deletes the same on all nodes, and reports it to groups that had not read it. */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class RetentionClusterIT {

    private static final long KEPT_BYTES = 1 << 20;

    private final TestPostgres postgres;
    private final InProcessCluster cluster;

    RetentionClusterIT(InProcessCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
    }

    private List<PenstockClient> nodes() {
        return IntStream.range(0, 3).mapToObj(cluster::client).toList();
    }

    private StreamInfo main(PenstockClient node) {
        return node.stream(cluster.stream());
    }

    private void insert(int rows) throws Exception {
        long from = cluster.logEnd();
        postgres.execute("insert into orders (status, note) select 'kept', md5(i::text) || md5((-i)::text)"
                + " from generate_series(1, " + rows + ") i");
        cluster.awaitLogEnd(from + rows);
    }

    /** Waits until every node's log is within the limit and starts at the same offset. */
    private long awaitTrimmed(List<PenstockClient> nodes) {
        Awaitility.await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> {
            List<StreamInfo> seen = nodes.stream().map(this::main).toList();
            assertThat(seen).allSatisfy(stream -> assertThat(stream.bytes()).isLessThanOrEqualTo(KEPT_BYTES));
            assertThat(seen.stream().map(StreamInfo::earliest).distinct()).hasSize(1);
        });
        return Long.parseLong(main(nodes.get(0)).earliest());
    }

    private static void awaitLossAlerts(List<PenstockClient> nodes, String... groups) {
        Awaitility.await()
                .atMost(TestCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(nodes)
                        .allSatisfy(node -> assertThat(node.alerts().list())
                                .filteredOn(alert -> alert.code().equals("messages_lost")
                                        && Set.of("holder", "slow").contains(alert.subject()))
                                .extracting(Alert::subject)
                                .containsExactly(groups)));
    }

    /** Promise 6: Unsettled comes back. Or it was trimmed, and is counted. */
    @Test
    void shouldTrimOnAllNodesAlikeAndTellWhoWasOvertaken() throws Exception {
        // given: a group that nobody reads, and one that holds the log
        cluster.addSource();
        List<PenstockClient> nodes = nodes();
        PenstockClient any = nodes.get(0);
        String start = main(any).earliest();
        any.createGroup(cluster.group("slow").from(StartAt.earliest()));
        any.createGroup(cluster.group("holder").from(StartAt.earliest()).holdingTheLog());
        insert(60_000);
        long stored = main(any).bytes();
        assertThat(stored).isGreaterThan(2 * KEPT_BYTES);

        // when, then: what is held stays
        any.retain(cluster.stream(), null, KEPT_BYTES, null);
        Awaitility.await()
                .during(Duration.ofSeconds(3))
                .until(() -> main(any).earliest().equals(start));

        // and what is not held goes, everywhere
        any.updateGroup("holder", GroupUpdate.none().holdingTheLog(false));
        long earliest = awaitTrimmed(nodes);
        long first = Long.parseLong(start);
        assertThat(earliest).isGreaterThan(first);
        for (String group : List.of("slow", "holder")) {
            GroupInfo overtaken = any.group(group);
            assertThat(overtaken.lostAtMost()).as("lost of %s", group).isEqualTo(earliest - first);
            assertThat(overtaken.json().path("last_lost_at").asText()).startsWith("20");
        }
        awaitLossAlerts(nodes, "holder", "slow");
        assertThat(any.alerts().acceptLoss("holder")).isEqualTo(earliest - first);
        awaitLossAlerts(nodes, "slow");
        for (PenstockClient node : nodes) {
            assertThatThrownBy(() -> node.events(cluster.stream(), "0", 1, Duration.ZERO))
                    .isInstanceOfSatisfying(PenstockException.class, refused -> {
                        assertThat(refused.status()).isEqualTo(410);
                        assertThat(refused.code()).isEqualTo("OFFSET_TRIMMED");
                    });
        }
        assertThat(any.receive("slow", ReceiveOptions.upTo(1))
                        .messages()
                        .get(0)
                        .event()
                        .offset())
                .isEqualTo(main(any).earliest());

        // and it goes on over a change of the leader
        List<PenstockClient> left = new ArrayList<>(nodes);
        left.remove(cluster.crashLeader(() -> {}));
        insert(20_000);
        long later = awaitTrimmed(left);
        assertThat(later).isGreaterThan(earliest);
        assertThat(left.get(0).group("slow").lostAtMost()).isBetween(later - first - 1, later - first);
        awaitLossAlerts(left, "holder", "slow");
    }
}
