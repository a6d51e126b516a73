package dev.penstock.replicator.doctor;

import dev.penstock.replicator.doctor.DatabaseState.DryRun;
import dev.penstock.replicator.doctor.DatabaseState.Link;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Evaluates the facts, check by check. Pure. */
public final class Examination {

    /** Checks without which a dry run makes no sense. */
    private static final Set<Check> NEEDED_FOR_DRY_RUN = Set.of(
            Check.CONNECTION,
            Check.RECOVERY,
            Check.WAL_LEVEL,
            Check.REPLICATION_PRIVILEGE,
            Check.REPLICATION_CONNECTION,
            Check.FREE_SLOTS);

    private static final long SLOW_MILLIS = 5_000;

    private Examination() {}

    /** Finding without a connection to a Postgres; all other checks are skipped. */
    public static List<Finding> ofLink(Target target, Link link) {
        List<Finding> findings = new ArrayList<>();
        findings.add(ConnectionCheck.evaluate(target, link));
        for (Check check : Check.values()) {
            if (check != Check.CONNECTION && check.number() <= Check.DRY_RUN.number()) {
                findings.add(Finding.skipped(check, "there is no connection to a Postgres"));
            }
        }
        return findings;
    }

    public static boolean isUnreachable(Link link) {
        return ConnectionCheck.isUnreachable(link);
    }

    /** Findings of all checks but the dry run. */
    public static List<Finding> ofFacts(Target target, Link link, DatabaseState database) {
        List<Finding> findings = new ArrayList<>();
        findings.add(ConnectionCheck.evaluate(target, link));
        findings.add(ServerChecks.version(target, database.server()));
        findings.add(ServerChecks.recovery(database));
        findings.add(ServerChecks.walLevel(database));
        findings.add(RoleChecks.privilege(target, database));
        findings.add(RoleChecks.connection(database.replication()));
        findings.add(CapacityChecks.free(database));
        findings.addAll(CapacityChecks.limits(database.server()));
        findings.add(CapacityChecks.walSenderTimeout(target, database));
        findings.addAll(PublicationCheck.evaluate(target, database));
        findings.addAll(TableChecks.evaluate(target, database));
        findings.add(RoleChecks.select(target, database));
        findings.add(SlotChecks.slot(target, database));
        findings.add(SlotChecks.openTransactions(database));
        findings.add(StandbyChecks.synchronous(database.server()));
        findings.add(StandbyChecks.failover(target, database));
        findings.add(ServerChecks.clock(database.server()));
        findings.add(ServerChecks.encoding(database.server()));
        findings.add(CapacityChecks.otherSlots(database));
        return withPossibleFixes(database, findings);
    }

    /**
     * Findings that prevent the set-up of a source, which other nodes of its cluster may begin at the same time.
     *
     * @param standbyAllowed a standby will do if its version has logical decoding there
     */
    public static List<Finding> ofSetup(Target target, DatabaseState database, boolean standbyAllowed) {
        List<Finding> findings = new ArrayList<>();
        findings.add(ServerChecks.version(target, database.server()));
        if (!standbyAllowed || !ServerVersion.decodesOnStandby(database.server().version())) {
            findings.add(ServerChecks.recovery(database));
        }
        findings.add(ServerChecks.walLevel(database));
        findings.add(RoleChecks.privilege(target, database));
        findings.addAll(PublicationCheck.evaluate(target, database));
        findings.add(CapacityChecks.free(database));
        findings.add(SlotChecks.slot(target, database));
        findings.removeIf(finding -> finding.code().isEmpty());
        return withPossibleFixes(database, findings);
    }

    /** Findings about the requested tables whose changes would not arrive, although the publication exists. */
    public static List<Finding> ofUnpublished(Target target, DatabaseState database) {
        return database.publication().isEmpty() ? List.of() : PublicationCheck.ofRequested(target, database);
    }

    private static List<Finding> withPossibleFixes(DatabaseState database, List<Finding> findings) {
        return findings.stream()
                .map(finding -> finding.with(database.vendor().possible(finding.fix())))
                .toList();
    }

    /** Obstacle to a dry run; empty if it can run. */
    public static Optional<String> obstacleToDryRun(Target target, DatabaseState database, List<Finding> findings) {
        for (Finding finding : findings) {
            if (finding.status() == Finding.Status.FAIL && NEEDED_FOR_DRY_RUN.contains(finding.check())) {
                return Optional.of("first fix check " + finding.check().number() + ", "
                        + finding.check().title());
            }
        }
        if (database.publication().isEmpty()) {
            return Optional.of("there is no publication to read by");
        }
        boolean isRead = database.slot().filter(slot -> slot.activePid() != 0).isPresent();
        if (isRead
                && database.slot().filter(slot -> target.isOurs(slot.reader())).isPresent()) {
            return Optional.of("Penstock streams from here already: the test message would become one of its events");
        }
        if (database.server().maxSlots() - database.server().usedSlots() < 1) {
            return Optional.of("no slot is free for a temporary one");
        }
        return Optional.empty();
    }

    public static Finding ofDryRun(DryRun run) {
        if (run.refusal().isPresent()) {
            Refusal refusal = run.refusal().get();
            boolean blocked = refusal.code().equals("slot_creation_blocked");
            return new Finding(
                    Check.DRY_RUN,
                    blocked ? Finding.Status.WARN : Finding.Status.FAIL,
                    refusal.detail(),
                    "a temporary slot was created, read, and a test message awaited on it, as a source does",
                    Fix.byHand(
                            blocked
                                    ? "wait for the open transactions, or end them, then run this again"
                                    : "fix what the server reports, then run this again"));
        }
        String found = "a message came back through a temporary slot within " + run.millis() + " ms";
        return run.millis() < SLOW_MILLIS
                ? Finding.ok(Check.DRY_RUN, found)
                : Finding.warn(
                        Check.DRY_RUN,
                        found,
                        "events would be as late",
                        Fix.byHand("look for load on the server, or a slow network"));
    }

    public static Finding noDryRun(String reason) {
        return Finding.skipped(Check.DRY_RUN, reason);
    }

    /** @param unread number of committed changes that were not read */
    public static Finding ofDrained(String slot, long unread) {
        return unread == 0
                ? Finding.ok(Check.DRAINED, "all that was committed has been read from slot '" + slot + "'")
                : Finding.fail(
                        Check.DRAINED,
                        ListText.count((int) Math.min(unread, Integer.MAX_VALUE), "change") + " of slot '" + slot
                                + "' not read yet",
                        "they would be lost with this server",
                        Fix.byHand(
                                "end all writes, penstock sources resume, wait for 15 seconds, penstock sources pause,"
                                        + " then run this again"));
    }

    public static Finding notDrained(Refusal refusal) {
        return Finding.fail(
                Check.DRAINED,
                refusal.detail(),
                "only a slot that nobody reads can be asked what it still has",
                Fix.byHand("end all writes, wait for 15 seconds, penstock sources pause, then run this again"));
    }
}
