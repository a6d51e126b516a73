package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.SlotClaim;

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

    static void writePause(ByteWriter out, HistoryCommand.PauseCluster c) {
        out.flag(c.paused());
    }

    static HistoryCommand.PauseCluster readPause(ByteReader in) {
        return new HistoryCommand.PauseCluster(in.flag("pause of the cluster"));
    }

    static void writeClaim(ByteWriter out, HistoryCommand.ClaimSlot c) {
        out.text(c.source()).u8(c.claim().code());
    }

    static HistoryCommand.ClaimSlot readClaim(ByteReader in) {
        return new HistoryCommand.ClaimSlot(in.text(), in.coded("claim to a slot", SlotClaim.values()));
    }
}
