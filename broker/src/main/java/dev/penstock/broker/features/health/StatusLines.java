package dev.penstock.broker.features.health;

import dev.penstock.base.Build;
import dev.penstock.base.ports.DiskReport;
import dev.penstock.base.ports.LeaderView.Role;
import dev.penstock.base.status.Details;
import dev.penstock.base.status.DiskSpeed;
import dev.penstock.base.status.HttpReport;
import dev.penstock.base.status.LogSummary;
import dev.penstock.base.status.LogSummary.SourcePosition;
import dev.penstock.base.status.LogSummary.StreamEnd;
import dev.penstock.base.status.MemberView;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Program;
import dev.penstock.base.status.Progress;
import dev.penstock.base.tls.CertificateEnd;
import dev.penstock.broker.features.members.KeyValueLines;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A {@link NodeStatus} as the lines that nodes exchange ({@link KeyValueLines}). Nodes of two versions read them during an upgrade,
 * so a released line keeps its form, and a node ignores those that it does not know. Pure.
 */
public final class StatusLines {

    public static final String APPLIED = "applied";
    public static final String SKIPPED = "skipped.";

    private static final String LEVEL = "level";
    private static final String BOUND = "bound.";
    private static final String LAST = "last.";
    private static final String STREAM = "stream.";

    private static final String WALL = "wall_ms";

    private StatusLines() {}

    // ---- writing ----

    public static Map<String, String> write(NodeStatus status) {
        Map<String, String> lines = new LinkedHashMap<>();
        Progress raft = status.raft();
        lines.put("role", raft.role().name());
        lines.put("term", Long.toString(raft.term()));
        lines.put("commit", Long.toString(raft.commitIndex()));
        raft.leader().ifPresent(leader -> lines.put("leader", leader));
        lines.put(APPLIED, Long.toString(raft.appliedIndex()));
        write(lines, status.program());
        lines.put("room", Boolean.toString(status.hasRoom()));
        write(lines, status.log());
        status.sources().forEach((name, source) -> SourceLine.write(lines, name, source));
        write(lines, status.details());
        return lines;
    }

    private static void write(Map<String, String> lines, Program program) {
        lines.put("version", program.build().version());
        lines.put("build-commit", program.build().commit());
        lines.put(LEVEL, Integer.toString(program.featureLevel()));
        lines.put("formed_at_level", Integer.toString(program.formedAtLevel()));
        lines.put("up_ms", Long.toString(program.upMillis()));
    }

    private static void write(Map<String, String> lines, LogSummary log) {
        log.sources().forEach((name, position) -> {
            lines.put(BOUND + name, position.bound());
            position.last().ifPresent(last -> lines.put(LAST + name, last));
        });
        log.skipped().forEach((index, term) -> lines.put(SKIPPED + index, Long.toString(term)));
        for (StreamEnd stream : log.streams()) {
            lines.put(
                    STREAM + stream.id(),
                    KeyValueLines.joined(List.of(stream.name(), Long.toString(stream.end()), stream.digest())));
        }
    }

    private static void write(Map<String, String> lines, Details details) {
        lines.put(WALL, Long.toString(details.wallMillis()));
        lines.put("caught_up", Boolean.toString(details.caughtUp()));
        lines.put("keys_readable", Boolean.toString(details.keysReadable()));
        DiskReport disk = details.disk();
        lines.put(
                "disk",
                KeyValueLines.numbers(
                        disk.totalBytes(),
                        disk.freeBytes(),
                        disk.dataBytes(),
                        disk.minFreeBytes(),
                        disk.fullInMillis().orElse(-1)));
        lines.put("disk_stalled", Boolean.toString(details.speed().stalled()));
        lines.put("disk_slow", Boolean.toString(details.speed().slow()));
        lines.put("disk_wait_ms", Long.toString(details.speed().waitMillis()));
        HttpReport http = details.http();
        write(lines, "http_tls", http.certificate());
        lines.put("http_tls_reload_fails", Boolean.toString(http.reloadFails()));
        lines.put("http_limits", KeyValueLines.joined(http.limitsReached()));
        lines.put("http_denied", Long.toString(http.denied()));
        write(lines, "raft_tls", details.raftCertificate());
        MemberView members = details.membership();
        lines.put("is_member", Boolean.toString(members.isMember()));
        lines.put("peers", KeyValueLines.joined(members.peers()));
        lines.put("moved", KeyValueLines.joined(members.moved()));
        lines.put("voters", KeyValueLines.joined(members.voters()));
        lines.put("silent", KeyValueLines.joined(members.silent()));
        lines.put("unreachable", KeyValueLines.joined(members.unreachable()));
        ObstacleLines.write(lines, details.obstacles());
    }

