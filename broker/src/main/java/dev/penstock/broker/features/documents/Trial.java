package dev.penstock.broker.features.documents;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.documents.DocumentFinding.Check;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.EpochMicros;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.DocumentPages;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.setup.RelatedTables;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.Timer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a source's database makes of a tree at one moment. The methods that create one wait for Postgres, and throw {@link Refused}.
 *
 * @param document empty if the root has no rows, or if a finding says why
 * @param pending what a timer has in place of a document
 */
public record Trial(
        DocumentTree tree,
        List<TableChoice> tables,
        List<DocumentFinding> findings,
        Optional<JsonSlice> document,
        Optional<DocumentPages.Pending> pending) {
    /** Stands for the name of a definition that has none yet. */
    static final String UNNAMED = "NAME";

    /** The console asks for a document after each click. */
    private static final int MAX_SHOWN_BYTES = 1 << 20;

    private static final int NEXT_ROWS = 10;

    static Trial of(SourceConfig source, String name, DocumentRequest request, List<String> key) {
        return of(
                        source,
                        catalog -> new DocumentDefinition(name, TreeResolver.resolve(request, catalog::find), 0, ""),
                        key,
                        Optional.empty())
                .withWarningsOf(request);
    }

    static Trial of(SourceConfig source, DocumentDefinition stored, List<String> key, Optional<Instant> horizon) {
        return of(source, catalog -> stored, key, horizon).withWarningsOf(DocumentRequest.of(stored));
    }

    private static Trial of(
            SourceConfig source,
            Function<RelatedTables, DocumentDefinition> resolve,
            List<String> key,
            Optional<Instant> horizon) {
        try (RelatedTables catalog = new RelatedTables(source)) {
            DocumentDefinition definition = resolve.apply(catalog);
            DocumentTree tree = definition.root();
            Trial checked = new Trial(
                    tree,
                    TableChoice.of(tree, catalog::find),
                    TreeChecks.of(tree, catalog::find, catalog.publication(), source),
                    Optional.empty(),
                    Optional.empty());
            if (catalog.find(definition.table()).isPresent()) {
                return checked.with(DocumentFinding.failure(
                        Check.TABLE,
                        "the database has a table " + definition.table().text() + ", whose readers would get the "
                                + tree.noun() + " too, so these need another name"));
            }
            return checked.fails()
                    ? checked
                    : checked.withLocalTimes(catalog).withRows(source, definition, catalog, key, horizon);
        } catch (NotAccepted | SourceFault unreachable) {
            throw new Refused(ErrorCode.SOURCE_UNAVAILABLE, unreachable.failure());
        }
    }

    private Trial withLocalTimes(RelatedTables catalog) {
        return ZoneCheck.ofConditions(tree, catalog::find, catalog::timeZone)
                .map(this::with)
                .orElse(this);
    }

    /** The builder's own query finds what the catalog does not tell, such as two columns that cannot be compared. */
    private Trial withRows(
            SourceConfig source,
            DocumentDefinition definition,
            RelatedTables catalog,
            List<String> key,
            Optional<Instant> horizon)
            throws SourceFault {
        try (DocumentPages pages = DocumentPages.open(source, definition)) {
            return definition.isTimer()
                    ? withPending(pages.pending(horizon, NEXT_ROWS), catalog)
                    : withDocument(pages, key);
        } catch (BackfillRefused refused) {
            return with(DocumentFinding.failure(Check.QUERY, String.valueOf(refused.getMessage())));
        }
    }

    private Trial withPending(DocumentPages.Pending rows, RelatedTables catalog) {
        Trial read = new Trial(tree, tables, findings, document, Optional.of(rows));
        // A stored timer has had this advice, and its zone may be right.
        if (rows.overdue().isPresent() && !rows.timeType().equals("timestamptz")) {
            read = ZoneCheck.of(tree.timer().orElseThrow().settings(), rows.timeType(), catalog.timeZone(), rows.now())
                    .map(read::with)
                    .orElse(read);
        }
        return rows.hasIndex()
                ? read
                : read.with(
                        TreeChecks.missingDueIndex(catalog.find(tree.table()).orElseThrow(), tree));
    }

    private Trial withDocument(DocumentPages pages, List<String> key) throws SourceFault, BackfillRefused {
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
                : new Trial(tree, tables, findings, json.map(JsonSlice::of), pending);
    }

    private Trial withWarningsOf(DocumentRequest request) {
        Trial warned = this;
        for (String warning : request.warningsOfConditions()) {
            warned = warned.withWarning(warning);
        }
        return warned;
    }

    private Trial withWarning(String text) {
        return with(new DocumentFinding(Check.QUERY, DocumentFinding.Status.WARN, text, List.of()));
    }

    private Trial with(DocumentFinding first) {
        return new Trial(
                tree, tables, Stream.concat(Stream.of(first), findings.stream()).toList(), document, pending);
    }

    /** Returns the tree to store. A timer keeps its start as long as it selects the same rows by the same column. */
    DocumentTree treeAfter(Optional<DocumentTree> before) {
        return tree.timer()
                .map(timer -> tree.timed(
                        tree.where(),
                        timer.withSince(continued(before)
                                .map(Timer::sinceMicros)
                                .orElse(EpochMicros.of(pending.orElseThrow().now())))))
                .orElse(tree);
    }

    /** Returns the number of due rows. They are all overdue only if the timer is new. */
    public Optional<Long> due() {
        return pending.flatMap(DocumentPages.Pending::overdue);
    }

    /** Returns what a new timer does with the rows that are due, if there are any. */
    Optional<String> fateOfOverdueRows() {
        return due().filter(rows -> rows > 0)
                .map(rows -> Words.count(rows, "overdue row"))
                .map(rows -> tree.timer().orElseThrow().settings().firesOverdue()
                        ? "it fires " + rows + " at once"
                        : "it leaves out " + rows + ", because fire_overdue is not set");
    }

    /** Returns the findings, and what the change of a timer does with the rows that it makes due. */
    List<String> sentencesAfter(Optional<DocumentTree> before) {
        Optional<String> ofChange = tree.timer()
                .filter(timer -> before.isPresent() && due().orElse(0L) > 0)
                .flatMap(timer -> {
                    Optional<Timer> was = continued(before);
                    if (timer.settings().firesOverdue()) {
                        return Optional.of("all due rows that have not fired yet fire at once, which are at most "
                                + due().orElseThrow());
                    }
                    return was.isEmpty()
                            ? Optional.of("the rows that this change makes due are overdue, and do not fire")
                            : was.filter(old -> timer.settings().offsetMillis()
                                            < old.settings().offsetMillis())
                                    .map(old -> "the rows that the smaller offset makes due fire at once"
                                            + (hasLimit() ? ", unless they are more overdue than max_overdue" : ""));
                });
        return Stream.concat(findings.stream().map(DocumentFinding::sentence), ofChange.stream())
                .toList();
    }

    private boolean hasLimit() {
        return tree.control().maxOverdueMillis() > 0;
    }

    private Optional<Timer> continued(Optional<DocumentTree> before) {
        return before.filter(
                        was -> was.table().equals(tree.table()) && was.where().equals(tree.where()))
                .flatMap(DocumentTree::timer)
                .filter(was -> was.column().equals(tree.timer().orElseThrow().column()));
    }

    boolean fails() {
        return findings.stream().anyMatch(DocumentFinding::fails);
    }
}
