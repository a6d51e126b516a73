package dev.penstock.cluster.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RowOrderCheckerTest {
    /** Offsets 0 and 2 change the same row. */
    private static final List<LogEntry> LOG = List.of(
            new LogEntry(0, 100, 0, Change.insert("orders", 10, 1, 1, 0)),
            new LogEntry(1, 101, 0, Change.insert("items", 10, 1, 2, 0)),
            new LogEntry(2, 102, 0, Change.update("orders", 10, 1, 3, 0)));

    private static final Settlement ACK_OF_FIRST = new Settlement(0, 0, 50, 90);

    private static List<String> check(Delivery... deliveries) {
        return RowOrderChecker.check(new History(List.of(), LOG, List.of(deliveries), List.of(ACK_OF_FIRST)));
    }

    private static Delivery delivery(long offset, long answeredNanos) {
        return new Delivery(offset, 1, 0, answeredNanos - 5, answeredNanos);
    }

    @Test
    void shouldAcceptAChangeAfterTheAckOfTheOneBeforeHasBegun() {
        assertThat(check(delivery(1, 10), delivery(0, 20), delivery(2, 60))).isEmpty();
    }

    @Test
    void shouldAcceptTwoChangesOfARowInOneResponse() {
        assertThat(check(delivery(0, 20), delivery(2, 20))).isEmpty();
    }

    @Test
    void shouldFindAChangeThatCameWhileTheOneBeforeWasLeased() {
        assertThat(check(delivery(0, 20), delivery(2, 30), delivery(2, 70)))
                .singleElement()
                .asString()
                .contains("offset 2 was delivered before offset 0");
    }
}
