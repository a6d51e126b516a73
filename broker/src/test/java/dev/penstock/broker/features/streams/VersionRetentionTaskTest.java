package dev.penstock.broker.features.streams;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VersionRetentionTaskTest {

    private final List<StreamTables.Stored> stored = new ArrayList<>();

    @Test
    void shouldKeepTheVersionsOfStoredEventsAndTheFirstOneWithEachName() {
        Stream.of("pw", "pw", "secret", "secret", "secret").forEach(column -> add(1, column, TableVersion.State.LIVE));

        assertThat(unusedBelow(30))
                .as("the schema event at 30 is compared with version 2")
                .isEmpty();
        assertThat(unusedBelow(31)).containsExactly(2);
        assertThat(unusedBelow(99)).containsExactly(2, 4);
    }

    @Test
    void shouldForgetADroppedTableUnlessItHadOtherNames() {
        add(1, "pw", TableVersion.State.LIVE);
        add(1, "pw", TableVersion.State.DROPPED);
        add(3, "pw", TableVersion.State.LIVE);
        add(3, "secret", TableVersion.State.LIVE);
        add(3, "secret", TableVersion.State.DROPPED);
        add(6, "pw", TableVersion.State.LIVE);
        add(6, "pw", TableVersion.State.DROPPED);

        assertThat(unusedBelow(20)).isEmpty();
        assertThat(unusedBelow(99)).containsExactly(1, 2);
    }

    /** Each version begins at ten times its number. */
    private void add(int table, String column, TableVersion.State state) {
        int number = stored.size() + 1;
        TableVersion version = new TableVersion(
                number,
                table,
                state,
                new TableName("public", "t" + table),
                List.of(),
                List.of(new TableColumn(1, column, ColumnType.TEXT)),
                List.of(),
                TableVersion.ReplicaIdentity.NOTHING,
                List.of(),
                number,
                List.of(),
                TableOrigin.NONE);
        stored.add(new StreamTables.Stored(version, 10L * number, 0, 0));
    }

    private List<Integer> unusedBelow(long offset) {
        return VersionRetentionTask.unused(new StreamTables(1, stored), offset);
    }
}
