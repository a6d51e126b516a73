package dev.penstock.replicator.render;

import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Renders a composite value, {@code (1,"q,""w",)}, as an object by attribute name. The catalog shows the type as it is
 * now, perhaps altered after the value's transaction. Text whose attributes are not certain stays text, and is counted.
 */
final class CompositeRenderer implements ValueRenderer {

    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    /**
     * @param name empty for a dropped attribute: its name is lost
     * @param alteredBy transaction that last altered it
     */
    record Attribute(byte[] name, ValueRenderer value, int alteredBy) {
        boolean dropped() {
            return name.length == 0;
        }
    }

    private final List<Attribute> all;
    private final List<Attribute> current;
    private final IntPredicate later;

    /** @param later true for a transaction that may have altered the type after the current value was written */
    CompositeRenderer(List<Attribute> all, IntPredicate later) {
        this.all = List.copyOf(all);
        this.current = all.stream().filter(attribute -> !attribute.dropped()).toList();
        this.later = later;
    }

    @Override
    public void render(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        List<Attribute> attributes = attributes(fields(text, from, to));
        if (attributes.isEmpty()) {
            ValueRenderer.asText(text, from, to, out);
            return;
        }
        int at = from + 1;
        char before = '{';
        for (Attribute attribute : attributes) {
            out.write(before);
            out.string(attribute.name(), 0, attribute.name().length);
            out.write(':');
            int end = Quoted.fieldEnd(text, at, to - 1);
            value(text, at, end, attribute.value(), out);
            at = end + 1;
            before = ',';
        }
        out.write('}');
    }

    /** Number of fields; 0 if the text is no composite value. */
    private static int fields(byte[] text, int from, int to) {
        if (to - from < 2 || text[from] != '(' || text[to - 1] != ')') {
            return 0;
        }
        int count = 1;
        int end = Quoted.fieldEnd(text, from + 1, to - 1);
        while (end >= 0 && end < to - 1) {
            end = Quoted.fieldEnd(text, end + 1, to - 1);
            count++;
        }
        return end < 0 ? 0 : count;
    }

    /**
     * Attributes of a value with this many fields; empty if they are not certain. An attribute altered later may have
     * been added then, behind all others, or only renamed: then it is the same one under its new name.
     */
    private List<Attribute> attributes(int fields) {
        if (fields == current.size() && !isAnyLater(current)) {
            return current;
        }
        List<Attribute> possible = all.stream()
                .filter(attribute -> !attribute.dropped() || later.test(attribute.alteredBy()))
                .toList();
        boolean certain = fields <= possible.size()
                && possible.subList(0, fields).stream().noneMatch(Attribute::dropped)
                && possible.subList(fields, possible.size()).stream()
                        .allMatch(attribute -> later.test(attribute.alteredBy()));
        return certain ? possible.subList(0, fields) : List.of();
    }

    private boolean isAnyLater(List<Attribute> attributes) {
        for (Attribute attribute : attributes) {
            if (later.test(attribute.alteredBy())) {
                return true;
            }
        }
        return false;
    }

    /** An empty field is null; an empty text is quoted. */
    private static void value(byte[] text, int from, int to, ValueRenderer as, JsonBytes out)
            throws EventTooLargeException {
        if (from == to) {
            out.raw(NULL);
            return;
        }
        byte[] plain = Quoted.plain(text, from, to);
        as.render(plain, 0, plain.length, out);
    }
}
