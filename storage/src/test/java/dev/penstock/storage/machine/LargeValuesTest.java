package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.LargeValues;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeValuesTest {

    private static final Command OLD = new Command.SourceIntent("old", "shop", "old", "penstock");
    private static final Command NEW = new Command.SourceIntent("new", "shop", "new", "penstock");
    private static final Command UPGRADE = new Command.RaiseFeatureLevel(Feature.LARGE_VALUES.level());

    private final MachineFixture f = new MachineFixture();

    private LargeValues of(String source) {
        try (MachineView view = f.machine.openView()) {
            return view.largeValues(view.source(source).orElseThrow().streamId());
        }
    }

    @ParameterizedTest
    @CsvSource({"UPGRADED, false", "FOUNDED, true"})
    void shouldOmitByDefaultUnlessAnOlderVersionHasCreatedTheSource(ClusterHistory.Kind kind, boolean omits) {
        f.apply(OLD);
        f.apply(UPGRADE);
        f.apply(new HistoryCommand.BeginHistory(new UUID(1, 2), "c", kind, ""));
        f.apply(NEW);

        assertThat(of("old").omitsByDefault()).isEqualTo(omits);
        assertThat(of("new").omitsByDefault()).isTrue();
    }

    @Test
    void shouldGiveTheNewDefaultsOnlyToASourceThatIsCreatedAtTheirLevelOrMarked() {
        f.apply(UPGRADE);
        int old = ((Reply.SourceOpened) f.apply(OLD)).streamId();
        f.apply(new Command.RaiseFeatureLevel(Feature.WHOLE_ROWS.level()));
        f.apply(OLD);
        f.apply(NEW);

        assertThat(of("old").hasNewDefaults()).isFalse();
        assertThat(of("new").hasNewDefaults()).isTrue();

        f.apply(new Command.MarkNewSource(old));
        f.apply(new Command.RecordOmission(old, "public.files", "body", 1));

        assertThat(of("old").hasNewDefaults()).isTrue();
    }

    @Test
    void shouldWriteAndReadTheMarkOfANewSourceByteForByte() {
        List<Command> commands = Stream.concat(
                        Stream.of(OLD, new Command.RaiseFeatureLevel(Feature.WHOLE_ROWS.level()), NEW),
                        GoldenCommands.ofNewSources().stream())
                .toList();
        GoldenRun run =
                new GoldenRun("new-sources-v1.txt", new KeyRange(new byte[] {0x30}, new byte[] {0x31}), commands);

        run.checkWriting();

        assertThat(run.checkReading()).anyMatch(line -> line.startsWith("ROW 30"));
    }

    @Test
    void shouldKeepTheLastValueOfTheLatestColumns() {
        f.apply(UPGRADE);
        int stream = ((Reply.SourceOpened) f.apply(NEW)).streamId();

        for (int i = 0; i < 30; i++) {
            f.apply(new Command.RecordOmission(stream, "public.files", "c" + i, i));
        }
        f.apply(new Command.RecordOmission(stream, "public.files", "c15", 100));

        assertThat(of("new").recent())
                .extracting(one -> one.column() + " " + one.bytes())
                .hasSize(LargeValues.MAX_COLUMNS)
                .startsWith("c10 10")
                .endsWith("c29 29", "c15 100");
    }

    @Test
    void shouldWriteAndReadCommandsAndRowsByteForByte() {
        List<Command> commands = Stream.concat(Stream.of(OLD, UPGRADE, NEW), GoldenCommands.ofOmissions().stream())
                .toList();
        GoldenRun run =
                new GoldenRun("large-values-v1.txt", new KeyRange(new byte[] {0x30}, new byte[] {0x31}), commands);

        run.checkWriting();

        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW 30"))
                .hasSize(2);
    }
}
