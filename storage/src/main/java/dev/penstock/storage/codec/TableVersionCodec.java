package dev.penstock.storage.codec;

import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.RowIdentity;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Codec of a table's version, in commands and rows. */
public final class TableVersionCodec {

    /** The forms of a type. */
    private static final int PLAIN = 0;

    private static final int ARRAY = 1;
    private static final int JOINED = 2;

    /** The flags of an origin. */
    private static final int LACKS_COLUMNS = 1;

    private static final int HAS_TERMS = 2;
    private static final int HAS_ATTACHMENTS = 4;
    private static final int HAS_COARSE_ORDER = 8;
    private static final int HAS_TRAITS = 16;
    private static final int HAS_IDENTITY = 32;

    private TableVersionCodec() {}

    public static ByteWriter write(ByteWriter out, TableVersion version) {
        out.varint(version.number())
                .varint(version.tableId())
                .u8(version.state().code());
        writeName(out, version.name());
        writeList(out, version.ancestors(), ancestor -> writeName(out.i32(ancestor.oid()), ancestor.name()));
        writeList(out, version.columns(), column -> writeColumn(out, column));
        ModelCodec.writeTexts(out, version.key());
        out.u8(version.replicaIdentity().code());
        ModelCodec.writeTexts(out, version.identityColumns());
        out.varint(version.rewrites());
        writeList(out, version.replaces(), id -> out.varint(id));
        writeOrigin(out, version.origin());
        return out;
    }

    public static TableVersion read(ByteReader in) {
        return new TableVersion(
                readNumber(in),
                readNumber(in),
                in.coded("state of a table", TableVersion.State.values()),
                readName(in),
                in.list("ancestors", 6, () -> new TableVersion.Ancestor(in.i32(), readName(in))),
                in.list("columns", 16, () -> readColumn(in)),
                ModelCodec.readTexts(in),
                in.coded("replica identity", TableVersion.ReplicaIdentity.values()),
                ModelCodec.readTexts(in),
                readNumber(in),
                in.list("replaced tables", 1, () -> readNumber(in)),
                readOrigin(in));
    }

    /** Writes a version for another cluster, in which the Raft index would mean nothing. */
    public static ByteWriter writeArchived(ByteWriter out, StreamTables.Stored stored) {
        return write(out, stored.version()).varint(stored.offset()).i64(stored.wallMillis());
    }

    public static StreamTables.Stored readArchived(ByteReader in) {
        return new StreamTables.Stored(read(in), in.varint(), 0, in.i64());
    }

    private static void writeColumn(ByteWriter out, TableColumn column) {
        ColumnType type = column.type();
        out.varint(column.id()).text(column.name());
        out.i32(type.oid()).zigzag(type.declaredModifier()).text(type.declared());
        out.text(type.sql()).text(type.name()).zigzag(type.modifier());
        int form = type.array() ? ARRAY : type.members().isEmpty() ? PLAIN : JOINED;
        out.varint(form).u8(type.kind().code());
        ModelCodec.writeTexts(out, type.labels());
        if (form == JOINED) {
            writeList(out, type.members(), member -> writeColumn(out, member));
        }
        out.flag(column.notNull());
        writeList(out, column.mayBe(), out::varint);
        out.u8(column.oldRows().kind().code()).text(column.oldRows().value());
    }

    private static TableColumn readColumn(ByteReader in) {
        return new TableColumn(
                in.varint(),
                in.text(),
                readType(in),
                in.flag("not null"),
                in.list("doubts", 1, in::varint),
                new TableColumn.OldRows(in.coded("kind of old rows", TableColumn.OldRows.Kind.values()), in.text()));
    }

    private static ColumnType readType(ByteReader in) {
        int oid = in.i32();
        int declaredModifier = in.integer();
        String declared = in.text();
        String sql = in.text();
        String name = in.text();
        int modifier = in.integer();
        int form = in.bounded("a form of a type", JOINED);
        return new ColumnType(
                oid,
                declaredModifier,
                declared,
                sql,
                name,
                modifier,
                form == ARRAY,
                in.coded("kind of a type", ColumnType.Kind.values()),
                ModelCodec.readTexts(in),
                form == JOINED ? in.list("members", 16, () -> readColumn(in)) : List.of());
    }

