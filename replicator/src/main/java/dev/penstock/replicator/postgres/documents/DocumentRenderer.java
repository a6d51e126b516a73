package dev.penstock.replicator.postgres.documents;

import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.render.TypeRenderers;
import dev.penstock.replicator.render.ValueRenderer;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableColumn;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Renders documents, with each value as the events of its own table have it. One thread.
 *
 * <p>Postgres sends a row as the text of a record, followed for each joined table by its rows and a semicolon. An order with a customer
 * and two items is {@code (1,7)(7,Ada);(1,pen)(2,ink);}. The records are not nested, because each level would double the quotes.
 */
final class DocumentRenderer {

    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    /** A buffer that one document has made larger than this is given up. */
    private static final int KEPT_BYTES = 1 << 20;

    /** @param name as JSON, with its colon */
    private record Field(byte[] name, ValueRenderer value) {}

    private record Node(byte[] name, boolean many, List<Field> fields, List<Node> joined) {}

    private final DocumentPlan plan;
    private final NumberForms forms;
    private final Node root;
    private final TableRenderer keys;

    /** For each shown column of the root its index among the key's columns in the table's order, or -1. */
    private final int[] keyPlaces;

    private final int[] keyRanges;
    private final Set<String> unparsed = new LinkedHashSet<>();
    private JsonBytes out;
    private byte[] text = ChangeEvent.ABSENT;
    private int at;

    /** The value of the field that was read last. Its length is -1 for null. */
    private int fieldStart;

    private int fieldLength;

    DocumentRenderer(DocumentPlan plan, NumberForms forms, int maxEventBytes) throws EventTooLargeException {
        this.plan = plan;
        this.forms = forms;
        this.out = new JsonBytes(maxEventBytes);
        this.root = node(plan.root());

        List<TableColumn> key = keyColumns(plan);
        Relation ofKey = new Relation(
                0,
                plan.name().schema(),
                plan.name().table(),
                Relation.Identity.DEFAULT,
                key.stream()
                        .map(column -> new Relation.Column(
                                column.name(), true, column.type().oid()))
                        .toList());
        this.keys = new TableRenderer(
                ofKey, plan.root().key(), false, plan.types(), forms, new JsonBytes(Integer.MAX_VALUE));
        this.keyPlaces = plan.root().shown().stream().mapToInt(key::indexOf).toArray();
        this.keyRanges = new int[2 * key.size()];
    }

    /** Returns the columns of the root's key in the table's order. */
    static List<TableColumn> keyColumns(DocumentPlan plan) {
        return plan.root().shown().stream()
                .filter(column -> plan.root().key().contains(column.name()))
                .toList();
    }

    private Node node(JoinedTable table) {
        return new Node(
                name(table.tree().name()),
                table.tree().many(),
                table.shown().stream()
                        .map(column -> new Field(name(column.name()), rendererOf(column)))
                        .toList(),
                plan.joinedTo(table).stream().map(this::node).toList());
    }

    private ValueRenderer rendererOf(TableColumn column) {
        return TypeRenderers.ofPresent(column.type().oid(), plan.types(), forms);
    }

