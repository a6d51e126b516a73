package dev.penstock.broker.features.health.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.base.Build;
import dev.penstock.broker.base.ports.DiskReport;
import dev.penstock.broker.base.status.ClusterReport;
import dev.penstock.broker.base.status.Details;
import dev.penstock.broker.base.status.LogSummary;
import dev.penstock.broker.base.status.NodeStatus;
import dev.penstock.broker.base.status.Program;
import dev.penstock.broker.base.status.Progress;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.features.groups.api.GroupResponses;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes a node of {@code GET /v1/cluster}. What a node does not report is {@code null}; released members are 0 instead. */
final class NodeJson {

    private NodeJson() {}

    static void write(JsonGenerator out, ClusterReport.Node node) throws IOException {
        Optional<NodeStatus> status = node.status();
        Optional<Progress> raft = status.map(NodeStatus::raft);
        out.writeStartObject();
        out.writeStringField("id", node.id());
        out.writeStringField("http", node.http());
        out.writeStringField(
                "role",
                raft.map(said -> said.role().name().toLowerCase(Locale.ROOT)).orElse("down"));
        out.writeNumberField("term", raft.map(Progress::term).orElse(0L));
        out.writeNumberField("applied_index", raft.map(Progress::appliedIndex).orElse(0L));
        out.writeNumberField("commit_index", raft.map(Progress::commitIndex).orElse(0L));
        List<LogSummary.StreamEnd> streams =
                status.map(said -> said.log().streams()).orElse(List.of());
        writeFirstStream(out, streams.stream().findFirst());
        Optional<Program> program = status.map(NodeStatus::program);
        writeNumber(out, "feature_level", program.map(said -> (long) said.featureLevel()));
        Optional<Build> build = program.flatMap(Program::build);
        out.writeStringField("version", build.map(Build::version).orElse(null));
        out.writeStringField("commit", build.map(Build::commit).orElse(null));
        out.writeBooleanField("in_step", node.inStep());
        writeNumber(out, "lag_entries", node.lagEntries().stream().boxed().findFirst());
        writeNumber(
                out,
                "uptime_seconds",
                program.map(Program::upMillis).filter(up -> up > 0).map(up -> up / 1_000));
        Optional<Details> details = status.flatMap(NodeStatus::details);
        writeDetails(out, details);
        writeStreams(out, details.isPresent() ? streams : List.of());
        out.writeEndObject();
    }

    private static void writeFirstStream(JsonGenerator out, Optional<LogSummary.StreamEnd> first) throws IOException {
        String end = Offsets.format(first.map(LogSummary.StreamEnd::end).orElse(0L));
        out.writeStringField("log_end_offset", end);
        if (first.isEmpty()) {
            out.writeNullField("digest");
            return;
        }
        out.writeObjectFieldStart("digest");
        out.writeStringField("offset", end);
        out.writeStringField("value", first.get().digest());
        out.writeEndObject();
    }

    private static void writeDetails(JsonGenerator out, Optional<Details> details) throws IOException {
        if (details.isPresent()) {
            DiskReport disk = details.get().disk();
            out.writeObjectFieldStart("disk");
            out.writeNumberField("free_bytes", disk.freeBytes());
            out.writeNumberField("total_bytes", disk.totalBytes());
            out.writeNumberField("min_free_bytes", disk.minFreeBytes());
            out.writeBooleanField("full", disk.full());
            out.writeBooleanField("stalled", details.get().speed().stalled());
            out.writeEndObject();
        } else {
            out.writeNullField("disk");
        }
        writeTime(out, "raft_certificate_expires_at", details.map(Details::raftCertificateExpirySeconds));
        writeTime(
                out,
                "http_certificate_expires_at",
                details.map(said -> said.http().certificateExpirySeconds()));
        writeIds(out, "peers", details.map(said -> said.membership().peers()));
        writeIds(out, "members", details.map(said -> said.membership().voters()));
    }

    private static void writeStreams(JsonGenerator out, List<LogSummary.StreamEnd> streams) throws IOException {
        out.writeArrayFieldStart("streams");
        for (LogSummary.StreamEnd stream : streams) {
            out.writeStartObject();
            out.writeStringField("name", stream.name());
            out.writeStringField("end_offset", Offsets.format(stream.end()));
            out.writeStringField("digest", stream.digest());
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void writeNumber(JsonGenerator out, String name, Optional<Long> number) throws IOException {
        if (number.isPresent()) {
            out.writeNumberField(name, number.get());
        } else {
            out.writeNullField(name);
        }
    }

    private static void writeTime(JsonGenerator out, String name, Optional<Long> seconds) throws IOException {
        out.writeStringField(
                name,
                seconds.filter(time -> time > 0)
                        .map(time -> Instant.ofEpochSecond(time).toString())
                        .orElse(null));
    }

    private static void writeIds(JsonGenerator out, String name, Optional<List<String>> ids) throws IOException {
        if (ids.isPresent()) {
            GroupResponses.writeTexts(out, name, ids.get());
        } else {
            out.writeNullField(name);
        }
    }
}
