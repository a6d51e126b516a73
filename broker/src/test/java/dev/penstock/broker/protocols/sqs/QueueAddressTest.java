package dev.penstock.broker.protocols.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueueAddressTest {

    @ParameterizedTest
    @CsvSource({
        "https://all.example, http://a.example:7800, https://all.example",
        "https://all.example, http://proxy.example/p, http://proxy.example/p",
        "http://127.0.0.1:7800, http://a.example:7800, http://a.example:7800",
        ", http://a.example:7800, http://a.example:7800"
    })
    void shouldReplaceOnlyTheAddressOfANode(String clientUrl, String used, String expected) {
        QueueAddress address =
                new QueueAddress(Optional.ofNullable(clientUrl), () -> List.of(URI.create("http://a.example:7800")));

        assertThat(address.forClientOf(used)).isEqualTo(expected);
    }
}
