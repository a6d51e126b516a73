package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.model.ClusterHistory;

/** Bodies of the {@link HistoryCommand}s. Stateless. */
final class HistoryCodec {

    private HistoryCodec() {}

    static void writeBegin(ByteWriter out, HistoryCommand.BeginHistory c) {
        out.uuid(c.id()).text(c.cluster()).u8(c.kind().code()).text(c.parentCluster());
    }

    static HistoryCommand.BeginHistory readBegin(ByteReader in) {
        return new HistoryCommand.BeginHistory(
                in.uuid(), in.text(), in.coded("kind of history", ClusterHistory.Kind.values()), in.text());
    }

    static void writeDiverge(ByteWriter out, HistoryCommand.Diverge c) {
        out.zigzag(c.streamId());
    }

    static HistoryCommand.Diverge readDiverge(ByteReader in) {
        return new HistoryCommand.Diverge(in.integer());
    }
}
