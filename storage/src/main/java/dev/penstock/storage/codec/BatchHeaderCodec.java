package dev.penstock.storage.codec;

import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Codec of a batch's header section: positions, end LSN, commit time, names, subject dictionary. */
final class BatchHeaderCodec {

    /** The kind of a subject that is a table, and ends with the number of its version. */
    private static final int VERSIONED_TABLE = 4;

    /** The same, followed by the former name of the table. */
    private static final int RENAMED_TABLE = 5;

    /** A table of documents, which ends with the number of its version. */
    private static final int DERIVED_TABLE = 6;

    private BatchHeaderCodec() {}

    static void write(ByteWriter out, BatchHeader header) {
        ModelCodec.writePosition(out, header.previous());
        ModelCodec.writePosition(out, header.first());
        ModelCodec.writePosition(out, header.last());
        out.i64(header.endLsn().value());
        out.i64(header.maxCommitMicros());
        out.text(header.source());
        out.text(header.database());
        out.varint(header.subjects().size());
        for (EventSubject subject : header.subjects()) {
            boolean hasVersion = subject.version() != TableVersion.NONE;
            out.u8(code(subject));
            out.text(subject.schema());
            out.text(subject.name());
            out.varint(subject.keyColumns().size());
            for (String column : subject.keyColumns()) {
                out.text(column);
            }
            if (hasVersion) {
                out.varint(subject.version());
            }
            subject.formerName().ifPresent(former -> out.text(former.schema()).text(former.table()));
        }
        ModelCodec.writeOnlyGroup(out, header.groupId());
    }

    private static int code(EventSubject subject) {
        if (subject.formerName().isPresent()) {
            return RENAMED_TABLE;
        }
        if (subject.version() == TableVersion.NONE) {
            return subject.kind().code();
        }
        return subject.derived() ? DERIVED_TABLE : VERSIONED_TABLE;
    }

    static BatchHeader read(ByteReader in, boolean endsTransaction, int eventCount) {
        SourcePosition previous = ModelCodec.readPosition(in);
        SourcePosition first = ModelCodec.readPosition(in);
        SourcePosition last = ModelCodec.readPosition(in);
        if (!first.isAfter(previous) || first.isAfter(last)) {
            throw in.failure("expected rising positions, but got " + previous + ", " + first + ", " + last);
        }
        Lsn endLsn = new Lsn(in.i64());
        long maxCommitMicros = in.i64();
        String source = in.text();
        String database = in.text();
        List<EventSubject> subjects = subjects(in);
        return new BatchHeader(
                source,
                database,
                previous,
                first,
                last,
                endLsn,
                endsTransaction,
                eventCount,
                maxCommitMicros,
                subjects,
                ModelCodec.readOnlyGroup(in));
    }

    private static List<EventSubject> subjects(ByteReader in) {
        int count = in.count("subjects", 4);
        List<EventSubject> subjects = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int code = in.u8();
            boolean hasVersion = code == VERSIONED_TABLE || code == DERIVED_TABLE || code == RENAMED_TABLE;
            EventSubject.Type kind = hasVersion ? EventSubject.Type.TABLE : kind(code);
            String schema = in.text();
            String name = in.text();
            int columns = in.count("key columns", 1);
            List<String> keyColumns = new ArrayList<>(columns);
            for (int c = 0; c < columns; c++) {
                keyColumns.add(in.text());
            }
            int version = hasVersion ? in.bounded("a version", Integer.MAX_VALUE) : TableVersion.NONE;
            Optional<TableName> former =
                    code == RENAMED_TABLE ? Optional.of(new TableName(in.text(), in.text())) : Optional.empty();
            subjects.add(new EventSubject(kind, schema, name, keyColumns, version, former, code == DERIVED_TABLE));
        }
        return subjects;
    }

    private static EventSubject.Type kind(int code) {
        for (EventSubject.Type kind : EventSubject.Type.values()) {
            if (kind.code() == code) {
                return kind;
            }
        }
        throw new UnknownFormatException("subject kind", code, "kinds 1 to " + DERIVED_TABLE);
    }
}
