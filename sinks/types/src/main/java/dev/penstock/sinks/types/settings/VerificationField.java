package dev.penstock.sinks.types.settings;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Coded;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SinkRecord;
import java.util.List;
import java.util.Optional;

/**
 * The record of the comparisons of a sink's copy with the source. It has no keys or values of rows.
 *
 * @param running the verification that the leader works on. A new leader begins it again.
 * @param last the one that has ended last
 * @param equalWallMillis when the copy was last found equal, or 0
 * @param differences how many rows are known to differ. A verification that fails does not lower this number.
 * @param wanted the tables for which a leader of version 0.3.0 has planned a verification
 */
public record VerificationField(
        Optional<Request> running, Optional<Result> last, long equalWallMillis, long differences, List<Wanted> wanted) {

    static final int TAG = 29;

    public record Wanted(int tableId, boolean repair) {}

    /**
     * @param number counts the verifications of the sink from 1
     * @param tables the ids of the only tables to compare, or none for all
     */
    public record Request(long number, boolean repair, int rate, long wallMillis, List<Integer> tables) {
        public boolean isWhole() {
            return tables.isEmpty();
        }
    }

    public enum Verdict implements Coded {
        EQUAL(1),
        DIFFERENT(2),
        FAILED(3),
        CANCELED(4);

        private final int code;

        Verdict(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public record Counts(long rows, long missing, long different, long surplus, long repaired) {
        public static final Counts NONE = new Counts(0, 0, 0, 0, 0);

        public long differences() {
            return missing + different + surplus;
        }
    }

    /** @param reason why not everything was compared or repaired; empty if it was */
    public record Result(Request request, Verdict verdict, Counts counts, String reason, long wallMillis) {}

    public static VerificationField of(MachineView view, GroupState sink) {
        SinkRecord record = view.record(sink, SinkRecord.Kind.VERIFICATIONS);
        byte[] value =
                record.exists() ? record.value() : sink.config().settings().get(TAG);
        if (value.length == 0) {
            return new VerificationField(Optional.empty(), Optional.empty(), 0, 0, List.of());
        }
        ByteReader in = new ByteReader("field " + TAG + " of a sink", value);
        return new VerificationField(
                in.flag("running") ? Optional.of(request(in)) : Optional.empty(),
                in.flag("ended") ? Optional.of(result(in)) : Optional.empty(),
                in.zigzag(),
                in.varint(),
                in.list("wanted", 2, () -> new Wanted(in.i32(), in.flag("repair"))));
    }

    private static Request request(ByteReader in) {
        return new Request(in.varint(), in.flag("repair"), in.i32(), in.zigzag(), in.list("tables", 1, in::i32));
    }

    private static Result result(ByteReader in) {
        return new Result(
                request(in),
                in.coded("verdict", Verdict.values()),
                new Counts(in.varint(), in.varint(), in.varint(), in.varint(), in.varint()),
                in.text(),
                in.zigzag());
    }

    public VerificationField begun(boolean repair, int rate, long wallMillis) {
        return new VerificationField(
                Optional.of(new Request(nextNumber(), repair, rate, wallMillis, List.of())),
                last,
                equalWallMillis,
                differences,
                wanted);
    }

    private long nextNumber() {
        return 1
                + running.or(() -> last.map(Result::request))
                        .map(Request::number)
                        .orElse(0L);
    }

    public VerificationField ended(Result result) {
        boolean isEqual = result.verdict == Verdict.EQUAL && result.request.isWhole();
        long known = isEqual ? 0 : result.verdict == Verdict.DIFFERENT ? result.counts.differences() : differences;
        return new VerificationField(
                Optional.empty(), Optional.of(result), isEqual ? result.wallMillis : equalWallMillis, known, wanted);
    }

    public byte[] encoded() {
        ByteWriter out = new ByteWriter(128).flag(running.isPresent());
        running.ifPresent(request -> write(request, out));
        out.flag(last.isPresent());
        last.ifPresent(result -> {
            Counts counts = result.counts;
            write(result.request, out);
            out.u8(result.verdict.code())
                    .varint(counts.rows)
                    .varint(counts.missing)
                    .varint(counts.different);
            out.varint(counts.surplus)
                    .varint(counts.repaired)
                    .text(result.reason)
                    .zigzag(result.wallMillis);
        });
        out.zigzag(equalWallMillis).varint(differences).varint(wanted.size());
        wanted.forEach(one -> out.i32(one.tableId).flag(one.repair));
        return out.toBytes();
    }

    private static void write(Request request, ByteWriter out) {
        out.varint(request.number)
                .flag(request.repair)
                .i32(request.rate)
                .zigzag(request.wallMillis)
                .varint(request.tables.size());
        request.tables.forEach(out::i32);
    }
}
