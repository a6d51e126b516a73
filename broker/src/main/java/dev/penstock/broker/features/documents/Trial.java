package dev.penstock.broker.features.documents;

import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.features.documents.DocumentFinding.Check;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.DocumentPages;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.setup.RelatedTables;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a source's database makes of a tree at one moment. The methods that create one wait for Postgres, and throw {@link Refused}.
 *
 * @param document empty if the root has no rows, or if a finding says why
 */
public record Trial(
        DocumentTree tree, List<TableChoice> tables, List<DocumentFinding> findings, Optional<JsonSlice> document) {
    /** Stands for the name of a definition that has none yet. */
    static final String UNNAMED = "NAME";

    /** The console asks for a document after each click. */
    private static final int MAX_SHOWN_BYTES = 1 << 20;

    static Trial of(SourceConfig source, String name, DocumentRequest request, List<String> key) {
        return of(
                source,
                catalog -> new DocumentDefinition(name, TreeResolver.resolve(request, catalog::find), 0, ""),
                key);
    }

    static Trial of(SourceConfig source, DocumentDefinition stored, List<String> key) {
        return of(source, catalog -> stored, key);
    }

    private static Trial of(
            SourceConfig source, Function<RelatedTables, DocumentDefinition> resolve, List<String> key) {
        try (RelatedTables catalog = new RelatedTables(source)) {
            DocumentDefinition definition = resolve.apply(catalog);
            DocumentTree tree = definition.root();
            Trial checked = new Trial(
                    tree,
                    TableChoice.of(tree, catalog::find),
                    TreeChecks.of(tree, catalog::find, catalog.publication(), source.user()),
                    Optional.empty());
            if (catalog.find(definition.table()).isPresent()) {
                return checked.with(DocumentFinding.failure(
                        Check.TABLE,
                        "the database has a table " + definition.table().text()
                                + ", whose readers would get the documents too, so these need another name"));
            }
            return checked.fails() ? checked : checked.withDocument(source, definition, key);
        } catch (NotAccepted | SourceFault unreachable) {
            throw new Refused(ErrorCode.SOURCE_UNAVAILABLE, String.valueOf(unreachable.getMessage()));
        }
    }

    /** The builder's own query finds what the catalog does not tell, such as two columns that cannot be compared. */
    private Trial withDocument(SourceConfig source, DocumentDefinition definition, List<String> key)
            throws SourceFault {
        try (DocumentPages pages = DocumentPages.open(source, definition)) {
            DocumentPages.Page page = key.isEmpty() ? pages.after(List.of(), 1) : pages.at(key);
            Optional<byte[]> json = page.documents().stream().findFirst().map(ChangeEvent::record);
            if (!page.oversized().isEmpty()) {
                return withWarning("this document is larger than the 16 MiB of an event, so no reader gets it");
            }
            if (json.isEmpty() && !key.isEmpty()) {
                throw new Refused(ErrorCode.NOT_FOUND, tree.table().text() + " has no row with this key");
            }
            return json.filter(bytes -> bytes.length > MAX_SHOWN_BYTES).isPresent()
                    ? withWarning("this document is larger than the 1 MiB that a preview shows")
                    : new Trial(tree, tables, findings, json.map(JsonSlice::of));
        } catch (BackfillRefused refused) {
            return with(DocumentFinding.failure(Check.QUERY, String.valueOf(refused.getMessage())));
        }
    }

    private Trial withWarning(String text) {
        return with(new DocumentFinding(Check.QUERY, DocumentFinding.Status.WARN, text, List.of()));
    }

    private Trial with(DocumentFinding first) {
        return new Trial(
                tree, tables, Stream.concat(Stream.of(first), findings.stream()).toList(), document);
    }

    boolean fails() {
        return findings.stream().anyMatch(DocumentFinding::fails);
    }

    List<String> sentences() {
        return findings.stream().map(DocumentFinding::sentence).toList();
    }
}
