package dev.penstock.replicator.doctor;

import dev.penstock.replicator.doctor.DatabaseState.Server;
import dev.penstock.replicator.doctor.DatabaseState.Slot;
import dev.penstock.replicator.doctor.DatabaseState.StandbySlot;
import java.util.Arrays;
import java.util.List;

/** Checks the effects of a fail-over of Postgres on the stream. Pure. */
final class StandbyChecks {

    private static final int FIRST_WITH_FAILOVER_SLOTS = 170_000;

    private StandbyChecks() {}

    static Finding synchronous(Server server) {
        String names = server.synchronousStandbyNames();
        if (names.isEmpty()) {
            return Finding.ok(Check.SYNCHRONOUS_STANDBYS, "none");
        }
        String found = "synchronous_standby_names = " + names;
        if (names.contains("*")) {
            return Finding.fail(
                    Check.SYNCHRONOUS_STANDBYS,
                    found,
                    "Postgres takes Penstock's connection for a standby as well: the application's commits wait for it,"
                            + " some for 10 seconds, and for ever when no node reads the slot",
                    Fix.byHand(
                            "name the standbys, by the application_name in their primary_conninfo",
                            "ALTER SYSTEM SET synchronous_standby_names = 'FIRST 1 (…)'",
                            "SELECT pg_reload_conf()"));
        }
        if (!server.synchronizedStandbySlots().isEmpty()) {
            return Finding.ok(
                    Check.SYNCHRONOUS_STANDBYS,
                    found
                            + "; the stream waits for the standbys too, but an event can still arrive a moment before its row is visible on the primary");
        }
        return Finding.warn(
                Check.SYNCHRONOUS_STANDBYS,
                found,
                "a commit is streamed as soon as it is on the primary's disk: an event can arrive before its row is visible"
                        + " on the primary, so a consumer that looks the row up may find none, or its old values."
                        + " The event also outlives the commit if the primary dies in between",
                server.version() >= FIRST_WITH_FAILOVER_SLOTS
                        ? Fix.byHand(
                                "name the standbys' slots, so that the stream waits for them",
                                "ALTER SYSTEM SET synchronized_standby_slots = '…'",
                                "SELECT pg_reload_conf()")
                        : Fix.byHand(
                                "from Postgres 17 on synchronized_standby_slots makes the stream wait for standbys"));
    }

    static Finding failover(Target target, DatabaseState database) {
        Server server = database.server();
        if (server.version() < FIRST_WITH_FAILOVER_SLOTS) {
            return Finding.ok(
                    Check.FAILOVER,
                    "failover slots need Postgres 17: after a fail-over to a standby the slot is gone, unless the provider or"
                            + " an extension keeps it");
        }
        // Penstock creates a missing slot as a failover slot.
        boolean marked = database.slot().map(Slot::failover).orElse(true);
        // Only slots with a reader may be named: for any other Postgres would hold the stream back for ever.
        List<String> running = database.standbySlots().stream()
                .filter(StandbySlot::active)
                .map(StandbySlot::name)
                .toList();
        List<String> awaited = names(server.synchronizedStandbySlots());
        if (marked && !running.containsAll(awaited)) {
            return holdsBack(running, awaited);
        }
        if (database.standbySlots().isEmpty()) {
            return Finding.ok(Check.FAILOVER, "no standby that has a slot here");
        }
        if (marked && !awaited.isEmpty()) {
            return Finding.ok(
                    Check.FAILOVER, "failover slot; the stream waits for " + server.synchronizedStandbySlots());
        }
        String lacks = marked ? "the slot is a failover slot" : "the slot is not a failover slot";
        return Finding.warn(
                Check.FAILOVER,
                "standbys with a slot: "
                        + ListText.some(database.standbySlots().stream()
                                .map(StandbySlot::name)
                                .toList())
                        + "; " + lacks + (awaited.isEmpty() ? "; synchronized_standby_slots is empty" : ""),
                "after a fail-over the slot would be gone, or the new primary would lack what was already streamed",
                remedy(target, marked, running));
    }

    private static Fix remedy(Target target, boolean marked, List<String> running) {
        String text = (marked
                        ? ""
                        : "while no node reads the slot, on a replication connection (psql"
                                + " \"… replication=database\"): ALTER_REPLICATION_SLOT "
                                + SqlText.identifier(target.slot()) + " (FAILOVER true); ")
                + "on the standby sync_replication_slots = on, hot_standby_feedback = on,"
                + " primary_slot_name and a dbname in primary_conninfo; on the primary";
        return running.isEmpty()
                ? Fix.byHand(text + ", when the standby runs, its slot in synchronized_standby_slots")
                : Fix.byHand(text, awaiting(running), Fix.RELOAD);
    }

    private static Finding holdsBack(List<String> running, List<String> awaited) {
        List<String> missing =
                awaited.stream().filter(name -> !running.contains(name)).toList();
        return Finding.fail(
                Check.FAILOVER,
                "synchronized_standby_slots names " + ListText.some(missing) + ", which no standby reads",
                "Postgres holds all changes back until each standby that is named there has them: none arrives",
                Fix.byHand(
                        "start that standby, or take it out of the setting",
                        awaiting(awaited.stream().filter(running::contains).toList()),
                        Fix.RELOAD));
    }

    private static String awaiting(List<String> slots) {
        return "ALTER SYSTEM SET synchronized_standby_slots = " + SqlText.literal(String.join(", ", slots));
    }

    private static List<String> names(String setting) {
        return Arrays.stream(setting.split(",", -1))
                .map(name -> name.replace('"', ' ').strip())
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
