package dev.penstock.storage.command;

import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.DocumentScan;
import dev.penstock.storage.model.DocumentShape;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.LinkPage;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;

/** The commands for documents whose bytes are frozen. */
public final class GoldenDocuments {

    public static final DocumentDefinition ORDERS = new DocumentDefinition(
            "order_docs",
            DocumentTree.root(
                    new TableName("public", "orders"),
                    List.of(),
                    List.of(new DocumentTree(
                            "lines",
                            new TableName("public", "items"),
                            List.of("sku"),
                            true,
                            List.of(new DocumentTree.Join("order_id", "id")),
                            List.of()))),
            500,
            "{}");

    private GoldenDocuments() {}

    public static DocumentProgress progress(long token, long position, long linkSet) {
        return new DocumentProgress(
                token,
                1,
                position,
                linkSet,
                new DocumentShape(-1, 2, 16_400, List.of(3L)),
                true,
                List.of(new DocumentScan(
                        DocumentScan.Kind.CHANGE, 1, List.of(List.of("a", "b")), 0, 9, List.of("7"), 3)),
                new DocumentProgress.Oversized(List.of("{\"id\":7}"), true),
                Optional.of(new DocumentProgress.Problem(false, "locked", 1_000)),
                DocumentProgress.Sent.NONE,
                Optional.empty());
    }

    /** They follow two entries that open a source. */
    public static List<Command> commands() {
        return List.of(
                new DocumentCommand.PutDocuments(1, ORDERS, true),
                new DocumentCommand.AppendDocuments(
                        1,
                        ORDERS.name(),
                        3,
                        3,
                        progress(-5, 0, 77),
                        List.of(new LinkPage(4, new byte[] {9})),
                        new byte[0]),
                new DocumentCommand.RemoveDocuments(1, "other"));
    }
}
