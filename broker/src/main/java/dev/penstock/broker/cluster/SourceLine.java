package dev.penstock.broker.cluster;

import dev.penstock.replicator.flow.SourceStatus;
import java.util.List;
import java.util.Locale;

/**
 * The status of a source among the leader's status lines ({@link KeyValueLines}). The order of the values is that of the first
 * release, whose nodes read them during an upgrade: a new fact gets a line of its own. Immutable, pure.
 *
 * @param confirmed LSN that Postgres has as flushed
 * @param durable LSN that a quorum has stored
 * @param tables number of published tables
 * @param uncovered tables that the publication lacks
 * @param detail one sentence
 */
record SourceLine(
        String state,
        String code,
        String confirmed,
        String durable,
        long lagBytes,
        int tables,
        List<String> uncovered,
        String detail) {

    private static final int VALUES = 8;

    SourceLine {
        uncovered = List.copyOf(uncovered);
    }

    static SourceLine of(SourceStatus status) {
        return new SourceLine(
                status.state().name().toLowerCase(Locale.ROOT),
                status.code(),
                status.confirmed().toString(),
                status.durable().toString(),
                status.lagBytes(),
                status.coverage().tables().size(),
                status.coverage().uncovered(),
                status.detail().replace('\n', ' '));
    }

    String encode() {
        return String.join(
                "|",
                state,
                code,
                confirmed,
                durable,
                Long.toString(lagBytes),
                Integer.toString(tables),
                KeyValueLines.joined(uncovered),
                detail);
    }

    static SourceLine decode(String line) {
        // The last value is a sentence, which may hold the separator.
        String[] values = line.split("\\|", VALUES);
        if (values.length < VALUES) {
            throw new IllegalArgumentException(
                    "expected a source's status of " + VALUES + " values, but got " + values.length);
        }
        return new SourceLine(
                values[0],
                values[1],
                values[2],
                values[3],
                Long.parseLong(values[4]),
                Integer.parseInt(values[5]),
                KeyValueLines.parted(values[6]),
                values[7]);
    }
}
