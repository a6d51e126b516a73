package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.LastEvent;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TrimmedTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The judge is the list of all events that the stream has ever had. */
class TrimmedTablesTest {

    private static final int TABLES = 4;

    @Test
    void shouldKnowExactlyWhichTablesHaveDeletedEventsAfterAnOffset() {
        for (int seed = 0; seed < 20; seed++) {
            live(new Random(seed));
        }
    }

    private static void live(Random random) {
        MachineFixture f = new MachineFixture();
        List<TableVersion> versions = IntStream.rangeClosed(1, 2 * TABLES)
                .mapToObj(n -> new TableVersion(
                        n, 1 + (n - 1) % TABLES, new TableName("public", "t" + n), List.of(), List.of()))
                .toList();
        f.apply(new VersionCommand.AppendVersions(1, SourcePosition.ORIGIN, versions, new byte[0]));
        f.apply(new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)));
        List<Integer> tables = new ArrayList<>();
        int upgrade = random.nextInt(4);
        for (int step = 0; step < 30; step++) {
            if (step == upgrade) {
                f.apply(new Command.RaiseFeatureLevel(Feature.TRIMMED_TABLES.level()));
            }
            EventBatch.Builder batch =
                    new EventBatch.Builder("main", "shop", f.source().last());
            for (int i = 0, events = 1 + random.nextInt(4); i < events; i++) {
                TableVersion version = versions.get(random.nextInt(versions.size()));
                int table = switch (random.nextInt(40)) {
                    case 0 -> LastEvent.ANY;
                    case 1, 2, 3 -> LastEvent.MESSAGES;
                    default -> version.tableId();
                };
                SourcePosition at = new SourcePosition(1, new Lsn(100 + step), i);
                batch.add((switch (table) {
                            case LastEvent.ANY -> new ChangeEvent.Builder(at, Action.GAP, EventSubject.SOURCE);
                            case LastEvent.MESSAGES ->
                                new ChangeEvent.Builder(at, Action.MESSAGE, EventSubject.message("m" + i));
                            default -> new ChangeEvent.Builder(at, Action.INSERT, EventSubject.of(version));
                        })
                        .build());
                tables.add(step < upgrade ? LastEvent.ANY : table);
            }
            assertThat(f.apply(new Command.Append(1, BatchCodec.encode(batch.build()))))
                    .isInstanceOf(Reply.Appended.class);
            f.apply(new RetentionCommand.Trim(1, random.nextInt(3)));
            judge(f, tables);
        }
    }

    private static void judge(MachineFixture f, List<Integer> tables) {
        try (MachineView view = f.machine.openView()) {
            int earliest = Math.toIntExact(view.stream(1).orElseThrow().earliest());
            TrimmedTables trimmed = view.trims().trimmedTables(1).orElse(TrimmedTables.emptyAt(0));
            for (int offset = 0; offset < earliest; offset++) {
                List<Integer> deleted = tables.subList(offset, earliest);
                for (int wanted : List.of(1, TABLES, LastEvent.MESSAGES)) {
                    assertThat(trimmed.hasNone(offset, earliest, table -> table == wanted))
                            .isEqualTo(!deleted.contains(wanted) && !deleted.contains(LastEvent.ANY));
                }
            }
        }
    }

    @Test
    void shouldKnowNothingUpToTheTablesThatDoNotFit() {
        int tables = TrimmedTables.MAX_TABLES + 2;
        Map<Integer, Long> ends =
                IntStream.rangeClosed(1, tables).boxed().collect(Collectors.toMap(table -> table, Integer::longValue));

        TrimmedTables trimmed = TrimmedTables.emptyAt(0).extended(tables, ends);

        assertThat(trimmed.ends()).hasSize(TrimmedTables.MAX_TABLES);
        assertThat(trimmed.hasNone(1, tables, table -> table == 2)).isFalse();
        assertThat(trimmed.hasNone(2, tables, table -> table == 2)).isTrue();
        assertThat(trimmed.hasNone(2, tables + 1, table -> table == 2)).isFalse();
    }
}
