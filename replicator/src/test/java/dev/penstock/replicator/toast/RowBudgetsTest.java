package dev.penstock.replicator.toast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.pgoutput.PgOutputMessage.Begin;
import dev.penstock.storage.model.Lsn;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowBudgetsTest {
    @ParameterizedTest
    @CsvSource({
        "10000,   10,    10000, 10000",
        "200000,  0,     10,    10",
        "200000,  2000,  1000,  1000",
        "5000000, 0,     100,   1",
        "5000000, 100,   100,   1",
        "5000000, 60000, 100,   100"
    })
    void shouldGiveOrdinaryRowsAllValuesAndHotRowsFew(long bytes, long millisApart, int updates, int expected) {
        RowBudgets budgets = new RowBudgets();
        int given = 0;

        for (int i = 0; i < updates; i++) {
            Begin transaction = new Begin(Lsn.ZERO, i * millisApart * 1_000, i);
            LackingChange update = new LackingChange(i, transaction, List.of(), 1, new BitSet());
            boolean isAllowed = budgets.allows(update, bytes);
            budgets.record(update, bytes, isAllowed);
            given += isAllowed ? 1 : 0;
        }

        assertThat(given).isEqualTo(expected);
    }
}
