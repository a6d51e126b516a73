package dev.penstock.broker.features.history;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.text.DidYouMean;
import dev.penstock.base.text.Pasted;
import dev.penstock.base.text.TypedTable;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds a table by the name that a person types, among those that a source publishes or has published. Immutable. */
public final class TableLookup {

    private final List<TableName> published;

    /** A derived table that has the name of a published one needs its schema, so that a new definition changes no other lookup. */
    private TableLookup(List<String> published, List<DocumentState> documents) {
        List<TableName> tables =
                published.stream().map(TableName::parseOrPublic).toList();
        Stream<TableName> derived = documents.stream()
                .map(one -> one.definition().table())
                .filter(name -> tables.stream().noneMatch(table -> table.table().equals(name.table())));
        this.published = Stream.concat(tables.stream(), derived).toList();
    }

    public static TableLookup of(StreamScan scan) {
        int stream = scan.stream().id();
        return new TableLookup(scan.view().publishedTables(stream), scan.view().documents(stream));
    }

    /** A name without a schema means the table in public, else the only one with that name. The result may be unpublished. */
    TableName find(String text) {
        TypedTable typed = new TypedTable(text);
        List<TableName> named = typed.among(published);
        if (named.size() > 1) {
            throw HttpFailure.invalid(
                    named.size() + " schemas have a table '" + named.get(0).table() + "'; name one, such as "
                            + named.get(0).text() + " or " + named.get(1).text());
        }
        return named.stream().findFirst().or(typed::literal).orElseThrow(() -> unreadable(text));
    }

    /** Returns the names and patterns of a list with commas, as the entries of a filter. */
    public List<String> entries(String text) {
        List<String> parts = new TypedTable(text).among(published).isEmpty() ? TypedTable.parted(text) : List.of(text);
        return parts.stream()
                .filter(part -> !Pasted.stripped(part).isEmpty())
                .map(this::entry)
                .distinct()
                .toList();
    }

    private String entry(String text) {
        if (text.contains("*") && new TypedTable(text).among(published).isEmpty()) {
            try {
                return TablePattern.normalized(Pasted.stripped(text));
            } catch (IllegalArgumentException e) {
                throw unreadable(text);
            }
        }
        TableName name = find(text);
        // The entries of a query are separated by the commas outside of double quotes.
        return name.text().contains(",") || name.text().contains("\"") ? name.sql() : name.exactText();
    }

    private static HttpFailure unreadable(String text) {
        return HttpFailure.invalid(
                "expected a table such as orders or public.orders, but got '" + HttpFailure.shown(text) + "'");
    }

    /** Accepts every table while the list is empty, because a source records it only after it has connected. */
    void requirePublished(TableName name) {
        if (published.isEmpty() || published.contains(name)) {
            return;
        }
        List<TableName> sameSchemaFirst = published.stream()
                .sorted(Comparator.comparing(one -> !one.schema().equals(name.schema())))
                .toList();
        String hint = DidYouMean.nearest(lower(name), sameSchemaFirst, TableLookup::lower)
                .map(nearest -> "; did you mean " + nearest.text() + "?")
                .orElse("");
        throw new HttpFailure(
                ErrorCode.NOT_FOUND, "the source does not publish a table " + HttpFailure.shown(name.text()) + hint);
    }

    private static String lower(TableName name) {
        return name.table().toLowerCase(Locale.ROOT);
    }
}
