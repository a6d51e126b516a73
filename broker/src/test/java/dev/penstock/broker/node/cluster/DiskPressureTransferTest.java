package dev.penstock.broker.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Statuses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DiskPressureTransferTest {

    private static final NodeStatus ROOM = Statuses.follower().build();
    private static final NodeStatus NO_ROOM = Statuses.follower().free(0).build();

    private final List<Set<String>> handedOver = new ArrayList<>();

    private void look(boolean leadsWithoutRoom, Map<String, NodeStatus> others) {
        new DiskPressureTransfer(() -> leadsWithoutRoom, () -> CompletableFuture.completedFuture(others), nodes -> {
                    handedOver.add(nodes);
                    return CompletableFuture.completedFuture(true);
                })
                .look();
    }

    @Test
    void shouldHandOverToNodesWithRoomOnly() {
        look(true, Map.of("n2", NO_ROOM, "n3", ROOM));

        assertThat(handedOver).containsExactly(Set.of("n3"));
    }

    @Test
    void shouldGoOnLeadingIfNobodyHasMoreRoom() {
        look(true, Map.of("n2", NO_ROOM, "n3", NO_ROOM));
        look(false, Map.of("n2", ROOM, "n3", ROOM));

        assertThat(handedOver).isEmpty();
    }
}
