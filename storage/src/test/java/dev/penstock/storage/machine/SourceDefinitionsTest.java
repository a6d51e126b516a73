package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SourceDefinitionsTest {

    private static final Command UPGRADE = new Command.RaiseFeatureLevel(Feature.SOURCE_DEFINITIONS.level());
    private static final SourceDefinition HASH =
            SourceDefinition.ofExcluded(List.of(new ExcludedColumn(new TableName("public", "users"), "hash")));

    private final MachineFixture f = new MachineFixture();

    private static Command intent(String source) {
        return new Command.SourceIntent(source, "shop", source, "penstock");
    }

    private SourceDefinition of(String source) {
        try (MachineView view = f.machine.openView()) {
            return view.definition(source);
        }
    }

    @Test
    void shouldLetOnlyASourceFromBeforeTheUpgradeStoreUnnamedTables() {
        f.apply(intent("old"));
        f.apply(UPGRADE);
        f.apply(intent("new"));

        f.apply(new Command.ChangeDefinition("old", SourceDefinition.EMPTY, HASH));

        assertThat(of("old")).isEqualTo(SourceDefinition.OF_OLD_SOURCE.plus(HASH));
        assertThat(of("new")).isEqualTo(SourceDefinition.EMPTY);
    }

    @Test
    void shouldKeepADefinitionThatIsOlderThanItsSource() {
        f.apply(UPGRADE);
        f.apply(new Command.ChangeDefinition("new", SourceDefinition.EMPTY, HASH));

        f.apply(intent("new"));

        assertThat(of("new")).isEqualTo(HASH);
    }

    @Test
    void shouldRefuseMoreEntriesThanTheLimit() {
        f.apply(UPGRADE);
        List<String> tables = IntStream.range(0, SourceDefinition.MAX_ENTRIES)
                .mapToObj(i -> "public.t" + i)
                .toList();
        f.apply(new Command.ChangeDefinition("new", SourceDefinition.EMPTY, SourceDefinition.ofTables(tables)));

        Reply reply = f.apply(new Command.ChangeDefinition("new", SourceDefinition.EMPTY, HASH));

        assertThat(reply).isInstanceOf(Reply.Rejected.class);
        assertThat(of("new")).isEqualTo(SourceDefinition.ofTables(tables));
    }

    @Test
    void shouldWriteAndReadDefinitionsByteForByte() {
        List<Command> commands = Stream.concat(
                        Stream.of(intent("main"), UPGRADE, intent("crm")), GoldenCommands.ofDefinitions().stream())
                .toList();
        GoldenRun run = new GoldenRun(
                "source-definitions-v1.txt", new KeyRange(new byte[] {0x39}, new byte[] {0x3a}), commands);

        run.checkWriting();

        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW 39"))
                .hasSize(2);
    }
}
