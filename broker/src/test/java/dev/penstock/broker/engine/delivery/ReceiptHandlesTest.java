package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.LeaseRef;
import org.junit.jupiter.api.Test;

class ReceiptHandlesTest {

    private static final String RECEIPT = "AQAAAAMAAAAAAAAAAgAAAAAAAABjAAAABQAAAAAAABJn75MnHO7M3YktUkdC";

    private final ReceiptHandles receiptHandles = new ReceiptHandles("a secret of the cluster");

    @Test
    void shouldMakeTheReceiptsOfTheFirstRelease() {
        // when
        String receipt = receiptHandles.seal(3, 2, new LeaseRef(4711, 99, 5));

        // then
        assertThat(receipt).isEqualTo(RECEIPT);
        assertThat(receiptHandles.open(receipt)).contains(new ReceiptHandles.Opened(3, 2, new LeaseRef(4711, 99, 5)));
    }

    @Test
    void shouldOpenNoReceiptThatWasChangedOrIsOfAnotherCluster() {
        // given
        String changed = "AQB" + RECEIPT.substring(3);

        // then
        assertThat(receiptHandles.open(changed)).isEmpty();
        assertThat(new ReceiptHandles("another secret").open(RECEIPT)).isEmpty();
    }
}
