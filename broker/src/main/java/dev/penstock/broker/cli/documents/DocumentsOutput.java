package dev.penstock.broker.cli.documents;

import dev.penstock.broker.cli.common.Lines;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.Documents;
import dev.penstock.client.Documents.Definition;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Prints definitions of documents and their previews. Stateless. */
final class DocumentsOutput {
    private DocumentsOutput() {}

    static void list(Session session, List<Definition> all) {
        if (session.isJson()) {
            session.printPage("documents", all, null);
            return;
        }
        TextTable table = new TextTable("name", "stream", "root", "state", "lag")
                .below("progress", "with", "problem", "too large");
        all.forEach(one -> table.row(
                one.name(),
                one.stream(),
                one.root(),
                one.state(),
                Quantities.age(one.lagSeconds()),
                progress(one),
                String.join("; ", one.with()),
                Objects.requireNonNullElse(one.problem(), ""),
                one.oversized().isEmpty()
                        ? ""
                        : Quantities.count(one.oversized().size(), "document")));
        table.print(session.out());
    }

    static void describe(Session session, Definition definition) {
        PrintWriter out = session.out();
        if (session.isJson()) {
            out.println(definition);
            return;
        }
        out.println(headline(definition));
        line(out, "stream", definition.stream());
        line(
                out,
                "root",
                definition.root()
                        + (definition.columns().isEmpty() ? "" : " (" + String.join(", ", definition.columns()) + ")"));
        definition.with().forEach(entry -> line(out, "with", entry));
        if (definition.rate() > 0) {
            line(out, "rate", definition.rate() + " documents a second");
        }
        definition.oversized().forEach(key -> line(out, "too large", key));
        if (!definition.joins().isEmpty()) {
            TextTable joins = new TextTable("member", "table", "form").below("on");
            definition
                    .joins()
                    .forEach(join ->
                            joins.row(join.member(), join.table(), join.many() ? "array" : "object", join.on()));
            out.println();
            joins.print(out);
        }
    }

    static String headline(Definition definition) {
        return shown(definition.table() + " is " + definition.state()
                + (definition.estimated() == 0 ? "" : ", " + progress(definition))
                + (definition.problem() == null ? "" : ": " + definition.problem()));
    }

    private static String progress(Definition definition) {
        return definition.estimated() == 0
                ? ""
                : definition.done() + " of about " + Quantities.count(definition.estimated(), "document");
    }

    /** Only the document goes to the standard output, so that it can be piped. */
    static void preview(Session session, Documents.Preview preview) {
        if (session.isJson()) {
            session.out().println(preview);
            return;
        }
        PrintWriter err = session.err();
        if (preview.document() != null) {
            session.out().println(preview.document().toPrettyString());
        } else if (!hasFailed(preview.findings())) {
            err.println("The checks have passed, but there is no document to show.");
        }
        print(err, preview.findings());
        preview.tables().stream()
                .filter(table -> !table.joined())
                .forEach(table -> line(err, "related", table.entry()));
    }

    static void print(PrintWriter err, List<Documents.Finding> findings) {
        for (Documents.Finding finding : findings) {
            Lines.wrapped(finding.status().toUpperCase(Locale.ROOT) + "  ", shown(finding.text()), 6)
                    .forEach(err::println);
            finding.sql().forEach(sql -> err.println("      " + shown(sql) + ";"));
        }
    }

    static boolean hasFailed(List<Documents.Finding> findings) {
        return findings.stream().anyMatch(finding -> finding.status().equals("fail"));
    }

    static void line(PrintWriter out, String label, String value) {
        out.println(label + ": " + shown(value));
    }

    /** Anybody may have created the names. */
    static String shown(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