    private static byte[] name(String name) {
        return (JsonOutput.quoted(name).written() + ":").getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the values of a row without nulls as events have them, or nothing if they are not valid text. */
    Optional<List<String>> texts(List<TableColumn> columns, Tuple row) throws EventTooLargeException {
        String[] texts = new String[row.size()];
        long invalid = out.valuesAsText();
        for (int i = 0; i < texts.length; i++) {
            out.clear();
            rendererOf(columns.get(i)).render(row.bytes(), row.start(i), row.end(i), out);
            texts[i] = new JsonSlice(out.bytes(), 0, out.length()).text();
        }
        return out.valuesAsText() == invalid ? Optional.of(List.of(texts)) : Optional.empty();
    }

    /**
     * @param row is overwritten. It has the record of the {@linkplain #keyColumns key} that was asked for, and the document's text. That is
     *     null if there is no such document, and empty if it is too large.
     */
    DocumentSource.Document render(Tuple row) {
        text = row.bytes();
        at = row.start(0);
        for (int i = 0; i < keyRanges.length / 2; i++) {
            readField();
            keepAsKey(i);
        }
        ChangeEvent key = key();
        ChangeEvent absence = event(Action.DELETE, key).record(key.record()).build();
        try {
            at = row.start(1);
            return row.end(1) == at
                    ? new DocumentSource.Document(absence, Optional.empty(), !row.isNull(1))
                    : new DocumentSource.Document(absence, Optional.of(document()), false);
        } catch (EventTooLargeException e) {
            return new DocumentSource.Document(absence, Optional.empty(), true);
        } finally {
            text = ChangeEvent.ABSENT;
            if (out.bytes().length > KEPT_BYTES) {
                out = new JsonBytes(out.limitBytes());
            }
        }
    }

    private ChangeEvent document() throws EventTooLargeException {
        out.clear();
        unparsed.clear();
        object(root, true);
        ChangeEvent key = key();
        byte[] names = unparsed.isEmpty()
                ? ChangeEvent.ABSENT
                : JsonOutput.array(unparsed.stream().map(JsonOutput::quoted).toList())
                        .copy();
        out.require((long) key.key().length + names.length);
        return event(Action.READ, key)
                .record(out.copy(0, out.length()))
                .unparsed(names)
                .build();
    }

    private ChangeEvent key() {
        try {
            return keys.read(Tuple.of(text, keyRanges));
        } catch (EventTooLargeException | MalformedMessageException e) {
            throw new IllegalStateException("expected a key of " + plan.name().text(), e);
        }
    }

    private static ChangeEvent.Builder event(Action action, ChangeEvent key) {
        return new ChangeEvent.Builder(SourcePosition.ORIGIN, action, key.subject())
                .key(key.key())
                .keyHash(key.keyHash());
    }

    private void object(Node node, boolean isRoot) throws EventTooLargeException {
        for (int i = 0; i < node.fields.size(); i++) {
            Field field = node.fields.get(i);
            long invalid = out.valuesAsText();
            out.write(i == 0 ? '{' : ',');
            out.raw(field.name);
            readField();
            if (fieldLength < 0) {
                out.raw(NULL);
            } else {
                field.value.render(text, fieldStart, fieldStart + fieldLength, out);
            }
            if (isRoot && keyPlaces[i] >= 0) {
                keepAsKey(keyPlaces[i]);
            }
            if (isRoot && out.valuesAsText() > invalid) {
                unparsed.add(plan.root().shown().get(i).name());
            }
        }
        at++;
        for (Node joined : node.joined) {
            out.write(',');
            out.raw(joined.name);
            rows(joined);
        }
        out.write('}');
    }

    private void rows(Node node) throws EventTooLargeException {
        if (node.many) {
            out.write('[');
            for (int count = 0; text[at] != ';'; count++) {
                if (count > 0) {
                    out.write(',');
                }
                object(node, false);
            }
            out.write(']');
        } else if (text[at] == ';') {
            out.raw(NULL);
        } else {
            object(node, false);
        }
        at++;
    }

    private void keepAsKey(int place) {
        keyRanges[2 * place] = fieldStart;
        keyRanges[2 * place + 1] = fieldLength;
    }

    /** Moves from the bracket or comma before a field to the one after it, and takes the field's quotes away in place. */
    private void readField() {
        byte[] bytes = text;
        int next = at + 1;
        fieldStart = next;
        if (bytes[next] != '"') {
            while (bytes[next] != ',' && bytes[next] != ')') {
                next++;
            }
            fieldLength = next == fieldStart ? -1 : next - fieldStart;
            at = next;
            return;
        }
        int end = next++;
        while (bytes[next] != '"' || bytes[next + 1] == '"') {
            // Postgres writes a quote and a backslash twice.
            next += bytes[next] == '"' || bytes[next] == '\\' ? 2 : 1;
            bytes[end++] = bytes[next - 1];
        }
        fieldLength = end - fieldStart;
        at = next + 1;
    }
}
