package dev.penstock.replicator.doctor;

import dev.penstock.replicator.doctor.DatabaseState.OtherSlot;
import dev.penstock.replicator.doctor.DatabaseState.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Checks free slots and walsenders, limits of a slot's life, and other slots that fill the disk. Pure. */
final class CapacityChecks {

    private static final long MIN_KEEP_BYTES = 1L << 30;
    private static final long MIN_WAL_SENDER_TIMEOUT_MILLIS = 5_000;

    private CapacityChecks() {}

    static Finding free(DatabaseState database) {
        Server server = database.server();
        int slots = server.maxSlots() - server.usedSlots();
        int senders = server.maxWalSenders() - server.usedWalSenders();
        int neededSlots = database.slot().isPresent() ? 0 : 1;
        boolean beingRead =
                database.slot().filter(slot -> slot.activePid() != 0).isPresent();
        int neededSenders = beingRead ? 0 : 1;
        String found = Math.max(slots, 0) + " of " + server.maxSlots() + " slots and " + Math.max(senders, 0) + " of "
                + server.maxWalSenders() + " walsenders free";
        if (slots >= neededSlots && senders >= neededSenders) {
            return Finding.ok(Check.FREE_SLOTS, found);
        }
        List<String> more = new ArrayList<>();
        if (slots < neededSlots) {
            more.add("ALTER SYSTEM SET max_replication_slots = " + (server.maxSlots() + 5));
        }
        if (senders < neededSenders) {
            more.add("ALTER SYSTEM SET max_wal_senders = " + (server.maxWalSenders() + 5));
        }
        return Finding.obstacle(
                slots < neededSlots ? "too_many_slots" : "",
                Check.FREE_SLOTS,
                found,
                "a source takes one slot and one walsender",
                Fix.onRequest("drop a slot that nobody uses; or raise the limit, which needs a restart", more));
    }

    static List<Finding> limits(Server server) {
        List<Finding> findings = new ArrayList<>();
        long keep = server.slotKeepBytes();
        if (keep < 0) {
            findings.add(Finding.warn(
                    Check.SLOT_LIMITS,
                    "max_slot_wal_keep_size = -1: no limit",
                    "while no Penstock node reads the slot, WAL is kept until the database's disk is full (free disk space"
                            + " cannot be asked by SQL)",
                    Fix.byHand(
                            "set it to what the disk can spare: WAL per hour times the hours that a stop may last"
                                    + " (docs/get-started/postgres.md#wal-that-a-slot-retains)",
                            "ALTER SYSTEM SET max_slot_wal_keep_size = '50GB'",
                            Fix.RELOAD)));
        } else if (keep < MIN_KEEP_BYTES) {
            findings.add(Finding.warn(
                    Check.SLOT_LIMITS,
                    "max_slot_wal_keep_size = " + bytes(keep),
                    "a slot that is further behind is lost, and with it changes",
                    Fix.byHand(
                            "set it to WAL per hour times the hours that a stop may last"
                                    + " (docs/get-started/postgres.md#wal-that-a-slot-retains)",
                            "ALTER SYSTEM SET max_slot_wal_keep_size = '10GB'",
                            Fix.RELOAD)));
        }
        if (server.idleSlotSeconds() > 0) {
            findings.add(Finding.warn(
                    Check.SLOT_LIMITS,
                    "idle_replication_slot_timeout = " + server.idleSlotSeconds() + " s",
                    "a slot that nobody reads for that long is lost: Penstock must never be stopped for longer",
                    Fix.byHand("", "ALTER SYSTEM SET idle_replication_slot_timeout = 0", Fix.RELOAD)));
        }
        if (findings.isEmpty()) {
            findings.add(Finding.ok(
                    Check.SLOT_LIMITS,
                    "max_slot_wal_keep_size = " + bytes(keep) + ", no idle_replication_slot_timeout"));
        }
        return findings;
    }

    static Finding walSenderTimeout(Target target, DatabaseState database) {
        OptionalLong found = database.replication().walSenderTimeoutMillis();
        if (found.isEmpty()) {
            return Finding.skipped(Check.WAL_SENDER_TIMEOUT, "there is no replication connection to read it from");
        }
        long millis = found.getAsLong();
        String text = "wal_sender_timeout = " + millis + " ms on our connection";
        String why = "it decides how soon Postgres frees the slot after the leader has failed";
        if (millis == 0 || millis != target.walSenderTimeoutMillis()) {
            return Finding.fail(
                    Check.WAL_SENDER_TIMEOUT,
                    text + ", although we set " + target.walSenderTimeoutMillis() + " ms",
                    why,
                    Fix.byHand("let the role set it for its own connections"));
        }
        return millis < MIN_WAL_SENDER_TIMEOUT_MILLIS
                ? Finding.warn(
                        Check.WAL_SENDER_TIMEOUT,
                        text,
                        "below 5 s a busy network or a pause of the leader looks like its failure",
                        Fix.byHand("set source.wal_sender_timeout to 15s"))
                : Finding.ok(Check.WAL_SENDER_TIMEOUT, text);
    }

    static Finding otherSlots(DatabaseState database) {
        List<OtherSlot> idle =
                database.otherSlots().stream().filter(slot -> !slot.active()).toList();
        if (idle.isEmpty()) {
            return Finding.ok(
                    Check.OTHER_SLOTS,
                    database.otherSlots().isEmpty()
                            ? "no other logical slots"
                            : database.otherSlots().size() + " other logical slots, all being read");
        }
        return Finding.warn(
                Check.OTHER_SLOTS,
                "nobody reads " + idle.stream().map(CapacityChecks::described).collect(Collectors.joining(", ")),
                "a slot that nobody reads retains WAL until the disk is full, which stops the database, and Penstock with it",
                new Fix(
                        "if you made one for Penstock, name it as the source's slot; drop only those that nobody needs",
                        idle.stream()
                                .map(slot -> "SELECT pg_drop_replication_slot(" + SqlText.literal(slot.name()) + ")")
                                .toList(),
                        false));
    }

    private static String described(OtherSlot slot) {
        return slot.name() + " (database " + slot.database()
                + (slot.retainedBytes() < 0 ? "" : ", holds back " + bytes(slot.retainedBytes())) + ")";
    }

    private static String bytes(long bytes) {
        long mebibytes = bytes >> 20;
        return mebibytes >= 10 << 10 ? (mebibytes >> 10) + " GiB" : mebibytes + " MiB";
    }
}
