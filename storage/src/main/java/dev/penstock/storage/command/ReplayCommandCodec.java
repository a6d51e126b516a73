package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ReplayCodec;
import dev.penstock.storage.model.KeyOrder;
import java.util.List;

/** Codec of the commands of replays. */
final class ReplayCommandCodec {

    private static final int MIN_ORDER_BYTES = 4;

    private ReplayCommandCodec() {}

    static void writeBegin(ByteWriter out, ReplayCommand.BeginReplay c) {
        ReplayCodec.writeRequest(out.zigzag(c.groupId()).zigzag(c.generation()), c.request())
                .zigzag(c.from())
                .zigzag(c.to());
    }

    static ReplayCommand.BeginReplay readBegin(ByteReader in) {
        return new ReplayCommand.BeginReplay(
                in.integer(), in.zigzag(), ReplayCodec.readRequest(in), in.zigzag(), in.zigzag());
    }

    static void writePlan(ByteWriter out, ReplayCommand.PlanReplay c) {
        out.zigzag(c.groupId()).zigzag(c.id()).zigzag(c.from()).zigzag(c.to());
        out.zigzag(c.filledStreamId()).zigzag(c.events()).zigzag(c.changedRows());
    }

    static ReplayCommand.PlanReplay readPlan(ByteReader in) {
        return new ReplayCommand.PlanReplay(
                in.integer(), in.zigzag(), in.zigzag(), in.zigzag(), in.integer(), in.zigzag(), in.zigzag());
    }

    static void writeFeed(ByteWriter out, ReplayCommand.FeedReplay c) {
        out.zigzag(c.groupId()).zigzag(c.id()).zigzag(c.planVersion());
        out.zigzag(c.previous()).zigzag(c.next()).rising(c.offsets(), 0);
        writeOrders(out, c.orders());
        out.flag(c.isLast());
    }

    static void writeOrders(ByteWriter out, List<KeyOrder> orders) {
        out.varint(orders.size());
        for (KeyOrder order : orders) {
            out.zigzag(order.key())
                    .zigzag(order.oldKey())
                    .zigzag(order.subject())
                    .zigzag(order.thirdKey());
        }
    }

    static List<KeyOrder> readOrders(ByteReader in) {
        return in.list("keys", MIN_ORDER_BYTES, () -> new KeyOrder(in.zigzag(), in.zigzag(), in.zigzag(), in.zigzag()));
    }

    static ReplayCommand.FeedReplay readFeed(ByteReader in) {
        return new ReplayCommand.FeedReplay(
                in.integer(),
                in.zigzag(),
                in.zigzag(),
                in.zigzag(),
                in.zigzag(),
                in.rising(0),
                readOrders(in),
                in.flag("last step"));
    }

    static void writeEnd(ByteWriter out, ReplayCommand.EndReplay c) {
        ReplayCodec.writeStatus(out.zigzag(c.groupId()).zigzag(c.id()), c.status());
    }

    static ReplayCommand.EndReplay readEnd(ByteReader in) {
        return new ReplayCommand.EndReplay(in.integer(), in.zigzag(), ReplayCodec.readStatus(in));
    }
}
