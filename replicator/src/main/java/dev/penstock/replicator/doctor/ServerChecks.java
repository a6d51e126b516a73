package dev.penstock.replicator.doctor;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.replicator.doctor.DatabaseState.Server;

/** Checks version, recovery, settings that need a restart, clock and encoding. Pure. */
final class ServerChecks {

    /** Limit of the clock skew: ages of events are the difference of two machines' clocks. */
    private static final long MAX_SKEW_MILLIS = 5_000;

    private static final Fix TO_PRIMARY = Fix.byHand(
            "connect to the primary, or name all servers of which one is it: postgresql://user@host1,host2/database");

    private ServerChecks() {}

    static Finding version(Target target, Server server) {
        String found = ServerVersion.text(server.version());
        String flaw = ServerVersion.flaw(server.version());
        if (flaw.isEmpty()) {
            return Finding.ok(Check.SERVER_VERSION, found);
        }
        boolean isReadable = ServerVersion.isReadable(server.version());
        if (isReadable && target.options().getOrDefault(CaptureSettings.ACCEPT_DECODING_BUGS)) {
            return Finding.warn(
                    Check.SERVER_VERSION,
                    found + ", whose decoding bugs are accepted",
                    flaw,
                    Fix.byHand("until you have " + ServerVersion.EXPECTED
                            + ", alter publications and tables only while no other transaction is writing"));
        }
        return Finding.obstacle(
                "server_version",
                Check.SERVER_VERSION,
                found + ", expected " + ServerVersion.EXPECTED,
                flaw,
                Fix.byHand(
                        isReadable
                                ? "update the server, or accept this risk with --accept-decoding-bugs or the source's setting accept_decoding_bugs"
                                : "update the server"));
    }

    static Finding recovery(DatabaseState database) {
        Server server = database.server();
        if (!server.inRecovery()) {
            return Finding.ok(Check.RECOVERY, "not in recovery");
        }
        if (!ServerVersion.decodesOnStandby(server.version())) {
            return Finding.obstacle(
                    "standby",
                    Check.RECOVERY,
                    "a standby",
                    "before Postgres 16 a standby has no logical decoding, and nothing can be created on any",
                    TO_PRIMARY);
        }
        return Finding.obstacle(
                "standby",
                Check.RECOVERY,
                "a standby, hot_standby_feedback " + (server.hotStandbyFeedback() ? "on" : "off"),
                "publications and messages can only be written on the primary, and a slot on a standby is lost when the"
                        + " primary removes rows that it needs",
                TO_PRIMARY);
    }

    static Finding walLevel(DatabaseState database) {
        String found = database.server().walLevel();
        if (ServerVersion.switchesDecodingOn(database.server().version(), found)) {
            return Finding.ok(Check.WAL_LEVEL, found + "; Postgres makes it logical when the slot is created");
        }
        return found.equals("logical")
                ? Finding.ok(Check.WAL_LEVEL, found)
                : Finding.obstacle(
                        "wal_level",
                        Check.WAL_LEVEL,
                        found + ", expected logical",
                        "without it the WAL does not hold what logical decoding needs",
                        database.vendor().walLevel());
    }

    static Finding clock(Server server) {
        long skew = server.clockAheadMillis();
        String found = "the server's clock is " + Math.abs(skew) / 1000.0 + " s " + (skew < 0 ? "behind" : "ahead of")
                + " ours";
        return Math.abs(skew) <= MAX_SKEW_MILLIS
                ? Finding.ok(Check.CLOCK, found)
                : Finding.warn(
                        Check.CLOCK,
                        found,
                        "ages of events are wrong by that, and a time that you name means the server's",
                        Fix.byHand("have both machines follow a time server (NTP)"));
    }

    static Finding encoding(Server server) {
        return server.encoding().equals("SQL_ASCII")
                ? Finding.warn(
                        Check.ENCODING,
                        server.encoding(),
                        "Postgres does not know how text is encoded: what is not UTF-8 arrives damaged",
                        Fix.byHand("move the data to a database with the encoding UTF8"))
                : Finding.ok(Check.ENCODING, server.encoding());
    }
}