    private static void writeOrigin(ByteWriter out, TableOrigin origin) {
        TableOrigin.Terms terms = origin.terms();
        boolean hasTerms = !terms.equals(TableOrigin.Terms.UNKNOWN);
        out.i64(origin.lsn().value())
                .i64(origin.micros())
                .i32(origin.xid())
                .i64(origin.catalog())
                .i32(origin.oid());
        writeList(out, origin.attributes(), numbers -> writeList(out, numbers, number -> out.varint(number)));
        out.varint(origin.lastAttribute())
                .u8((origin.mayLackColumns() ? LACKS_COLUMNS : 0)
                        | (hasTerms ? HAS_TERMS : 0)
                        | (terms.attachedBy() == 0 ? 0 : HAS_ATTACHMENTS)
                        | (terms.leftOutOfOrder().isEmpty() ? 0 : HAS_COARSE_ORDER)
                        | (terms.traits().isEmpty() ? 0 : HAS_TRAITS)
                        | (terms.identity().isEmpty() ? 0 : HAS_IDENTITY))
                .varint(origin.idBase());
        out.i64(origin.files()).i64(origin.alterations());
        writeList(out, origin.partitions().oids(), out::i32);
        out.varint(origin.partitions().attachments()).varint(origin.partitions().removals());
        if (hasTerms) {
            out.zigzag(terms.membership()).varint(terms.composites().size());
            terms.composites().forEach((type, digest) -> out.i32(type).i64(digest));
            out.varint(terms.wholes());
        }
        if (terms.attachedBy() != 0) {
            out.i32(terms.attachedBy());
        }
        if (!terms.leftOutOfOrder().isEmpty()) {
            ModelCodec.writeTexts(out, terms.leftOutOfOrder());
        }
        if (!terms.traits().isEmpty()) {
            writeList(out, List.copyOf(terms.traits()), trait -> out.u8(trait.code()));
        }
        terms.identity().ifPresent(identity -> {
            out.u8(identity.basis().code());
            ModelCodec.writeTexts(out, identity.columns());
        });
    }

    private static TableOrigin readOrigin(ByteReader in) {
        Lsn lsn = new Lsn(in.i64());
        long micros = in.i64();
        int xid = in.i32();
        long catalog = in.i64();
        int oid = in.i32();
        List<List<Integer>> attributes =
                in.list("attributes", 1, () -> in.list("attribute numbers", 1, () -> readNumber(in)));
        int lastAttribute = readNumber(in);
        int flags = in.bounded(
                "the flags of an origin",
                LACKS_COLUMNS | HAS_TERMS | HAS_ATTACHMENTS | HAS_COARSE_ORDER | HAS_TRAITS | HAS_IDENTITY);
        return new TableOrigin(
                lsn,
                micros,
                xid,
                catalog,
                oid,
                attributes,
                lastAttribute,
                (flags & LACKS_COLUMNS) != 0,
                in.varint(),
                in.i64(),
                in.i64(),
                new TableOrigin.Partitions(in.list("partitions", 4, in::i32), readNumber(in), readNumber(in)),
                (flags & HAS_TERMS) == 0 ? TableOrigin.Terms.UNKNOWN : readTerms(in, flags));
    }

    private static TableOrigin.Terms readTerms(ByteReader in, int flags) {
        long membership = in.zigzag();
        Map<Integer, Long> composites = new TreeMap<>();
        for (int left = in.count("composite types", 12); left > 0; left--) {
            composites.put(in.i32(), in.i64());
        }
        return new TableOrigin.Terms(
                membership,
                composites,
                readNumber(in),
                (flags & HAS_ATTACHMENTS) == 0 ? 0 : in.i32(),
                (flags & HAS_COARSE_ORDER) == 0 ? List.of() : ModelCodec.readTexts(in),
                (flags & HAS_TRAITS) == 0
                        ? Set.of()
                        : Set.copyOf(in.list("traits", 1, () -> in.coded("trait of a table", TableTrait.values()))),
                (flags & HAS_IDENTITY) == 0
                        ? Optional.empty()
                        : Optional.of(new RowIdentity(
                                in.coded("basis of an identity", RowIdentity.Basis.values()),
                                ModelCodec.readTexts(in))));
    }

    private static void writeName(ByteWriter out, TableName name) {
        out.text(name.schema()).text(name.table());
    }

    private static TableName readName(ByteReader in) {
        return new TableName(in.text(), in.text());
    }

    private static int readNumber(ByteReader in) {
        return in.bounded("a number", Integer.MAX_VALUE);
    }

    private static <T> void writeList(ByteWriter out, List<T> items, Consumer<T> write) {
        out.varint(items.size());
        items.forEach(write);
    }
}
