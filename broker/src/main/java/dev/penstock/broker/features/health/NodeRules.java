package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.ports.DiskReport;
import dev.penstock.base.status.Details;
import dev.penstock.base.status.DiskSpeed;
import dev.penstock.base.status.HttpReport;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.tls.CertificateEnd;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Rules for what a node knows of itself: its disk, its certificates and its HTTP port. Pure. */
public final class NodeRules {

    /** A renewed Raft certificate must be signed by the cluster's authority, which takes longer to arrange. */
    private static final long RAFT_NOTICE_MILLIS = TimeUnit.DAYS.toMillis(30);

    private static final long HTTP_NOTICE_MILLIS = TimeUnit.DAYS.toMillis(14);

    /** A fifth of a large disk lasts long, so a low disk must also be near {@code storage.min_free}. */
    private static final int LOW_PERCENT = 20;

    private static final int LOW_TIMES_MIN_FREE = 3;

    /** More than one a second. */
    private static final long MANY_DENIED = HttpReport.WINDOW_SECONDS;

    private NodeRules() {}

    static List<Finding> evaluate(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        view.nodes().forEach((id, seen) -> {
            space(id, seen.status()).ifPresent(findings::add);
            Details details = seen.status().details();
            slowDisk(id, details.speed()).ifPresent(findings::add);
            certificates(id, details, view.wallMillis()).ifPresent(findings::add);
            findings.addAll(http(id, details.http()));
            if (!details.keysReadable()) {
                findings.add(wrongMasterKey(id));
            }
        });
        return findings;
    }

    private static Optional<Finding> space(String id, NodeStatus node) {
        if (!node.hasRoom()) {
            return Optional.of(new Finding(
                    AlertCode.DISK_FULL,
                    Subject.node(id),
                    "The disk of node " + id + " is too full to take new events as the leader" + needed(node.disk())
                            + ".",
                    Words.FREE_SPACE));
        }
        return filling(id, node.disk()).or(() -> low(id, node.disk()));
    }

    private static String needed(DiskReport disk) {
        return ": " + Words.bytes(disk.freeBytes()) + " are free, and it needs "
                + Words.bytes(DiskReport.resumeBytes(disk.minFreeBytes())) + " (storage.min_free and a tenth more)";
    }

    private static String free(DiskReport disk) {
        return Words.bytes(disk.freeBytes()) + " are free, and storage.min_free is " + Words.bytes(disk.minFreeBytes());
    }

    private static Optional<Finding> filling(String id, DiskReport disk) {
        return disk.fullInMillis().stream()
                .mapToObj(millis -> new Finding(
                        AlertCode.DISK_FILLING,
                        Subject.node(id),
                        "At its present rate the disk of node " + id + " is full in " + Words.duration(millis) + ": "
                                + free(disk) + ".",
                        Words.FREE_SPACE))
                .findFirst();
    }

    private static Optional<Finding> low(String id, DiskReport disk) {
        boolean low = disk.freeBytes() < disk.totalBytes() / 100 * LOW_PERCENT
                && disk.freeBytes() < LOW_TIMES_MIN_FREE * disk.minFreeBytes();
        return low
                ? Optional.of(new Finding(
                        AlertCode.DISK_LOW,
                        Subject.node(id),
                        "The disk of node " + id + " is nearly full: " + free(disk) + ".",
                        Words.FREE_SPACE))
                : Optional.empty();
    }

    private static Optional<Finding> slowDisk(String id, DiskSpeed speed) {
        return speed.slow()
                ? Optional.of(new Finding(
                        AlertCode.DISK_SLOW,
                        Subject.node(id),
                        "A recent write to the disk of node " + id + " took " + Words.duration(speed.waitMillis())
                                + ".",
                        "If this lasts, look with `iostat -x 1` for other programs that use the disk, or give the node"
                                + " a faster one."))
                : Optional.empty();
    }

