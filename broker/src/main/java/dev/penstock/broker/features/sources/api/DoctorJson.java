package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.doctor.Report;
import dev.penstock.replicator.postgres.TableList;
import dev.penstock.replicator.setup.FixResult;
import java.io.IOException;
import java.util.Locale;

/** Reports of the doctor and lists of tables as JSON, for the HTTP API and the command line. Stateless. */
public final class DoctorJson {

    private DoctorJson() {}

    public static ObjectNode report(SourceConfig source, Report report, FixResult fixes) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put(
                "database",
                source.jdbcUrl().replaceFirst("^jdbc:", "").replaceFirst("\\?.*", "") + " as " + source.user());
        root.put("server", report.server());
        report.vendor().ifPresent(vendor -> {
            root.put("see", vendor.page());
            vendor.notes().forEach(root.putArray("notes")::add);
        });
        root.put("reachable", !report.unreachable());
        root.put("failed", report.count(Finding.Status.FAIL));
        ArrayNode findings = root.putArray("findings");
        report.findings().forEach(finding -> write(findings.addObject(), finding));
        fixes.applied().forEach(root.putArray("applied")::add);
        ArrayNode refused = root.putArray("refused");
        fixes.refused().forEach(one -> refused.addObject().put("sql", one.sql()).put("detail", one.detail()));
        return root;
    }

    private static void write(ObjectNode node, Finding finding) {
        node.put("number", finding.check().number());
        node.put("check", finding.check().id());
        node.put("title", finding.check().title());
        node.put("status", finding.status().name().toLowerCase(Locale.ROOT));
        node.put("found", finding.found());
        node.put("why", finding.why());
        ObjectNode fix = node.putObject("fix");
        fix.put("text", finding.fix().text());
        finding.fix().sql().forEach(fix.putArray("sql")::add);
        fix.put("safe", finding.fix().safe());
        fix.put("runnable", finding.fix().runnable());
    }

    static void write(JsonGenerator out, TableList list) throws IOException {
        out.writeStartObject();
        out.writeStringField("publication", list.publication());
        out.writeBooleanField("publication_exists", list.publicationExists());
        out.writeBooleanField("truncated", list.truncated());
        out.writeArrayFieldStart("tables");
        for (TableList.Table table : list.tables()) {
            write(out, table);
        }
        out.writeEndArray();
        out.writeEndObject();
    }

    private static void write(JsonGenerator out, TableList.Table table) throws IOException {
        out.writeStartObject();
        out.writeStringField("name", table.name());
        out.writeBooleanField("published", table.published());
        out.writeBooleanField("partitioned", table.partitioned());
        out.writeStringField("partition_of", table.partitionOf().orElse(null));
        out.writeObjectField("key", table.key());
        out.writeStringField("replica_identity", table.replicaIdentity());
        out.writeObjectField(
                "estimated_rows",
                table.estimatedRows().isPresent() ? table.estimatedRows().getAsLong() : null);
        out.writeStringField("problem", table.problem().orElse(null));
        out.writeArrayFieldStart("columns");
        for (TableList.Column column : table.columns()) {
            out.writeStartObject();
            out.writeStringField("name", column.name());
            out.writeStringField("type", column.type());
            out.writeBooleanField("nullable", column.nullable());
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeEndObject();
    }
}
