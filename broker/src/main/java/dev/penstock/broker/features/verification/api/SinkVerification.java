package dev.penstock.broker.features.verification.api;

import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.broker.features.verification.Verifier;
import dev.penstock.broker.features.verification.compare.Comparability;
import dev.penstock.broker.features.verification.compare.Comparison;
import dev.penstock.broker.features.verification.compare.Findings;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.sinks.types.settings.VerificationField;
import dev.penstock.sinks.types.settings.VerificationField.Counts;
import dev.penstock.sinks.types.settings.VerificationField.Request;
import dev.penstock.sinks.types.settings.VerificationField.Result;
import dev.penstock.sinks.types.spi.StoredSink;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is known about whether a sink's copy equals its source. */
record SinkVerification(
        @Safe @Doc("Why the sink cannot be verified.") @Nullable
        String obstacle,

        @Safe @Doc("When the copy was last found equal to its source.") @Nullable
        Instant equalAt,

        @Safe @Nullable VerificationRun running,

        @Safe @Doc("The verification that has ended last.") @Nullable
        VerificationRun last,

        @Safe @Doc("The state of each table of the copy.") List<CopiedTable> tables,

        @Safe @Doc("How far the sink is with the tables that are `stale` or `filling`.")
        Optional<Reconciling> reconciling) {
    record CopiedTable(
            @Safe String table,
            @Safe CopyStatus.Shown state,
            @Doc("Why it is not current.") Optional<List<String>> reasons,

            @Doc("Why the last reconciliation has not made it current.")
            Optional<String> obstacle,

            @Safe @Doc("When it was last found equal to its source.") @Nullable
            Instant equalAt) {
        static CopiedTable of(CopyStatus.Table table) {
            long equalMillis = table.state().proof().equalMillis();
            return new CopiedTable(
                    table.name().text(),
                    table.shown(),
                    Optional.of(table.reasons()),
                    table.state().setback().map(TableState.Setback::cause),
                    equalMillis == 0 ? null : Instant.ofEpochMilli(equalMillis));
        }
    }

    record Reconciling(
            @Safe long rows,
            @Safe long estimatedRows,
            @Doc("What it is doing.") Optional<String> activity) {}

    record VerificationRun(
            @Safe long number,

            @Safe
            @Words({"running", "equal", "different", "failed", "canceled"})
            @Doc("`failed` means that no difference was found, but not everything was compared.")
            String state,

            @Safe boolean repair,

            @Safe @Doc("Whether it covers only the tables that a migration has put in doubt.")
            boolean partial,

            @Safe @Doc("The most rows that it reads in a second, or 0.")
            int rate,

            @Safe Instant startedAt,
            @Safe @Nullable Instant endedAt,

            @Safe @Doc("The rows that it has read from the source.")
            long rows,

            @Safe long estimatedRows,
            @Safe long missing,
            @Safe long different,
            @Safe long surplus,
            @Safe long repaired,
            @Doc("What it is doing.") Optional<String> activity,

            @Doc("Up to 1,000 rows of each kind, when it has ended. Only the leader that has found them knows them.")
            Optional<List<RowDifference>> differences,

            @Doc("What was not compared or not repaired, and why.")
            Optional<List<String>> problems,

            @Doc("The fields that are not compared, because the body makes them of the event and not of the row.")
            Optional<List<String>> ignoredFields,

            @Doc("The columns and tables of the source that the copy lacks, and that do not count as differences.")
            Optional<List<String>> notCompared) {}

    record RowDifference(
            Findings.Kind kind,

            @Doc("The table of the source. A surplus row has none.") @Nullable
            String table,

            @Doc("The table or the index of the destination.")
            String target,

            @Doc(
                    "The primary key of the row, the id of a surplus document, or the first values of a row without a key.")
            String key,

            @Doc("Up to ten columns whose values differ.") List<String> columns) {

        static RowDifference of(Findings.Difference found) {
            return new RowDifference(
                    found.kind(),
                    found.table().isEmpty() ? null : found.table(),
                    found.target(),
                    found.key(),
                    found.columns());
        }
    }

    static SinkVerification of(StoredSink sink, Verifier verifier) {
        VerificationField field = verifier.verifications().of(sink);
        return new SinkVerification(
                Comparability.obstacle(verifier.verifications().ports(), sink).orElse(null),
                field.equalWallMillis() == 0 ? null : Instant.ofEpochMilli(field.equalWallMillis()),
                field.running()
                        .map(request -> running(request, verifier.comparison(sink, request)))
                        .orElse(null),
                field.last()
                        .map(result -> ended(
                                result,
                                verifier.comparison(sink, result.request()).map(Comparison::findings)))
                        .orElse(null),
                verifier.verifications().ports().sinks().copies().status(sink.group()).stream()
                        .flatMap(copy -> copy.tables().stream())
                        .map(CopiedTable::of)
                        .toList(),
                verifier.reconciliation(sink)
                        .map(found -> new Reconciling(
                                found.counts().rows(), found.estimate(), Optional.of(found.activity()))));
    }

    private static VerificationRun running(Request request, Optional<Comparison> comparison) {
        Optional<Findings> findings = comparison.map(Comparison::findings);
        Counts counts = findings.map(Findings::counts).orElse(Counts.NONE);
        String activity = findings.map(Findings::activity).orElse("waits for its turn");
        return new VerificationRun(
                request.number(),
                "running",
                request.repair(),
                !request.isWhole(),
                request.rate(),
                Instant.ofEpochMilli(request.wallMillis()),
                null,
                counts.rows(),
                findings.map(Findings::estimate).orElse(0L),
                counts.missing(),
                counts.different(),
                counts.surplus(),
                counts.repaired(),
                Optional.of(activity),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static VerificationRun ended(Result result, Optional<Findings> findings) {
        Request request = result.request();
        Counts counts = result.counts();
        List<String> problems = result.reason().isEmpty()
                ? List.of()
                : findings.map(Findings::problems).filter(all -> !all.isEmpty()).orElse(List.of(result.reason()));
        return new VerificationRun(
                request.number(),
                result.verdict().name().toLowerCase(Locale.ROOT),
                request.repair(),
                !request.isWhole(),
                request.rate(),
                Instant.ofEpochMilli(request.wallMillis()),
                Instant.ofEpochMilli(result.wallMillis()),
                counts.rows(),
                counts.rows(),
                counts.missing(),
                counts.different(),
                counts.surplus(),
                counts.repaired(),
                Optional.empty(),
                findings.map(found ->
                        found.differences().stream().map(RowDifference::of).toList()),
                Optional.of(problems),
                findings.map(Findings::ignoredFields),
                findings.map(Findings::uncompared));
    }
}
