package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.Takeover;
import java.util.Map;
import java.util.TreeMap;

/** The {@link Takeover}, a single row that is absent once it is complete. Key {@code 29}. */
public final class TakeoverTable {

    private TakeoverTable() {}

    public static Takeover get(KeyReader reader) {
        byte[] value = reader.get(ColumnFamily.STATE, RowKey.of(RowKey.TAKEOVER));
        if (value == null) {
            return Takeover.COMPLETE;
        }
        ByteReader in = RowValue.read("takeover row", value);
        boolean paused = in.flag("pause of the cluster");
        Map<String, SlotClaim> slots = new TreeMap<>();
        for (int left = in.count("claims to slots", 2); left > 0; left--) {
            slots.put(in.text(), in.coded("claim to a slot", SlotClaim.values()));
        }
        in.finish();
        return new Takeover(paused, slots);
    }

    public static void setPaused(Transaction tx, boolean paused) {
        Takeover before = get(tx);
        replace(tx, before, new Takeover(paused, before.slots()));
    }

    public static void setClaim(Transaction tx, String source, SlotClaim claim) {
        Takeover before = get(tx);
        replace(tx, before, before.withClaim(source, claim));
    }

    private static void replace(Transaction tx, Takeover before, Takeover after) {
        byte[] key = RowKey.of(RowKey.TAKEOVER);
        if (!after.equals(Takeover.COMPLETE)) {
            ByteWriter out =
                    RowValue.write(32).flag(after.paused()).varint(after.slots().size());
            new TreeMap<>(after.slots())
                    .forEach((source, claim) -> out.text(source).u8(claim.code()));
            tx.upsert(ColumnFamily.STATE, key, out.toBytes());
        } else if (!before.equals(Takeover.COMPLETE)) {
            tx.deleteExisting(ColumnFamily.STATE, key);
        }
    }
}
