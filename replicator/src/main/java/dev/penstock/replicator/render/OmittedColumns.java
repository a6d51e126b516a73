package dev.penstock.replicator.render;

import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.model.ChangeEvent;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Chooses the values that a row of one relation loses because it is too large for an event, and names them. One thread. */
final class OmittedColumns {

    /** Renders the row without the columns that are chosen so far. */
    interface Rendering {
        ChangeEvent run() throws EventTooLargeException, MalformedMessageException;
    }

    private final Relation relation;
    private final TableKeys keys;
    private final byte[][] names;
    private final ValueRenderer[] values;
    private final JsonBytes out;

    /** The sizes of the values that are left out of the present row, by the index of their column. */
    private final SortedMap<Integer, Long> chosen = new TreeMap<>();

    OmittedColumns(Relation relation, TableKeys keys, byte[][] names, ValueRenderer[] values, JsonBytes out) {
        this.relation = relation;
        this.keys = keys;
        this.names = names;
        this.values = values;
        this.out = out;
    }

    boolean has(int column) {
        return !chosen.isEmpty() && chosen.containsKey(column);
    }

    int[] without(int[] columns) {
        return chosen.isEmpty()
                ? columns
                : Arrays.stream(columns).filter(i -> !has(i)).toArray();
    }

    /**
     * Leaves out the largest values of a row until it fits. The columns of its key stay.
     *
     * @param holders returns the tuple with the value of a column, or null if none has it
     */
    ChangeEvent fit(
            EventTooLargeException tooLarge,
            BooleanSupplier allowed,
            IntFunction<@Nullable Tuple> holders,
            Rendering rendering)
            throws EventTooLargeException, MalformedMessageException {
        if (!allowed.getAsBoolean()) {
            throw tooLarge;
        }
        long[] sizes = IntStream.range(0, names.length)
                .mapToLong(i -> renderedBytes(i, holders.apply(i)))
                .toArray();
        long total = Arrays.stream(sizes).sum();
        try {
            for (int i : largestFirst(sizes)) {
                chosen.put(i, (long) Objects.requireNonNull(holders.apply(i)).textBytes(i));
                total -= sizes[i];
                Optional<ChangeEvent> event = total > out.limitBytes() ? Optional.empty() : attempt(rendering);
                if (event.isPresent()) {
                    return event.get();
                }
            }
            throw tooLarge;
        } finally {
            chosen.clear();
        }
    }

    private long renderedBytes(int i, @Nullable Tuple holder) {
        if (holder == null || holder.isNull(i)) {
            return 0;
        }
        out.truncate(0);
        try {
            TableRenderer.write(names[i], values[i], i, holder, false, out);
            return out.length();
        } catch (EventTooLargeException e) {
            return out.limitBytes() + 1L;
        }
    }

    private List<Integer> largestFirst(long[] sizes) {
        return IntStream.range(0, sizes.length)
                .filter(i -> sizes[i] > 0 && !isIn(keys.shown(), i) && !isIn(keys.order(), i))
                .boxed()
                .sorted(Comparator.comparingLong(i -> -sizes[i]))
                .toList();
    }

    private static boolean isIn(int[] columns, int column) {
        return Arrays.stream(columns).anyMatch(i -> i == column);
    }

    /** The sizes of the values alone do not tell whether the key and the lists of names fit too. */
    private Optional<ChangeEvent> attempt(Rendering rendering) throws MalformedMessageException {
        out.truncate(0);
        try {
            return Optional.of(rendering.run());
        } catch (EventTooLargeException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the fragment {@code unparsed} with the members that say what the event lacks.
     *
     * @param old the sizes of the old values that are left out, by column
     * @param allowed is false for a source that leaves no values out, whose events lack the member {@code omitted}
     */
    byte[] marked(byte[] unparsed, Map<String, Long> old, BooleanSupplier allowed) {
        if (chosen.isEmpty() && old.isEmpty()) {
            return unparsed;
        }
        ByteArrayOutputStream fragment = new ByteArrayOutputStream();
        fragment.writeBytes(unparsed.length == 0 ? "[]".getBytes(StandardCharsets.US_ASCII) : unparsed);
        if (!old.isEmpty()) {
            fragment.writeBytes(",\"changes_omitted\":".getBytes(StandardCharsets.US_ASCII));
            fragment.writeBytes(JsonOutput.array(
                            old.keySet().stream().map(JsonOutput::quoted).toList())
                    .copy());
        }
        if (!chosen.isEmpty() || allowed.getAsBoolean()) {
            Map<String, Long> record = new LinkedHashMap<>();
            chosen.forEach((i, bytes) -> record.put(relation.columns().get(i).name(), bytes));
            fragment.writeBytes(new Omissions(record, old).written());
        }
        return fragment.toByteArray();
    }
}
