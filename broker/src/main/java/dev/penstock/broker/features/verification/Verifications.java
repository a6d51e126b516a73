package dev.penstock.broker.features.verification;

import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.engine.settings.MigrationField;
import dev.penstock.broker.engine.settings.SinkFields;
import dev.penstock.broker.engine.settings.VerificationField;
import dev.penstock.broker.engine.settings.VerificationField.Result;
import dev.penstock.broker.engine.settings.VerificationField.Verdict;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.SinkTypes;
import dev.penstock.broker.features.destinations.types.CopySettings;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.broker.features.verification.compare.Comparability;
import dev.penstock.broker.features.verification.compare.Comparison;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Stores the beginning and the end of verifications. Thread-safe; on a ready leader only. Each future may fail with {@link Refused}. */
public record Verifications(GroupService groups, Comparison.Ports ports) {

    /** Joins a running verification of all tables that does the same, so that a request can be repeated. */
    public CompletableFuture<Long> start(StoredSink sink, boolean repair, Optional<Integer> rate) {
        if (!ports.state().hasFeatureLevel(VerificationField.FEATURE_LEVEL)) {
            throw new Refused(
                    ErrorCode.UPGRADE_UNFINISHED, "a sink can be verified when the upgrade of the cluster is finished");
        }
        Comparability.obstacle(ports, sink).ifPresent(reason -> {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, "sink '" + sink.name() + "' cannot be verified, because " + reason);
        });
        return change(sink, (field, group) -> {
            boolean joins = field.running()
                    .filter(running -> running.isWhole()
                            && (running.repair() || !repair)
                            && rate.orElse(running.rate()) == running.rate())
                    .isPresent();
            return (joins ? field : field.begun(repair, rate.orElse(rateOf(sink)), now())).stored();
        });
    }

    public CompletableFuture<Long> cancel(StoredSink sink) {
        return change(
                sink,
                (field, group) -> field.running()
                        .map(running -> ended(
                                field,
                                group,
                                new Result(
                                        running,
                                        Verdict.CANCELED,
                                        VerificationField.Counts.NONE,
                                        "it was canceled",
                                        now())))
                        .orElse(TaggedFields.NONE));
    }

    /** Returns whether a migration or the schedule asks for a verification. */
    boolean isDue(StoredSink sink) {
        VerificationField field = VerificationField.of(sink.group().config());
        long lastMillis = field.last().map(Result::wallMillis).orElse(0L);
        return field.running().isEmpty()
                && !sink.group().paused()
                && (!field.wanted().isEmpty()
                        || interval(sink)
                                .filter(millis -> now() >= lastMillis + millis)
                                .isPresent());
    }

    CompletableFuture<Long> startDue(StoredSink sink) {
        return change(
                sink,
                (field, group) -> (field.running().isPresent()
                                ? field
                                : field.wanted().isEmpty()
                                        ? field.begun(false, rateOf(sink), now())
                                        : field.begunForWanted(rateOf(sink), now()))
                        .stored());
    }

    /** @param compared the sink when the last pass began, whose gap and stale copies an equal result has made up for */
    CompletableFuture<Long> end(StoredSink compared, Result result) {
        return change(compared, (field, group) -> {
            if (!field.running().equals(Optional.of(result.request()))) {
                return TaggedFields.NONE;
            }
            TaggedFields ended = ended(field, group, result);
            return result.verdict() == Verdict.EQUAL && result.request().isWhole()
                    ? ended.followedBy(endedAlerts(compared, group))
                    : ended;
        });
    }

    /** Nobody waits for the verification after a migration, so one without a result leaves an alert. */
    private static TaggedFields ended(VerificationField field, GroupConfig group, Result result) {
        boolean leavesDoubt = !result.request().isWhole()
                && (result.verdict() == Verdict.FAILED || result.verdict() == Verdict.CANCELED);
        return field.ended(result)
                .stored()
                .followedBy(MigrationField.of(group)
                        .filter(mark -> leavesDoubt)
                        .map(mark -> mark.reporting(
                                        "a migration may have left surplus rows, and the copy was not compared: "
                                                + result.reason())
                                .stored())
                        .orElse(TaggedFields.NONE));
    }

    private TaggedFields endedAlerts(StoredSink compared, GroupConfig now) {
        TaggedFields gap =
                compared.fields().gap().equals(SinkFields.of(now).gap()) ? SinkFields.GAP_ACCEPTED : TaggedFields.NONE;
        Optional<MigrationField> mark = MigrationField.of(now);
        boolean isDisproved = mark.isPresent()
                && mark.equals(MigrationField.of(compared.group().config()))
                && ports.sinks()
                        .destinations()
                        .copy(compared)
                        .filter(copy -> copy.disproves(mark.get().stale()))
                        .isPresent();
        return isDisproved ? gap.followedBy(new MigrationField("", now()).stored()) : gap;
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

    private CompletableFuture<Long> change(
            StoredSink sink, BiFunction<VerificationField, GroupConfig, TaggedFields> change) {
        return groups.update(sink.name(), group -> {
                    if (group.id() != sink.group().id()) {
                        throw new Refused(ErrorCode.UNKNOWN_GROUP, "sink '" + sink.name() + "' was deleted meanwhile");
                    }
                    return SinkService.NO_CHANGE.withSettings(
                            change.apply(VerificationField.of(group.config()), group.config()));
                })
                .thenApply(GroupWriter.Updated::logIndex);
    }

    private long now() {
        return ports.wallClock().millis();
    }
}
