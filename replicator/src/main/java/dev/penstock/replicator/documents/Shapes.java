package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.storage.model.DocumentShape;
import dev.penstock.storage.model.KeyHash;
import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerProgress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Makes the digests of a plan. They are stored, so a change of their input builds all documents again. Pure. */
final class Shapes {

    private Shapes() {}

    static DocumentShape of(DocumentPlan plan) {
        return upTo(
                plan,
                partitions(plan).mapToLong(JoinedTable.Partition::oid).max().orElse(0));
    }

    /** Leaves out the later partitions, because a new and empty one changes no document. */
    static DocumentShape upTo(DocumentPlan plan, long lastPartition) {
        JoinedTable root = plan.root();
        List<Object> content = new ArrayList<>();
        for (JoinedTable table : plan.tables()) {
            content.add(List.of(rows(table, lastPartition), table.membership(), table.key()));
            table.columns()
                    .forEach(column -> content.add(
                            List.of(column.id(), column.name(), column.type().sql())));
            // Events do not tell the replica identity that a partition had.
            content.add(table.partitioned() ? table.oldRows().name() : "");
        }
        plan.types().values().stream()
                .flatMap(type -> type.attributes().stream())
                .map(attribute -> attribute.name() + " " + attribute.type())
                .sorted()
                .forEach(content::add);

        return new DocumentShape(
                digest(List.of(rows(root, lastPartition), root.key(), keyTypes(root))),
                digest(content),
                lastPartition,
                plan.linked().stream()
                        .map(table -> digest(List.of(table.index(), table.key(), table.joinColumns())))
                        .toList());
    }

    static long key(DocumentPlan plan) {
        return digest(List.of(plan.root().key(), keyTypes(plan.root())));
    }

    static TimerProgress.Basis basis(DocumentPlan plan, Timer timer) {
        JoinedTable root = plan.root();
        return new TimerProgress.Basis(
                timer.sinceMicros(),
                key(plan),
                digest(List.of(
                        root.key().stream().map(name -> root.column(name).id()).toList(), keyTypes(root))),
                digest(List.of(
                        root.column(timer.column()).type().sql(),
                        timer.settings().timeZone())));
    }

    private static List<String> keyTypes(JoinedTable root) {
        return root.key().stream()
                .map(name -> JoinedTable.widestType(root.column(name).type()))
                .toList();
    }

    static boolean hasAttachedRows(DocumentPlan plan, long lastPartition) {
        return partitions(plan)
                .anyMatch(partition -> partition.oid() > lastPartition && partition.mayHaveBroughtRows());
    }

    private static Stream<JoinedTable.Partition> partitions(DocumentPlan plan) {
        return plan.tables().stream().flatMap(table -> table.partitions().stream());
    }

    private static List<Object> rows(JoinedTable table, long lastPartition) {
        return List.of(
                table.oid(),
                table.rowFilter(),
                table.partitions().stream()
                        .filter(partition -> partition.oid() <= lastPartition)
                        .map(partition -> partition.oid() + " " + partition.files())
                        .toList());
    }

    private static long digest(List<?> parts) {
        byte[] text = parts.toString().getBytes(StandardCharsets.UTF_8);
        return new KeyHash("", "").of(text, 0, text.length);
    }
}
