package dev.penstock.broker.cli.sources;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Failures;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints a report of the doctor, which it takes in the form of the HTTP API. Stateless. */
final class DoctorOutput {

    private static final String INDENT = " ".repeat(9);

    private DoctorOutput() {}

    static int exitCode(JsonNode report) {
        if (!report.path("reachable").asBoolean()) {
            return ExitCode.UNAVAILABLE;
        }
        return report.path("failed").asInt() > 0 ? ExitCode.FAILURE : ExitCode.OK;
    }

    /** @param otherRole the option that names another role; empty if it was given */
    static void refusals(PrintWriter err, JsonNode report, String otherRole) {
        report.path("refused")
                .valueStream()
                .map(refused -> text(refused, "detail"))
                .distinct()
                .forEach(detail -> Failures.print(
                        err,
                        "not applied: " + detail,
                        otherRole.isEmpty()
                                ? ""
                                : "give a role that may with " + otherRole + ", such as the owner of the tables"));
    }

    /** One line for each check; a problem also has its reason and its fix. */
    static void table(PrintWriter out, JsonNode report) {
        String server = text(report, "server");
        out.println(text(report, "database") + (server.isEmpty() ? "" : ": " + server));
        report.path("notes").forEach(note -> out.println("  note: " + note.asText()));
        if (report.hasNonNull("see")) {
            out.println("  see: " + text(report, "see"));
        }
        List<JsonNode> findings = report.path("findings").valueStream().toList();
        int i = 0;
        while (i < findings.size()) {
            int last = lastOfTheSame(findings, i);
            line(out, findings.get(i), findings.get(last));
            i = last + 1;
        }
        out.println(count(findings, "fail") + " failed, " + count(findings, "warn") + " to look at, "
                + count(findings, "ok") + " ok, " + count(findings, "skipped") + " skipped");
    }

    private static long count(List<JsonNode> findings, String status) {
        return findings.stream()
                .filter(finding -> text(finding, "status").equals(status))
                .count();
    }

    /** Consecutive checks that were skipped for the same reason share a line. */
    private static int lastOfTheSame(List<JsonNode> findings, int first) {
        int last = first;
        while (isSkipped(findings.get(first))
                && last + 1 < findings.size()
                && isSkipped(findings.get(last + 1))
                && text(findings.get(last + 1), "found").equals(text(findings.get(first), "found"))) {
            last++;
        }
        return last;
    }

    private static boolean isSkipped(JsonNode finding) {
        return text(finding, "status").equals("skipped");
    }

    private static void line(PrintWriter out, JsonNode finding, JsonNode last) {
        out.println(String.format(
                Locale.ROOT,
                "%-4s  %2s %s: %s",
                isSkipped(finding) ? "SKIP" : text(finding, "status").toUpperCase(Locale.ROOT),
                text(finding, "number"),
                finding.equals(last) ? text(finding, "title") : "to " + text(last, "number"),
                text(finding, "found")));
        if (!text(finding, "why").isEmpty()) {
            out.println(INDENT + "why: " + text(finding, "why"));
        }
        fix(out, finding.path("fix"));
    }

    private static void fix(PrintWriter out, JsonNode fix) {
        List<String> lines = new ArrayList<>();
        if (!text(fix, "text").isEmpty()) {
            lines.add(text(fix, "text"));
        }
        fix.path("sql").forEach(sql -> lines.add(shown(sql.asText()) + ";"));
        String lead = fix.path("safe").asBoolean() ? "fix (with --fix): " : "fix: ";
        for (int i = 0; i < lines.size(); i++) {
            out.println(INDENT + (i == 0 ? lead : "     ") + lines.get(i));
        }
    }

    private static String text(JsonNode object, String member) {
        return shown(object.path(member).asText());
    }

    /** Removes control characters from names: anybody may have created them. */
    static String shown(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
