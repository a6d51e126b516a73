package dev.penstock.broker.features.sources.api;

import dev.penstock.broker.http.bind.Doc;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.doctor.Report;
import dev.penstock.replicator.setup.FixResult;
import java.util.List;
import java.util.Optional;

/** A report of the doctor, for the HTTP API and the command line. */
public record DoctorReport(
        String database,

        @Doc("Product and version. Empty without a connection.")
        String server,

        @Doc("The page of the manual for this provider.") Optional<String> see,
        Optional<List<String>> notes,
        boolean reachable,
        long failed,

        @Doc("In the order of the checks. A check may have several findings.")
        List<DoctorFinding> findings,

        List<String> applied,
        List<RefusedStatement> refused) {

    record DoctorFinding(
            int number,
            @Doc("A stable id for programs.") String check,
            String title,
            Finding.Status status,
            String found,
            String why,
            Fix fix) {}

    record Fix(
            String text,
            List<String> sql,

            @Doc("True if the statements only add something.")
            boolean safe,

            @Doc("True if Penstock runs the statements when a request names them.")
            boolean runnable) {}

    record RefusedStatement(String sql, String detail) {}

    public static DoctorReport of(SourceConfig source, Report report, FixResult fixes) {
        return new DoctorReport(
                source.jdbcUrl().replaceFirst("^jdbc:", "").replaceFirst("\\?.*", "") + " as " + source.user(),
                report.server(),
                report.vendor().map(vendor -> vendor.page()),
                report.vendor().map(vendor -> vendor.notes()),
                !report.unreachable(),
                report.count(Finding.Status.FAIL),
                report.findings().stream().map(DoctorReport::shown).toList(),
                fixes.applied(),
                fixes.refused().stream()
                        .map(one -> new RefusedStatement(one.sql(), one.detail()))
                        .toList());
    }

    private static DoctorFinding shown(Finding one) {
        var check = one.check();
        Fix fix = new Fix(
                one.fix().text(), one.fix().sql(), one.fix().safe(), one.fix().runnable());
        return new DoctorFinding(check.number(), check.id(), check.title(), one.status(), one.found(), one.why(), fix);
    }
}
