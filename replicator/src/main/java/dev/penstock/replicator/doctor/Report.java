package dev.penstock.replicator.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Findings about one source's database.
 *
 * @param server description of the server; empty if it was unreachable
 * @param unreachable true without a connection, not even one that the server refused
 */
public record Report(String server, Optional<Vendor> vendor, boolean unreachable, List<Finding> findings) {

    public Report {
        findings = List.copyOf(findings);
    }

    /** Returns the statements of the fixes that meet the condition, each once, in the order of the checks. */
    public List<String> statements(Predicate<Fix> condition) {
        return findings.stream()
                .map(Finding::fix)
                .filter(condition)
                .flatMap(fix -> fix.sql().stream())
                .distinct()
                .toList();
    }

    /** Returns the report with the reason for which a cluster would not add the source. */
    public Report withRefusal(String detail) {
        List<Finding> all = new ArrayList<>(findings);
        all.add(Finding.fail(
                Check.SOURCE,
                detail,
                "the cluster would refuse to add the source",
                Fix.byHand("correct this, and check again")));
        return new Report(server, vendor, unreachable, all);
    }

    public long count(Finding.Status status) {
        return findings.stream().filter(finding -> finding.status() == status).count();
    }
}
