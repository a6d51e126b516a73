package dev.penstock.base.status;

import dev.penstock.base.Build;
import dev.penstock.base.ports.DiskReport;
import dev.penstock.base.ports.LeaderView.Role;
import dev.penstock.base.tls.CertificateEnd;
import dev.penstock.storage.model.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Builds the status of a node for tests. It begins as a healthy follower of n1 in a cluster of n1, n2 and n3. */
public final class Statuses {

    public static final long NOW_MILLIS = Instant.parse("2026-11-21T10:00:00Z").toEpochMilli();
    public static final long GIB = 1L << 30;
    public static final List<String> THREE = List.of("n1", "n2", "n3");

    private static final LogSummary.SourcePosition POSITION = new LogSummary.SourcePosition("0/10", Optional.of("0/8"));

    private Role role = Role.FOLLOWER;
    private long term = 3;
    private Optional<String> leader = Optional.of("n1");
    private long applied = 120;
    private Program program = new Program(new Build("0.2.0", "1a2b3c4d"), 5, 5, 60_000);
    private DiskReport disk = new DiskReport(100 * GIB, 60 * GIB, GIB, GIB, false, OptionalLong.empty());
    private DiskSpeed speed = DiskSpeed.FAST;
    private HttpReport http = new HttpReport(CertificateEnd.NONE, false, List.of(), 0);
    private String digest = "00ff";
    private long wallMillis = NOW_MILLIS;
    private CertificateEnd raftCertificate = CertificateEnd.NONE;
    private boolean member = true;
    private boolean keysReadable = true;
    private List<String> peers = THREE;
    private List<String> moved = List.of();
    private List<String> silent = List.of();
    private List<String> unreachable = List.of();
    private final Map<Worker, Failure> obstacles = new HashMap<>();
    private final Map<String, SourceReport> sources = new TreeMap<>();
    private final Map<String, LogSummary.SourcePosition> positions =
            new TreeMap<>(Map.of("main", POSITION, "shop", POSITION));

    private Statuses() {}

    public static Statuses follower() {
        return new Statuses();
    }

    /** It reads the sources main and shop. */
    public static Statuses leader() {
        Statuses status = new Statuses();
        status.role = Role.LEADER;
        return status.source("main", "streaming", "ok").source("shop", "streaming", "ok");
    }

    /** A node that knows no leader. */
    public static Statuses candidate() {
        Statuses status = new Statuses();
        status.role = Role.CANDIDATE;
        status.leader = Optional.empty();
        return status;
    }

    public Statuses under(String leaderId, long inTerm) {
        leader = Optional.of(leaderId);
        term = inTerm;
        return this;
    }

    public Statuses applied(long index) {
        applied = index;
        return this;
    }

    public Statuses level(int level, int formedAt, long upMillis) {
        program = new Program(program.build(), level, formedAt, upMillis);
        return this;
    }

    /** Of 100 GiB, with a limit of 1 GiB. */
    public Statuses free(long bytes) {
        disk = new DiskReport(100 * GIB, bytes, GIB, GIB, bytes < GIB, OptionalLong.empty());
        return this;
    }

    public Statuses fullIn(Duration time) {
        disk = new DiskReport(100 * GIB, disk.freeBytes(), GIB, GIB, false, OptionalLong.of(time.toMillis()));
        return this;
    }

    public Statuses speed(DiskSpeed measured) {
        speed = measured;
        return this;
    }

    public Statuses http(HttpReport report) {
        http = report;
        return this;
    }

    public Statuses digest(String value) {
        digest = value;
        return this;
    }

    public Statuses clock(long millis) {
        wallMillis = millis;
        return this;
    }

    public Statuses raftCertificateEndsIn(Duration time) {
        return raftAuthorityEndsIn("", time);
    }

    public Statuses raftAuthorityEndsIn(String authority, Duration time) {
        raftCertificate = new CertificateEnd(NOW_MILLIS / 1_000 + time.toSeconds(), authority);
        return this;
    }

    public Statuses noMember() {
        member = false;
        return this;
    }

    public Statuses wrongMasterKey() {
        keysReadable = false;
        return this;
    }

    public Statuses moved(String... ids) {
        moved = List.of(ids);
        return this;
    }

    public Statuses peers(String... ids) {
        peers = List.of(ids);
        return this;
    }

    public Statuses silent(String... ids) {
        silent = List.of(ids);
        return this;
    }

    public Statuses unreachable(String... ids) {
        unreachable = List.of(ids);
        return this;
    }

    public Statuses failing(Worker.Kind kind, String name) {
        obstacles.put(new Worker(kind, name), Failure.of("its cause").quoting(" (quoted)"));
        return this;
    }

    public Statuses source(String name, String state, String code) {
        return source(name, new SourceReport(progress(state, code, 0, List.of()), SourceMeasures.UNKNOWN, Map.of()));
    }

    public Statuses source(String name, SourceReport report) {
        sources.put(name, report);
        return this;
    }

    public Statuses withoutSources() {
        sources.clear();
        positions.clear();
        return this;
    }

    public static SourceProgress progress(String state, String code, long lagBytes, List<String> uncovered) {
        return new SourceProgress(
                state, code, "0/10", "0/20", lagBytes, 2, uncovered, Failure.of(code.equals("ok") ? "" : "its cause"));
    }

    public NodeStatus build() {
        LogSummary log =
                new LogSummary(List.of(new LogSummary.StreamEnd(1, "main", 4_711, digest)), positions, Map.of());
        Details details = new Details(
                wallMillis,
                true,
                keysReadable,
                disk,
                speed,
                http,
                raftCertificate,
                new MemberView(member, peers, moved, THREE, silent, unreachable),
                obstacles);
        return new NodeStatus(
                new Progress(role, term, leader, applied, applied), program, !disk.full(), log, sources, details);
    }
}
