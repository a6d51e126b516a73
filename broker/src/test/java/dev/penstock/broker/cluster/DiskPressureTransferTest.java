package dev.penstock.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DiskPressureTransferTest {

    private static final Map<String, String> ROOM = Map.of("room", "true");
    private static final Map<String, String> NO_ROOM = Map.of("room", "false");

    private final List<Set<String>> handedOver = new ArrayList<>();

    private void look(boolean leadsWithoutRoom, Map<String, Map<String, String>> others) {
        new DiskPressureTransfer(() -> leadsWithoutRoom, () -> CompletableFuture.completedFuture(others), nodes -> {
                    handedOver.add(nodes);
                    return CompletableFuture.completedFuture(true);
                })
                .look();
    }

    @Test
    void shouldHandOverToNodesWithRoomOnly() {
        // a node that does not answer, or is of an earlier version, says nothing of its room
        look(true, Map.of("n2", NO_ROOM, "n3", ROOM, "n4", Map.of()));

        assertThat(handedOver).containsExactly(Set.of("n3"));
    }

    @Test
    void shouldGoOnLeadingIfNobodyHasMoreRoom() {
        look(true, Map.of("n2", NO_ROOM, "n3", Map.of()));
        look(false, Map.of("n2", ROOM, "n3", ROOM));

        assertThat(handedOver).isEmpty();
    }
}
