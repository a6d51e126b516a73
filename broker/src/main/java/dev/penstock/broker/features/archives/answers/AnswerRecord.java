package dev.penstock.broker.features.archives.answers;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.model.SinkRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What the cluster stores about the tables of an archive. Offsets are stored ones. Pure.
 *
 * @param cut holds for all tables
 * @param tables by their ids
 */
record AnswerRecord(Seen seen, Cut cut, SortedMap<Integer, Table> tables) {

    /**
     * What the record has taken into account.
     *
     * @param version the number of the stream's newest version of a table
     * @param epoch that of the source, which rises with each gap
     * @param lost the events that retention has deleted before they were archived
     * @param transform a checksum of the sink's transform
     */
    record Seen(int version, int epoch, long lost, long transform) {}

    /**
     * A backfill that began before this offset does not tell the rows after it.
     *
     * @param reason our own words, which can follow "because"
     */
    record Cut(long offset, String reason) {

        static final Cut NONE = new Cut(0, "");

        Cut latest(Cut other) {
            return other.offset > offset ? other : this;
        }
    }

    /**
     * An archived backfill with which a query can begin.
     *
     * @param fromMillis the first time that it answers
     */
    record Base(long id, long first, long fromMillis) {}

    /**
     * The archive's own newest backfill of a table.
     *
     * @param count how many have begun since one has helped
     */
    record Attempt(long id, long first, long startedMillis, int count) {

        static final Attempt NONE = new Attempt(0, 0, 0, 0);
    }

    /** @param bases the oldest first. Each time from the first one on has an answer. */
    record Table(Cut cut, List<Base> bases, Attempt attempt) {

        static final Table NEW = new Table(Cut.NONE, List.of(), Attempt.NONE);

        /** With the most tables that a source can have, the record stays below {@link SinkRecord#MAX_BYTES}. */
        static final int MAX_BASES = 16;

        Table after(Cut other) {
            Cut latest = cut.latest(other);
            List<Base> left =
                    bases.stream().filter(base -> base.first >= latest.offset).toList();
            return new Table(latest, left, attempt);
        }

        /** The bases between the first and the last one matter only when files expire, so the closest of them make room. */
        Table with(Base newest) {
            List<Base> all = new ArrayList<>(bases);
            all.add(newest);
            if (all.size() > MAX_BASES) {
                int closest = IntStream.range(1, all.size() - 1)
                        .boxed()
                        .min(Comparator.comparingLong(i -> all.get(i + 1).fromMillis - all.get(i - 1).fromMillis))
                        .orElseThrow();
                all.remove(closest);
            }
            return new Table(cut, List.copyOf(all), attempt);
        }

        Table with(Attempt other) {
            return new Table(cut, bases, other);
        }

        long lastBaseId() {
            return bases.isEmpty() ? 0 : bases.getLast().id;
        }
    }

    static Optional<AnswerRecord> of(SinkRecord stored) {
        return stored.exists() ? Optional.of(decode(stored.value())) : Optional.empty();
    }

    private static AnswerRecord decode(byte[] value) {
        ByteReader in = new ByteReader("answers of an archive", value);
        Seen seen = new Seen(number(in), number(in), in.varint(), in.varint());
        List<String> reasons = in.list("reasons", 1, in::text);
        Cut cut = cut(in, reasons);
        SortedMap<Integer, Table> tables = new TreeMap<>();
        for (int left = in.count("tables", 1); left > 0; left--) {
            tables.put(
                    number(in),
                    new Table(
                            cut(in, reasons),
                            in.list("bases", 3, () -> new Base(in.varint(), in.varint(), in.varint())),
                            new Attempt(in.varint(), in.varint(), in.varint(), number(in))));
        }
        in.finish();
        return new AnswerRecord(seen, cut, tables);
    }

    private static int number(ByteReader in) {
        return in.bounded("number", Integer.MAX_VALUE);
    }

    private static Cut cut(ByteReader in, List<String> reasons) {
        return new Cut(in.varint(), reasons.get(in.bounded("reason", reasons.size() - 1)));
    }

    /** Many tables have the same reason, so each is written once. */
    byte[] encoded() {
        SortedMap<String, Integer> reasons = new TreeMap<>();
        reasons.put(cut.reason, 0);
        tables.values().forEach(table -> reasons.put(table.cut.reason, 0));
        ByteWriter out = new ByteWriter(64 + 64 * tables.size())
                .varint(seen.version)
                .varint(seen.epoch)
                .varint(seen.lost)
                .varint(seen.transform)
                .varint(reasons.size());
        int place = 0;
        for (var reason : reasons.entrySet()) {
            out.text(reason.getKey());
            reason.setValue(place++);
        }
        out.varint(cut.offset).varint(reasons.getOrDefault(cut.reason, 0)).varint(tables.size());
        tables.forEach((id, table) -> {
            out.varint(id).varint(table.cut.offset).varint(reasons.getOrDefault(table.cut.reason, 0));
            out.varint(table.bases.size());
            table.bases.forEach(base -> out.varint(base.id).varint(base.first).varint(base.fromMillis));
            Attempt last = table.attempt;
            out.varint(last.id).varint(last.first).varint(last.startedMillis).varint(last.count);
        });
        return out.toBytes();
    }
}
