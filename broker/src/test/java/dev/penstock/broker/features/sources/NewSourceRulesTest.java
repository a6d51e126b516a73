package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewSourceRulesTest {

    /** The addresses are only compared. */
    @ParameterizedTest
    @CsvSource({
        "'', 11.1.2.3, true",
        "?connectTimeout=3, 2a05:d014:0:0:0:0:0:1, true",
        "?sslmode=disable, 11.1.2.3, false",
        "?connectTimeout=3&sslmode=prefer, 11.1.2.3, false",
        "?gssEncMode=require, 11.1.2.3, false",
        "'', 127.0.0.1, false",
        "'', 172.18.0.2, false",
        "'', 100.64.0.9, false",
        "'', fe80:0:0:0:0:0:0:1%gone0, false"
    })
    void shouldRefuseAPublicAddressWithoutTlsUnlessTheUrlAsksForIt(String query, String address, boolean refused) {
        assertThat(NewSourceRules.unencrypted("jdbc:postgresql://db/shop" + query, List.of(address))
                        .isPresent())
                .isEqualTo(refused);
    }
}
