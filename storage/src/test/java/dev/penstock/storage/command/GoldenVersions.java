package dev.penstock.storage.command;

import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import java.util.List;

/** Values of the golden file of table versions. */
public final class GoldenVersions {

    private GoldenVersions() {}

    /** Commands of feature level 6 for the versions of tables. */
    public static List<Command> commands() {
        return List.of(
                new VersionCommand.AppendVersions(
                        1, SourcePosition.ORIGIN, List.of(version(1), version(2)), new byte[0]),
                new VersionCommand.AppendVersions(
                        -1, new SourcePosition(1, new Lsn(9), 3, 2), List.of(), new byte[] {1}),
                new VersionCommand.TrimVersions(1, 1, List.of(1, 2, -1)));
    }

    /** Returns a version in which every part has a value. */
    public static TableVersion version(int number) {
        ColumnType moods = new ColumnType(
                -5, 7, "ä.moods", "ä.mood[]", "mood", -1, true, ColumnType.Kind.ENUM, List.of("日本", "b"));
        TableColumn.OldRows value = new TableColumn.OldRows(TableColumn.OldRows.Kind.VALUE, "{b}");
        return new TableVersion(
                number,
                1,
                TableVersion.State.LIVE,
                new TableName("public", "orders"),
                List.of(new TableVersion.Ancestor(-2, new TableName("ä", "all"))),
                List.of(
                        new TableColumn(1, "id", ColumnType.TEXT),
                        new TableColumn(8_193, "m", moods, true, List.of(2L, 3L), value)),
                List.of("id"),
                TableVersion.ReplicaIdentity.FULL,
                List.of("id", "m"),
                4,
                List.of(300),
                new TableOrigin(
                        new Lsn(90),
                        1_795_255_200_123_456L,
                        -3,
                        77,
                        16_400,
                        List.of(List.of(1), List.of(2, 3)),
                        2,
                        true,
                        6,
                        12,
                        -13,
                        new TableOrigin.Partitions(List.of(16_401, -4), 1, 2),
                        TableOrigin.Terms.UNKNOWN));
    }
}
