package dev.penstock.broker.features.verification;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.verification.compare.Assignment;
import dev.penstock.broker.features.verification.compare.Comparability;
import dev.penstock.broker.features.verification.compare.Comparison;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.settings.VerificationField;
import dev.penstock.sinks.types.settings.VerificationField.Result;
import dev.penstock.sinks.types.settings.VerificationField.Verdict;
import dev.penstock.sinks.types.spi.CopySettings;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.TaggedFields;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Stores the beginning and the end of verifications. Thread-safe; on a ready leader only. Each future may fail with {@link Refused}. */
public record Verifications(GroupService groups, Comparison.Ports ports) {

    /** Joins a running verification of all tables that does the same, so that a request can be repeated. */
    public CompletableFuture<Long> start(StoredSink sink, boolean repair, Optional<Integer> rate) {
        Comparability.obstacle(ports, sink).ifPresent(reason -> {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, "sink '" + sink.name() + "' cannot be verified, because " + reason);
        });
        return change(sink, field -> {
            boolean joins = field.running()
                    .filter(running -> running.isWhole()
                            && (running.repair() || !repair)
                            && rate.orElse(running.rate()) == running.rate())
                    .isPresent();
            return joins ? field : field.begun(repair, rate.orElse(rateOf(sink)), now());
        });
    }

    public CompletableFuture<Long> cancel(StoredSink sink) {
        return change(
                sink,
                field -> field.running()
                        .map(running -> field.ended(new Result(
                                running, Verdict.CANCELED, VerificationField.Counts.NONE, "it was canceled", now())))
                        .orElse(field));
    }

    public VerificationField of(StoredSink sink) {
        try (MachineView view = ports.state().openView()) {
            return VerificationField.of(view, view.group(sink.group().id()).orElse(sink.group()));
        }
    }

    /** Returns whether the schedule asks for a verification. */
    boolean isDue(StoredSink sink) {
        return !sink.group().paused()
                && interval(sink)
                        .filter(millis -> of(sink).running().isEmpty()
                                && now()
                                        >= of(sink).last()
                                                        .map(Result::wallMillis)
                                                        .orElse(0L)
                                                + millis)
                        .isPresent();
    }

    CompletableFuture<Long> startDue(StoredSink sink) {
        return change(sink, field -> field.running().isPresent() ? field : field.begun(false, rateOf(sink), now()));
    }

    /** Stores the result of a verification, and ends the gap that a comparison has made up for. */
    CompletableFuture<?> end(StoredSink sink, Assignment assignment, Result result) {
        return endGap(sink)
                .thenCompose(ended -> !assignment.is(Assignment.Kind.VERIFICATION)
                        ? CompletableFuture.completedFuture(0L)
                        : change(
                                sink,
                                field -> field.running().equals(Optional.of(result.request()))
                                        ? field.ended(result)
                                        : field));
    }

    /** A gap makes all tables stale before it is recorded, so it is made up for when none is stale. */
    private CompletableFuture<?> endGap(StoredSink sink) {
        CopyRecords copies = ports.sinks().copies();
        Optional<SinkFields.Gap> gap = sink.fields().gap();
        boolean isMadeUp = gap.isPresent()
                && copies.status(sink.group())
                        .filter(status -> status.record().tables().values().stream()
                                .allMatch(table -> table.doubt().isEmpty()))
                        .isPresent();
        return isMadeUp
                ? groups.update(
                        sink.name(),
                        now -> SinkService.NO_CHANGE.withSettings(
                                SinkFields.of(now.config()).gap().equals(gap)
                                        ? SinkFields.GAP_ACCEPTED
                                        : TaggedFields.NONE))
                : CompletableFuture.completedFuture(0);
    }

    /** Returns the time between two verifications, if the sink has a schedule. */
    public static Optional<Long> interval(StoredSink sink) {
        boolean hasSetting = SinkTypes.ALL.stream()
                .anyMatch(type ->
                        type.name().equals(sink.type()) && type.settings().contains(CopySettings.VERIFY_EVERY));
        return hasSetting ? CopySettings.VERIFY_EVERY.in(sink.fields().settings()) : Optional.empty();
    }

    private static int rateOf(StoredSink sink) {
        return CopySettings.VERIFY_RATE.in(sink.fields().settings()).orElseThrow();
    }

    private CompletableFuture<Long> change(StoredSink sink, UnaryOperator<VerificationField> change) {
        return groups.record(
                sink.group(),
                SinkRecord.Kind.VERIFICATIONS,
                (view, now) -> change.apply(VerificationField.of(view, now)).encoded());
    }

    long now() {
        return ports.wallClock().millis();
    }
}
