package dev.penstock.broker.features.destinations.copies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.expressions.transforms.Migrations;
import dev.penstock.broker.features.destinations.copies.TableState.Phase;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TransitionsTest {

    private final Migrations history = new Migrations().run("create t id state name; create u id state");
    private final CopyRecord current =
            Copies.transitions(history, true, Copies.MARKS, Map.of()).first().map((id, state) -> state.equal(5, 1));

    @ParameterizedTest
    @CsvSource({
        "add t x, CURRENT, CURRENT",
        "rename t name title, CURRENT, STALE",
        "drop t name, CURRENT, STALE",
        "move t v, CURRENT, STALE",
        "doubt t name title, STALE, STALE",
        "drop t state, STALE, STALE",
        "swap t state name, STALE, STALE"
    })
    void shouldMakeATableStaleUnlessItsMigrationIsHarmless(String migration, Phase inPostgres, Phase inAnIndex) {
        history.run(migration);

        assertThat(phases(Copies.transitions(history, true, Copies.MARKS, Map.of())))
                .containsExactly(inPostgres, Phase.CURRENT);
        assertThat(phases(Copies.transitions(history, false, Copies.MARKS, Map.of())))
                .containsExactly(inAnIndex, Phase.CURRENT);
    }

    @ParameterizedTest
    @EnumSource
    void shouldMakeAllTablesStaleWhenTheSinkChanges(Mark changed) {
        List<Long> marks =
                Stream.of(Mark.values()).map(mark -> mark == changed ? 1L : 0L).toList();

        assertThat(phases(Copies.transitions(history, true, marks, Map.of())))
                .containsExactly(Phase.STALE, Phase.STALE);
    }

    @Test
    void shouldMarkASkippedEventAndFillANewTable() {
        history.run("create w id state");

        assertThat(phases(Copies.transitions(history, true, Copies.MARKS, Map.of(2, 1L))))
                .containsExactly(Phase.CURRENT, Phase.STALE, Phase.FILLING);
    }

    @Test
    void shouldKeepItsStoredBytes() {
        CopyRecord record = new CopyRecord(List.of(1L), current.tables(), List.of("n"), 9)
                .allStale("why", Copies.NOW)
                .map((id, state) -> state.after(new TableState.Setback("no", true, 2)));

        assertThat(HexFormat.of().formatHex(CopyRecordCodec.encode(record)))
                .isEqualTo("01000000000000000101016e09" + "020202000001010003776879010001d00f0100026e6f0104050200"
                        + "0402040000010101010001d00f01020104050200");
        assertThat(CopyRecordCodec.decode(CopyRecordCodec.encode(record))).isEqualTo(record);
    }

    private List<Phase> phases(Transitions transitions) {
        CopyRecord next = transitions.advance(current);
        assertThat(transitions.advance(next)).as("a second call").isEqualTo(next);
        return next.tables().values().stream().map(TableState::phase).toList();
    }
}
