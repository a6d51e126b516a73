package dev.penstock.broker.features.groups.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The preview of a seek in a stream that is too long for the time of a request. */
class SeekPreviewTest {

    @Test
    void shouldEstimateFromTheWholeRangeWhenItsTimeIsOver() {
        try (InMemoryGroups groups = new InMemoryGroups()) {
            for (int batch = 0; batch < 800; batch++) {
                groups.events.insert(batch < 600 ? Events.CUSTOMERS : Events.ORDERS, 50);
            }
            GroupConfig orders =
                    new GroupConfig.Builder().tables(List.of("public.orders")).build();
            GroupState group = groups.service
                    .create("orders", "main", new StartPosition.Latest(), orders)
                    .join()
                    .group();

            try (StreamScan late = StreamScan.open(groups.log, "main", () -> true);
                    StreamScan patient = StreamScan.open(groups.log, "main", () -> false)) {
                assertThat(SeekPreview.of(late, group, 0, Long.MAX_VALUE))
                        .isEqualTo(new SeekPreview(10_000, 10_000, 0, false));
                assertThat(SeekPreview.of(patient, group, 30_001, Long.MAX_VALUE))
                        .isEqualTo(new SeekPreview(9_999, 9_999, 0, true));
            }
        }
    }
}
