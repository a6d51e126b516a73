package dev.penstock.storage.codec;

import dev.penstock.storage.model.Outages;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The stored form of {@link Outages}. Stateless. */
public final class OutageCodec {

    private OutageCodec() {}

    public static ByteWriter write(ByteWriter out, Outages outages) {
        out.varint(outages.totalMillis()).varint(outages.latest().size());
        outages.latest()
                .forEach(one -> out.varint(one.index()).varint(one.atMillis()).varint(one.millis()));
        return writeClocks(out, outages.clocks());
    }

    public static Outages read(ByteReader in) {
        long totalMillis = in.varint();
        List<Outages.Outage> latest = new ArrayList<>();
        for (long left = in.varint(); left > 0; left--) {
            latest.add(new Outages.Outage(in.varint(), in.varint(), in.varint()));
        }
        return new Outages(totalMillis, latest, readClocks(in));
    }

    public static ByteWriter writeClocks(ByteWriter out, SortedMap<String, Long> clocks) {
        out.varint(clocks.size());
        clocks.forEach((node, millis) -> out.text(node).zigzag(millis));
        return out;
    }

    public static SortedMap<String, Long> readClocks(ByteReader in) {
        SortedMap<String, Long> clocks = new TreeMap<>();
        for (long left = in.varint(); left != 0; left--) {
            clocks.put(in.text(), in.zigzag());
        }
        return clocks;
    }
}
