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

    /** Stands in place of the first table's id. The targets follow it, and each state then has the fields of their feature level. */
    private static final int TARGETS = 0;

    private final Map<String, Integer> written = new HashMap<>();
    private final List<String> read = new ArrayList<>();

    private CopyRecordCodec() {}

    public static byte[] encode(CopyRecord record) {
        CopyRecordCodec codec = new CopyRecordCodec();
        ByteWriter out = new ByteWriter(256).varint(record.marks().size());
        record.marks().forEach(out::i64);
        ModelCodec.writeTexts(out, record.notes()).varint(record.stamp());
        record.targets().ifPresent(targets -> {
            out.zigzag(TARGETS)
                    .i64(targets.server())
                    .flag(targets.isInherited())
                    .varint(targets.byName().size());
            targets.byName()
                    .forEach((name, target) ->
                            out.text(name).flag(target.isOwn()).zigzag(target.tableId()));
        });
        record.tables().forEach((id, state) -> {
            out.zigzag(id);
            if (record.targets().isPresent()) {
                out.zigzag(state.partitionsSince()).flag(state.cursor().isPresent());
                state.cursor()
                        .ifPresent(cursor -> ModelCodec.writeTexts(out, cursor.key())
                                .varint(cursor.rows())
                                .varint(cursor.offset()));
            }
            codec.write(out, state);
        });
        return out.toBytes();
    }

    public static CopyRecord decode(byte[] bytes) {
        CopyRecordCodec codec = new CopyRecordCodec();
        ByteReader in = new ByteReader("the states of a sink's tables", bytes);
        CopyRecord record = new CopyRecord(
                in.list("marks", 8, in::i64), new TreeMap<>(), ModelCodec.readTexts(in), in.varint(), Optional.empty());
        while (in.remaining() > 0) {
            int id = in.integer();
            if (id == TARGETS) {
                record = record.withTargets(Optional.of(targets(in)));
            } else {
                record.tables().put(id, codec.state(in, record.targets().isPresent()));
            }
        }
        return record;
    }

    @SuppressWarnings("EnumOrdinal") // CausesTest holds the stored numbers.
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

    private static WrittenTargets targets(ByteReader in) {
        WrittenTargets targets = new WrittenTargets(in.i64(), in.flag("inherited"), new TreeMap<>());
        for (long left = in.varint(); left > 0; left--) {
            targets.byName().put(in.text(), new WrittenTargets.Target(in.flag("own"), in.integer()));
        }
        return targets;
    }

    private TableState state(ByteReader in, boolean isExtended) {
        int partitionsSince = isExtended ? in.integer() : 0;
        Optional<TableState.Cursor> cursor = isExtended && in.flag("cursor")
                ? Optional.of(new TableState.Cursor(ModelCodec.readTexts(in), in.varint(), in.varint()))
                : Optional.empty();
        TableState.Phase phase = constant(in, TableState.Phase.values());
        TableState.Fingerprint print = new TableState.Fingerprint(in.integer(), in.varint(), in.varint());
        Optional<TableState.Doubt> doubt =
                in.flag("doubt") ? Optional.of(doubt(in, partitionsSince)) : Optional.empty();
        long validFrom = in.varint();
        long equalMillis = in.zigzag();
        int flags = in.bounded("flags", KEEPS_ROWS | HAS_READ_VALUES);
        return new TableState(
                phase,
                print,
                doubt,
                new TableState.Proof(validFrom, equalMillis, (flags & HAS_READ_VALUES) != 0),
                (flags & KEEPS_ROWS) != 0,
                cursor);
    }

    private TableState.Doubt doubt(ByteReader in, int partitionsSince) {
        return new TableState.Doubt(
                in.list("reasons", 1, () -> text(in)),
                constant(in, SourceTables.Surplus.values()),
                in.list("versions", 1, in::integer),
                partitionsSince,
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
