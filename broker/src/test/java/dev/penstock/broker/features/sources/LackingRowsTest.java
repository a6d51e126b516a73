package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TableVersion.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LackingRowsTest {

    private final List<StreamTables.Stored> versions = new ArrayList<>();
    private final Map<String, BackfillState> newest = new HashMap<>();
    private long lastId;

    private void version(int tableId, State state, String name, String... ancestors) {
        TableVersion version = new TableVersion(
                versions.size() + 1,
                tableId,
                state,
                new TableName("public", name),
                Stream.of(ancestors)
                        .map(one -> new TableVersion.Ancestor(1, new TableName("public", one)))
                        .toList(),
                List.of(),
                List.of(),
                TableVersion.ReplicaIdentity.DEFAULT,
                List.of(),
                0,
                List.of(),
                TableOrigin.NONE);
        versions.add(new StreamTables.Stored(version, 0, 0, 0));
    }

    private BackfillState backfill(String table) {
        BackfillState begun = BackfillState.begun(1, ++lastId, "public", table, "", 0, 0);
        newest.put("public." + table, begun);
        return begun;
    }

    private boolean lacksRowsAfter(BackfillState failed) {
        return new LackingRows(new StreamTables(versions.size(), versions), Set.of(), newest).after(failed);
    }

    @Test
    void shouldLackRowsUntilEachPartitionHasALaterBackfill() {
        version(1, State.LIVE, "north", "sales");
        version(2, State.LIVE, "south", "sales");
        backfill("south");
        BackfillState failed = backfill("sales");

        backfill("north");
        assertThat(lacksRowsAfter(failed)).isTrue();

        backfill("south");
        assertThat(lacksRowsAfter(failed)).isFalse();
    }

    @Test
    void shouldFollowARenamedTableUntilItIsDropped() {
        version(1, State.LIVE, "orders");
        version(2, State.LIVE, "other");
        BackfillState failed = backfill("orders");

        version(1, State.LIVE, "purchases");
        assertThat(lacksRowsAfter(failed)).isTrue();

        version(1, State.DROPPED, "purchases");
        assertThat(lacksRowsAfter(failed)).isFalse();
    }

    @Test
    void shouldLackRowsOfAnUnknownNameUntilAResync() {
        version(1, State.LIVE, "orders");
        BackfillState failed = backfill("odrers");
        assertThat(lacksRowsAfter(failed)).isTrue();

        backfill("orders");

        assertThat(lacksRowsAfter(failed)).isFalse();
    }
}
