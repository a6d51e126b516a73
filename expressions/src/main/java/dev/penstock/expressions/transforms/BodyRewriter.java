package dev.penstock.expressions.transforms;

import dev.penstock.expressions.ExpressionFailed;
import dev.penstock.expressions.transforms.TableRules.Column;
import dev.penstock.expressions.transforms.TableRules.Value;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonScan;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.LaterChange;
import dev.penstock.storage.json.MalformedJsonException;
import dev.penstock.storage.json.OldRow;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.json.UnreadValues;
import dev.penstock.storage.json.WithheldChanges;
import dev.penstock.storage.model.EventBatch;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rules of a table to the body of a stored event, whose form {@link EventBatch} describes. The result has the
 * same form, so filters and further rules can read it. Values are copied byte for byte. One thread.
 */
final class BodyRewriter {

    private static final byte[] MASK = (":\"" + TableRules.MASK + "\"").getBytes(StandardCharsets.US_ASCII);

    /** May follow the names of the unparsed columns, in their fragment. */
    private static final byte[] OMITTED = ",\"changes_omitted\":".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] NO_NAMES = {};
    private static final byte[] EMPTY_ARRAY = {'[', ']'};
    private static final int EMPTY_BYTES = "{}".length();

    private final TableRules rules;
    private final ByteWriter out = new ByteWriter(1_024);
    private final ByteWriter names = new ByteWriter(64);

    /** The column of this event that has each new name. */
    private final @Nullable Column[] owners;

    private byte[] in = new byte[0];
    private int at;
    private int namedLeft;
    private boolean hidden;

    BodyRewriter(TableRules rules) {
        this.rules = rules;
        this.owners = new Column[rules.slots()];
    }

    /** Throws {@link TransformFailed} if two columns get the same name. */
    EventBody rewrite(EventBody body) {
        in = body.bytes();
        at = body.from();
        Arrays.fill(owners, null);
        out.ensure(body.to() - body.from());
        try {
            Omissions omitted = omissions(body);
            object(false, omitted.record().keySet());
            object(false, Set.of());
            byte[] unchanged = names(endOfFragment(), false);
            out.i32(unchanged.length).raw(unchanged);
            hidden = false;
            object(true, Set.of());
            boolean hidesKey = hidden || body.hidesKey();
            if (at < body.to()) {
                unparsed(omitted);
            }
            byte[] bytes = out.take();
            return new EventBody(bytes, 0, bytes.length, hidesKey);
        } catch (TransformFailed | MalformedJsonException failed) {
            out.take();
            names.take();
            throw failed instanceof TransformFailed ? failed : new TransformFailed(ExpressionFailed.UNREADABLE);
        }
    }

    /** Looks ahead, because the last fragment tells what the first one lacks. */
    private Omissions omissions(EventBody body) {
        for (int i = 0; i < EventBatch.FRAGMENTS; i++) {
            at = endOfFragment();
        }
        int from = at + Integer.BYTES;
        at = body.from();
        return from > body.to() ? Omissions.NONE : Omissions.stored(new JsonSlice(in, from, body.to() - from));
    }

    /** The size of a masked value is hidden too. */
    private Map<String, Long> shown(Map<String, Long> sizes) {
        Map<String, Long> shown = new LinkedHashMap<>();
        sizes.forEach((column, bytes) ->
                rules.shownName(column).filter(name -> !rules.masks(column)).ifPresent(name -> shown.put(name, bytes)));
        return shown;
    }

    /** Reads the length of the next fragment, and returns the index of its end. */
    private int endOfFragment() {
        int length = (in[at] & 0xff) << 24 | (in[at + 1] & 0xff) << 16 | (in[at + 2] & 0xff) << 8 | (in[at + 3] & 0xff);
        at += Integer.BYTES;
        return at + length;
    }

    /**
     * @param isKey a key without columns is absent, whereas such a record is an empty object
     * @param omitted the columns that the object lacks, of which the masked ones get their mask
     */
    private void object(boolean isKey, Set<String> omitted) {
        int to = endOfFragment();
        int start = out.i32(0).size();
        if (at < to) {
            JsonScan.expect('{', in, at, to);
            char before = '{';
            // An object has each column once, so the members after the last named one need no scan.
            namedLeft = rules.named();
            while (namedLeft > 0 && to - at > EMPTY_BYTES) {
                before = member(before, to) ? ',' : before;
            }
            if (to - at > EMPTY_BYTES && rules.showsOthers()) {
                out.u8(before).raw(in, at + 1, to - at - EMPTY_BYTES);
                before = ',';
            } else if (to - at > EMPTY_BYTES) {
                hidden = true;
            }
            for (String column : omitted) {
                if (rules.masks(column)) {
                    out.u8(before)
                            .raw(JsonOutput.quoted(rules.shownName(column).orElseThrow())
                                    .copy())
                            .raw(MASK);
                    before = ',';
                }
            }
            if (before == ',') {
                out.u8('}');
            } else if (!isKey) {
                out.u8('{').u8('}');
            }
            out.setI32(start - Integer.BYTES, out.size() - start);
        }
        at = to;
    }

    /** Rewrites the member after the brace or comma at {@link #at}, and returns false if it is left out. */
    private boolean member(char before, int to) {
        int nameStart = at + 1;
        Column column = column(to);
        int nameEnd = at;
        JsonScan.expect(':', in, nameEnd, to);
        at = JsonScan.endOfValue(in, nameEnd + 1, to);
        namedLeft -= column.name().isEmpty() ? 0 : 1;
        hidden |= column.value() != Value.SHOWN;
        if (column.value() == Value.LEFT_OUT) {
            return false;
        }
        out.u8(before);
        if (column.value() == Value.MASKED) {
            name(out, column, nameStart, nameEnd).raw(MASK);
        } else if (column.newName().length > 0) {
            out.raw(column.newName()).raw(in, nameEnd, at - nameEnd);
        } else {
            out.raw(in, nameStart, at - nameStart);
        }
        return true;
    }

    /** Reads the name after the bracket, brace or comma at {@link #at}. */
    private Column column(int to) {
        int quote = at + 1;
        JsonScan.expect('"', in, quote, to);
        int stop = JsonScan.quoteOrBackslash(in, quote + 1, to);
        boolean isPlain = in[stop] == '"';
        at = isPlain ? stop + 1 : JsonScan.endOfString(in, stop, to);
        Column column =
                isPlain ? rules.column(in, quote + 1, stop) : rules.column(new JsonSlice(in, quote, at - quote).text());
        if (column.slot() != TableRules.NO_SLOT && column.value() != Value.LEFT_OUT) {
            Column owner = owners[column.slot()];
            if (owner != null && !owner.name().equals(column.name())) {
                throw new TransformFailed(rules.collision(owner, column));
            }
            owners[column.slot()] = column;
        }
        return column;
    }

    private ByteWriter name(ByteWriter into, Column column, int from, int to) {
        return column.newName().length > 0 ? into.raw(column.newName()) : into.raw(in, from, to - from);
    }

    /**
     * Rewrites the array of names at {@link #at}. Returns no bytes if there is none, or no name is left.
     *
     * @param tellsOfValue whether to leave out masked columns too
     */
    private byte[] names(int to, boolean tellsOfValue) {
        if (at == to) {
            return NO_NAMES;
        }
        JsonScan.expect('[', in, at, to);
        if (at + 1 < to && in[at + 1] == ']') {
            at++;
        }
        while (at < to && in[at] != ']') {
            int start = at + 1;
            Column column = column(to);
            if (column.value() == Value.SHOWN || (column.value() == Value.MASKED && !tellsOfValue)) {
                name(names.u8(names.size() == 0 ? '[' : ','), column, start, at);
            }
        }
        JsonScan.expect(']', in, at++, to);
        return names.size() == 0 ? NO_NAMES : names.u8(']').take();
    }

    /** The fragment is left out if it has nothing else left, because it would show that a hidden value is special. */
    private void unparsed(Omissions omitted) {
        int to = endOfFragment();
        JsonSlice stored = new JsonSlice(in, at, to - at);
        List<String> unread = UnreadValues.stored(stored);
        List<String> withheld = WithheldChanges.stored(stored);
        byte[] oldRow = OldRow.stored(stored).map(OldRow::written).orElse(NO_NAMES);
        byte[] unparsed = names(to, true);
        byte[] old = NO_NAMES;
        if (Arrays.equals(OMITTED, 0, OMITTED.length, in, at, Math.min(to, at + OMITTED.length))) {
            at += OMITTED.length;
            old = names(to, false);
        }
        if (at < to && omitted.isEmpty() && unread.isEmpty() && oldRow.length == 0 && withheld.isEmpty()) {
            throw new MalformedJsonException();
        }
        Omissions shown = new Omissions(shown(omitted.record()), shown(omitted.changes()));
        byte[] shownUnread = UnreadValues.written(unread.stream()
                .filter(column -> !rules.masks(column))
                .flatMap(column -> rules.shownName(column).stream())
                .toList());
        byte[] later = shownUnread.length == 0
                ? NO_NAMES
                : LaterChange.stored(stored).map(LaterChange::written).orElse(NO_NAMES);
        byte[] shownWithheld = WithheldChanges.written(withheld.stream()
                .flatMap(column -> rules.shownName(column).stream())
                .toList());
        if (unparsed.length > 0
                || old.length > 0
                || shownWithheld.length > 0
                || !shown.isEmpty()
                || shownUnread.length > 0
                || oldRow.length > 0) {
            int start = out.i32(0).size();
            out.raw(unparsed.length > 0 ? unparsed : EMPTY_ARRAY)
                    .raw(old.length > 0 ? OMITTED : NO_NAMES)
                    .raw(old)
                    .raw(shown.written())
                    .raw(shownUnread)
                    .raw(later)
                    .raw(oldRow)
                    .raw(shownWithheld);
            out.setI32(start - Integer.BYTES, out.size() - start);
        }
    }
}
