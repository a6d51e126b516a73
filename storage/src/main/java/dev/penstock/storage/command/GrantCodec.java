package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Codec of grants. Lists the subjects of the keys once and then refers to them by number, since a grant has many keys
 * of few subjects. Stateless.
 */
final class GrantCodec {

    private static final int NO_KEYS = 0;
    private static final int KEYS = 1;
    private static final int THIRD_KEYS = 2;
    private static final int HAS_OLD_KEY = 1;

    private GrantCodec() {}

    static void write(ByteWriter out, Command.Grant c) {
        out.zigzag(c.groupId()).zigzag(c.generation()).zigzag(c.planVersion());
        out.zigzag(c.previousReadPosition()).zigzag(c.newReadPosition() - c.previousReadPosition());
        out.zigzag(c.visibilityMillis());
        out.rising(c.fresh(), c.previousReadPosition()).rising(c.retries(), 0);
        writeKeys(out, c.keys(), c.previousReadPosition());
        out.rising(c.delays().offsets(), c.previousReadPosition());
        long before = 0;
        for (long due : c.delays().dueMillis()) {
            out.zigzag(due - before);
            before = due;
        }
    }

    static Command.Grant read(ByteReader in) {
        int groupId = in.integer();
        long generation = in.zigzag();
        long planVersion = in.zigzag();
        long previousReadPosition = in.zigzag();
        long newReadPosition = previousReadPosition + in.zigzag();
        long visibilityMillis = in.zigzag();
        return new Command.Grant(
                groupId,
                generation,
                planVersion,
                previousReadPosition,
                newReadPosition,
                in.rising(previousReadPosition),
                in.rising(0),
                readKeys(in, previousReadPosition),
                visibilityMillis,
                readDelays(in, previousReadPosition));
    }

    private static DelayPlan readDelays(ByteReader in, long previousReadPosition) {
        long[] offsets = in.rising(previousReadPosition);
        if (offsets.length == 0) {
            return DelayPlan.NONE;
        }
        long[] due = new long[offsets.length];
        long before = 0;
        for (int i = 0; i < due.length; i++) {
            before += in.zigzag();
            due[i] = before;
        }
        return new DelayPlan(offsets, due);
    }

    private static void writeKeys(ByteWriter out, KeyPlan keys, long previousReadPosition) {
        if (keys.isEmpty()) {
            out.u8(NO_KEYS);
            return;
        }
        Map<Long, Integer> subjects = subjects(keys);
        boolean hasThird = Stream.concat(keys.fresh().stream(), keys.unblockedOrders().stream())
                .anyMatch(order -> order.thirdKey() != 0);
        out.u8(hasThird ? THIRD_KEYS : KEYS).varint(subjects.size());
        subjects.keySet().forEach(out::i64);
        writeOrders(out, keys.fresh(), subjects, hasThird);
        out.rising(keys.unblocked(), 0);
        writeOrders(out, keys.unblockedOrders(), subjects, hasThird);
        out.varint(keys.blocks().size());
        for (BlockedKey block : keys.blocks()) {
            out.varint(subjects.getOrDefault(block.subject(), 0))
                    .i64(block.key())
                    .zigzag(block.offset() - previousReadPosition);
        }
    }

    private static Map<Long, Integer> subjects(KeyPlan keys) {
        TreeSet<Long> hashes = new TreeSet<>();
        keys.fresh().forEach(order -> hashes.add(order.subject()));
        keys.unblockedOrders().forEach(order -> hashes.add(order.subject()));
        keys.blocks().forEach(block -> hashes.add(block.subject()));
        Map<Long, Integer> subjects = new TreeMap<>();
        hashes.forEach(hash -> subjects.put(hash, subjects.size()));
        return subjects;
    }

    private static void writeOrders(
            ByteWriter out, List<KeyOrder> orders, Map<Long, Integer> subjects, boolean hasThird) {
        out.varint(orders.size());
        for (KeyOrder order : orders) {
            int subject = subjects.getOrDefault(order.subject(), 0);
            out.varint(((long) subject << 1) | (order.oldKey() != 0 ? HAS_OLD_KEY : 0))
                    .i64(order.key());
            if (order.oldKey() != 0) {
                out.i64(order.oldKey());
            }
            if (hasThird) {
                out.zigzag(order.thirdKey());
            }
        }
    }

    private static KeyPlan readKeys(ByteReader in, long previousReadPosition) {
        int form = in.u8();
        if (form == NO_KEYS) {
            return KeyPlan.NONE;
        }
        if (form != KEYS && form != THIRD_KEYS) {
            throw new UnknownFormatException("form of a grant's keys", form, "0 to 2");
        }
        long[] subjects = new long[in.count("subjects", Long.BYTES)];
        for (int i = 0; i < subjects.length; i++) {
            subjects[i] = in.i64();
        }
        List<KeyOrder> fresh = readOrders(in, subjects, form == THIRD_KEYS);
        long[] unblocked = in.rising(0);
        List<KeyOrder> unblockedOrders = readOrders(in, subjects, form == THIRD_KEYS);
        List<BlockedKey> blocks = in.list("blocked keys", 10, () -> {
            long subject = subjects[in.bounded("a subject", subjects.length - 1)];
            return new BlockedKey(in.i64(), previousReadPosition + in.zigzag(), subject);
        });
        return new KeyPlan(fresh, unblocked, unblockedOrders, blocks);
    }

    private static List<KeyOrder> readOrders(ByteReader in, long[] subjects, boolean hasThird) {
        return in.list("keys", 9, () -> {
            int head = in.bounded("a subject", 2 * (subjects.length - 1) + 1);
            return new KeyOrder(
                    in.i64(),
                    (head & HAS_OLD_KEY) != 0 ? in.i64() : 0,
                    subjects[head >>> 1],
                    hasThird ? in.zigzag() : 0);
        });
    }
}
