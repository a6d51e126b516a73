package dev.penstock.broker.features.destinations.copies;

import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The bytes of a {@link CopyRecord}. Thousands of tables can share a reason, so a text is written once, and then named by its number. One use. */
public final class CopyRecordCodec {
    private static final int KEEPS_ROWS = 1;
    private static final int HAS_READ_VALUES = 2;

    private final Map<String, Integer> written = new HashMap<>();
    private final List<String> read = new ArrayList<>();

    private CopyRecordCodec() {}

    public static byte[] encode(CopyRecord record) {
        CopyRecordCodec codec = new CopyRecordCodec();
        ByteWriter out = new ByteWriter(256).varint(record.marks().size());
        record.marks().forEach(out::i64);
        ModelCodec.writeTexts(out, record.notes()).varint(record.stamp());
        record.tables().forEach((id, state) -> codec.write(out.zigzag(id), state));
        return out.toBytes();
    }

    public static CopyRecord decode(byte[] bytes) {
        CopyRecordCodec codec = new CopyRecordCodec();
        ByteReader in = new ByteReader("the states of a sink's tables", bytes);
        CopyRecord record =
                new CopyRecord(in.list("marks", 8, in::i64), new TreeMap<>(), ModelCodec.readTexts(in), in.varint());
        while (in.remaining() > 0) {
            record.tables().put(in.integer(), codec.state(in));
        }
        return record;
    }

    @SuppressWarnings("EnumOrdinal") // TransitionsTest holds the stored numbers.
    private void write(ByteWriter out, TableState state) {
        TableState.Fingerprint print = state.fingerprint();
        out.varint(state.phase().ordinal())
                .zigzag(print.version())
                .varint(print.backfill())
                .varint(print.leftOut());
        out.flag(state.doubt().isPresent());
        state.doubt().ifPresent(doubt -> {
            out.varint(doubt.reasons().size());
            doubt.reasons().forEach(reason -> write(out, reason));
            out.varint(doubt.surplus().ordinal()).varint(doubt.former().size());
            doubt.former().forEach(version -> out.zigzag(version));
            out.varint(doubt.revision())
                    .zigzag(doubt.sinceMillis())
                    .flag(doubt.setback().isPresent());
            doubt.setback()
                    .ifPresent(setback -> write(out, setback.cause())
                            .flag(setback.isUnfinished())
                            .zigzag(setback.wallMillis()));
        });
        out.varint(state.proof().validFrom())
                .zigzag(state.proof().equalMillis())
                .varint((state.keepsRows() ? KEEPS_ROWS : 0) | (state.proof().hasReadValues() ? HAS_READ_VALUES : 0));
    }

    private ByteWriter write(ByteWriter out, String text) {
        Integer known = written.putIfAbsent(text, written.size() + 1);
        return known == null ? out.varint(0).text(text) : out.varint(known);
    }

    private TableState state(ByteReader in) {
        TableState.Phase phase = constant(in, TableState.Phase.values());
        TableState.Fingerprint print = new TableState.Fingerprint(in.integer(), in.varint(), in.varint());
        Optional<TableState.Doubt> doubt = in.flag("doubt") ? Optional.of(doubt(in)) : Optional.empty();
        long validFrom = in.varint();
        long equalMillis = in.zigzag();
        int flags = in.bounded("flags", KEEPS_ROWS | HAS_READ_VALUES);
        return new TableState(
                phase,
                print,
                doubt,
                new TableState.Proof(validFrom, equalMillis, (flags & HAS_READ_VALUES) != 0),
                (flags & KEEPS_ROWS) != 0);
    }

    private TableState.Doubt doubt(ByteReader in) {
        return new TableState.Doubt(
                in.list("reasons", 1, () -> text(in)),
                constant(in, SourceTables.Surplus.values()),
                in.list("versions", 1, in::integer),
                in.varint(),
                in.zigzag(),
                in.flag("setback")
                        ? Optional.of(new TableState.Setback(text(in), in.flag("unfinished"), in.zigzag()))
                        : Optional.empty());
    }

    private static <T> T constant(ByteReader in, T[] all) {
        return all[in.bounded("a constant", all.length - 1)];
    }

    private String text(ByteReader in) {
        int number = in.bounded("a text", read.size());
        if (number == 0) {
            read.add(in.text());
        }
        return read.get((number == 0 ? read.size() : number) - 1);
    }
}
