package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Outages;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OutagesTest {

    private final MachineFixture fixture = new MachineFixture();

    private void outage(long millis) {
        assertThat(fixture.apply(new Command.RecordClocks(millis, new TreeMap<>())))
                .isEqualTo(new Reply.Done());
    }

    private List<State> statesAfter(long millis) {
        fixture.stampMillis += millis;
        fixture.apply(new Command.ExpireOrRelease(100));
        try (MachineView view = fixture.machine.openView()) {
            return LongStream.range(0, 3)
                    .mapToObj(offset -> view.unsettled(fixture.group("g"), offset)
                            .orElseThrow()
                            .state())
                    .toList();
        }
    }

    @Test
    void shouldShortenADelayOfTheLevelBeforeButNoLeaseAndNoLaterDelay() {
        fixture.apply(new Command.RaiseFeatureLevel(11));
        fixture.create("g", Ordering.NONE);
        fixture.append(10, 3);
        List<LeaseRef> leases = fixture.grant("g", 3, 30_000);
        // The delay has the same number as the leases.
        fixture.nack("g", leases.subList(0, 1), 30_000);
        fixture.apply(new Command.RaiseFeatureLevel(Feature.LATEST_LEVEL));

        outage(25_000);
        fixture.nack("g", leases.subList(1, 2), 10_000);
        fixture.restart();

        assertThat(statesAfter(4_999)).containsExactly(State.DELAYED, State.DELAYED, State.LEASED);
        assertThat(statesAfter(1)).containsExactly(State.READY, State.DELAYED, State.LEASED);
        assertThat(statesAfter(4_999)).containsExactly(State.READY, State.DELAYED, State.LEASED);
        assertThat(statesAfter(1)).containsExactly(State.READY, State.READY, State.LEASED);
        outage(86_400_000);
        assertThat(statesAfter(19_999)).containsExactly(State.READY, State.READY, State.LEASED);
        assertThat(statesAfter(1)).containsOnly(State.READY);
    }

    @Test
    void shouldCountTheLeastThatAClockHasGainedOnItself() {
        Outages known = new Outages(0, List.of(), new TreeMap<>(Map.of("a", 1_000L, "b", 900_000L)));

        assertThat(known.shownBy(Map.of("a", 1_070L, "b", 900_070L))).isEqualTo(70);
        assertThat(known.shownBy(Map.of("a", 5_000_000L, "b", 900_070L)))
                .as("one has jumped")
                .isEqualTo(70);
        assertThat(known.shownBy(Map.of("a", 0L, "b", 900_070L)))
                .as("one was set back")
                .isZero();
        assertThat(known.shownBy(Map.of("x", 900_070L, "y", 900_080L)))
                .as("restored on other nodes")
                .isEqualTo(70);
        assertThat(Outages.NONE.shownBy(Map.of("a", 1_070L)))
                .as("never recorded")
                .isZero();
    }
}