    private static void write(Map<String, String> lines, String port, CertificateEnd end) {
        lines.put(port + "_expiry", Long.toString(end.seconds()));
        lines.put(port + "_authority", KeyValueLines.joined(List.of(end.authority())));
    }

    // ---- reading ----

    /** Throws {@link IllegalArgumentException} if the lines are not a status. */
    public static NodeStatus read(Map<String, String> lines) {
        Progress raft = new Progress(
                Role.valueOf(KeyValueLines.required(lines, "role")),
                number(lines, "term"),
                Optional.ofNullable(lines.get("leader")),
                number(lines, APPLIED),
                number(lines, "commit"));
        Program program = new Program(
                new Build(KeyValueLines.required(lines, "version"), KeyValueLines.required(lines, "build-commit")),
                Integer.parseInt(KeyValueLines.required(lines, LEVEL)),
                Integer.parseInt(KeyValueLines.required(lines, "formed_at_level")),
                number(lines, "up_ms"));
        boolean hasRoom = flag(lines, "room");
        return new NodeStatus(raft, program, hasRoom, log(lines), SourceLine.read(lines), details(lines, hasRoom));
    }

    private static LogSummary log(Map<String, String> lines) {
        List<StreamEnd> streams = new ArrayList<>();
        KeyValueLines.withPrefix(lines, STREAM).forEach((id, line) -> {
            List<String> values = KeyValueLines.parted(line, 3);
            streams.add(
                    new StreamEnd(Integer.parseInt(id), values.get(0), Long.parseLong(values.get(1)), values.get(2)));
        });
        Map<String, SourcePosition> sources = new LinkedHashMap<>();
        KeyValueLines.withPrefix(lines, BOUND)
                .forEach((name, bound) ->
                        sources.put(name, new SourcePosition(bound, Optional.ofNullable(lines.get(LAST + name)))));
        Map<Long, Long> skipped = new HashMap<>();
        KeyValueLines.withPrefix(lines, SKIPPED)
                .forEach((index, term) -> skipped.put(Long.parseLong(index), Long.parseLong(term)));
        return new LogSummary(streams, sources, skipped);
    }

    private static Details details(Map<String, String> lines, boolean hasRoom) {
        long[] disk = KeyValueLines.numbers(KeyValueLines.required(lines, "disk"), 5);
        return new Details(
                number(lines, WALL),
                flag(lines, "caught_up"),
                flag(lines, "keys_readable"),
                new DiskReport(
                        disk[0],
                        disk[1],
                        disk[2],
                        disk[3],
                        !hasRoom,
                        disk[4] < 0 ? OptionalLong.empty() : OptionalLong.of(disk[4])),
                new DiskSpeed(flag(lines, "disk_stalled"), flag(lines, "disk_slow"), number(lines, "disk_wait_ms")),
                new HttpReport(
                        certificate(lines, "http_tls"),
                        flag(lines, "http_tls_reload_fails"),
                        names(lines, "http_limits"),
                        number(lines, "http_denied")),
                certificate(lines, "raft_tls"),
                new MemberView(
                        flag(lines, "is_member"),
                        names(lines, "peers"),
                        names(lines, "moved"),
                        names(lines, "voters"),
                        names(lines, "silent"),
                        names(lines, "unreachable")),
                ObstacleLines.read(lines));
    }

    private static CertificateEnd certificate(Map<String, String> lines, String port) {
        return new CertificateEnd(number(lines, port + "_expiry"), String.join("", names(lines, port + "_authority")));
    }

    private static long number(Map<String, String> lines, String key) {
        return Long.parseLong(lines.getOrDefault(key, "0"));
    }

    private static boolean flag(Map<String, String> lines, String key) {
        return Boolean.parseBoolean(lines.get(key));
    }

    private static List<String> names(Map<String, String> lines, String key) {
        return KeyValueLines.parted(lines.getOrDefault(key, ""));
    }
}
