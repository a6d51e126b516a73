package dev.penstock.broker.features.destinations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.ClusterHistory;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SignaturesTest {

    private static final UUID OWN = new UUID(1, 1);
    private static final UUID PARENT = new UUID(2, 2);
    private static final UUID OTHER = new UUID(3, 3);

    private static Optional<String> other(String signature) {
        List<ClusterHistory.Ancestor> ancestors = List.of(new ClusterHistory.Ancestor(Optional.of(PARENT), "lost", 7));
        return Signatures.otherCluster(
                signature, new ClusterHistory(OWN, "shop", ClusterHistory.Kind.RESTORED, 8, 1, ancestors));
    }

    @Test
    void shouldTellClustersApartByTheirHistoriesAndNotByTheirNames() {
        assertThat(other(OTHER + " shop")).contains("shop");
        assertThat(other(OTHER + " dev-eu")).contains("dev-eu");
        assertThat(List.of("", OWN + " shop", PARENT + " lost", OTHER + " dev-abcdef012345-throwaway"))
                .allMatch(signature -> other(signature).isEmpty());
    }
}