    private record Certificate(String setting, CertificateEnd end, long noticeMillis) {
        long expiryMillis() {
            return end.seconds() * 1_000;
        }
    }

    /** Of the node's two certificates, the one that needs renewal and ends first. */
    private static Optional<Finding> certificates(String id, Details details, long wallMillis) {
        return Stream.of(
                        new Certificate("raft.tls", details.raftCertificate(), RAFT_NOTICE_MILLIS),
                        new Certificate("http.tls", details.http().certificate(), HTTP_NOTICE_MILLIS))
                .filter(one -> one.expiryMillis() > 0 && one.expiryMillis() - wallMillis < one.noticeMillis)
                .min(Comparator.comparingLong(Certificate::expiryMillis))
                .map(one -> expiry(id, one, wallMillis));
    }

    private static Finding expiry(String id, Certificate certificate, long wallMillis) {
        boolean expired = certificate.expiryMillis() <= wallMillis;
        String authority = certificate.end.authority();
        String renewal = authority.isEmpty()
                ? " `penstock certificates --nodes " + id + "` issues a certificate from the cluster's authority."
                : " Renew that authority first, because a new certificate from it would end with it (docs/production/security.md#replace-the-authority).";
        return new Finding(
                expired ? AlertCode.CERTIFICATE_EXPIRED : AlertCode.CERTIFICATE_EXPIRING,
                Subject.node(id),
                (authority.isEmpty() ? "The certificate in " : "The authority " + authority + " of the certificate in ")
                        + certificate.setting + " of node " + id
                        + (expired ? " expired at " : " expires at ") + Instant.ofEpochMilli(certificate.expiryMillis())
                        + ".",
                "Replace the files in " + certificate.setting + "; the node reads them without a restart." + renewal,
                expired ? certificate.expiryMillis() : 0);
    }

    private static List<Finding> http(String id, HttpReport http) {
        List<Finding> findings = new ArrayList<>();
        if (http.reloadFails()) {
            findings.add(new Finding(
                    AlertCode.CERTIFICATE_UNUSABLE,
                    Subject.node(id),
                    "Node " + id
                            + " cannot use the changed files in http.tls, and continues with the previous certificate.",
                    "Correct the files before the node restarts; its log has the cause."));
        }
        findings.addAll(limits(id, http));
        if (http.denied() > MANY_DENIED) {
            findings.add(new Finding(
                    AlertCode.REQUESTS_DENIED,
                    Subject.node(id),
                    "Node " + id + " has denied " + Words.count(http.denied(), "request") + " within "
                            + HttpReport.WINDOW_SECONDS + " seconds, because of a wrong key or a missing scope.",
                    "Find the client with `penstock audit --denied`."));
        }
        return findings;
    }

    private static Finding wrongMasterKey(String id) {
        return new Finding(
                AlertCode.MASTER_KEY_WRONG,
                Subject.node(id),
                "Node " + id + " cannot open the cluster's keys, so it refuses the clients that use them.",
                "Give it the `cluster.master_key` of the other nodes, and restart it.");
    }

    private static List<Finding> limits(String id, HttpReport http) {
        List<Finding> findings = new ArrayList<>();
        List<String> limits = new ArrayList<>(http.limitsReached());
        if (limits.remove("pulse_message")) {
            findings.add(new Finding(
                    AlertCode.PULSE_MESSAGE_TOO_LARGE,
                    Subject.node(id),
                    "Node " + id
                            + " cannot send an event to a client of Prisma Pulse, because the message exceeds an eighth of its heap.",
                    "A named stream waits before this event; the node's log has the name and the offset. Omit the large field"
                            + " in the client, give the nodes a larger heap, or seek past the event."));
        }
        if (!limits.isEmpty()) {
            findings.add(new Finding(
                    AlertCode.LIMIT_REACHED,
                    Subject.node(id),
                    "Node " + id + " refuses clients that reach these limits: " + Words.names(limits) + ".",
                    "Change the clients, or raise the limit in the node's configuration."));
        }
        return findings;
    }
}
