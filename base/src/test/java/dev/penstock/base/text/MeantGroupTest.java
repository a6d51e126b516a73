package dev.penstock.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeantGroupTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orders          | order orders.fifo         | orders.fifo
            orders.fifo     | orders                    | orders
            orders          | orders.standard           | orders.standard
            orders.standard | orders                    | orders
            ORDERS.FIFO     | orders.fifo invoices      | orders.fifo
            orders          | Orders orders.fifo        | orders.fifo
            invoice         | orders invoices           | invoices
            odrers          | orders.fifo               | orders.fifo
            odrers.fifo     | orders orders.fifo        | orders.fifo
            odrers          | orders.fifo orders        | orders
            mails.fifo      | jobs.fifo                 |
            payments        | orders invoices           |
            """)
    void shouldNameWhatDiffersBySuffixCaseOrTypo(String wrong, String known, String meant) {
        assertThat(MeantGroup.of(wrong, List.of(known.split(" ")))).isEqualTo(Optional.ofNullable(meant));
    }
}
