package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.engine.delivery.HeldEvent;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.features.destinations.SinkDestinations;
import dev.penstock.broker.features.destinations.SinkStatus;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.groups.api.KindMembers;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.features.streams.api.Warnings;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Redact;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.TransformCodec;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.view.Withheld;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** All that a response says about a sink, before it takes the form of {@code /v1/sinks} or of {@code /v1/webhooks}. */
record Described(
        StoredSink sink,
        long backlog,
        boolean isBacklogKnown,
        SinkStatus status,
        SinkDestinations.Opened settings,
        List<Warning> warnings,
        Made made,
        Optional<CopyStatus> copy) {
    /** What the request has made beside the sink. */
    record Made(
            @Doc("The signing secret of a webhook, if this request has made it.")
            Optional<String> secret,

            @Safe @Doc("The numbers of the backfills that the request has asked for.")
            Optional<List<Long>> backfills,

            @Safe Optional<BackfillRecipients> backfillRecipients) {

        static final Made NOTHING = new Made(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** The members that both forms have. */
    @Redact(WithoutWarnings.class)
    record Progress(
            @JsonUnwrapped KindMembers kind,

            @Safe
            @Doc("Only a webhook with an end can be `finished`.")
            @Words({"active", "paused", "disabled", "finished"})
            String state,

            @Safe @Doc("The time since which all batches have failed, if that is a minute or more.") @Nullable
            Instant failingSince,

            @Safe @Doc("The end of a pause that the destination has asked for, or has caused by failing.") @Nullable
            Instant pausedUntil,

            @Safe String stream,
            @Safe GroupConfig.Ordering ordering,
            @Safe long backlog,

            @Safe
            @Doc(
                    "True while too little of the stream has been counted, and otherwise not present. `backlog` is then a guess of at least 1.")
            Optional<Boolean> backlogUnknown,

            @Safe long inFlight,

            @Safe @Doc("The events that wait for their next attempt.")
            long delayed,

            @Safe long deadLetters,

            @Safe @Doc("The limitations that it has accepted.") @JsonInclude(JsonInclude.Include.NON_EMPTY)
            List<Risk> accept,

            @JsonUnwrapped Warnings warnings,
            @JsonUnwrapped Made made) {}

    /** Warnings quote the expressions among the settings. */
    static final class WithoutWarnings implements Consumer<ObjectNode> {
        @Override
        public void accept(ObjectNode sink) {
            Withheld.withhold(sink, "warnings");
        }
    }

    /** How many tables of a copy have each state. */
    record CopySummary(
            @Safe long current,
            @Safe long filling,
            @Safe long stale,

            @Safe @Doc("These may lack the existing rows, or have differences that were accepted.")
            long partial) {
        static CopySummary of(CopyStatus copy) {
            List<CopyStatus.Shown> all =
                    copy.tables().stream().map(CopyStatus.Table::shown).toList();
            return new CopySummary(
                    Collections.frequency(all, CopyStatus.Shown.CURRENT),
                    Collections.frequency(all, CopyStatus.Shown.FILLING),
                    Collections.frequency(all, CopyStatus.Shown.STALE),
                    Collections.frequency(all, CopyStatus.Shown.PARTIAL));
        }
    }

    record SinkGap(
            @Safe @As(Codecs.Offset.class) long offset,
            @Safe Instant at) {}

    record HeldAt(
            @Safe @As(Codecs.Offset.class) long offset,
            @Safe String id,
            @Safe String action,
            @Safe @Nullable String table,

            @Doc("The first 200 bytes of the row's primary key as JSON, if it has one.")
            Optional<String> key,

            @Safe @Doc("How often the destination has refused it under the present leader.")
            int attempts,

            @Safe Instant since) {

        static HeldAt of(HeldEvent event) {
            return new HeldAt(
                    event.offset(),
                    event.id(),
                    event.action().word(),
                    unlessEmpty(event.table()),
                    Optional.ofNullable(unlessEmpty(event.key())),
                    event.deliveries(),
                    Instant.ofEpochMilli(event.sinceWallMillis()));
        }
    }

    record Sink(
            @Safe String name,
            @Safe String type,

            @Safe @Doc("Its address without secrets. It is empty if the leader cannot use the settings.")
            String destination,

            @Doc("The settings of its type. A secret that is set is `true`.")
            Optional<ObjectNode> settings,

            @Safe @Doc("Why it is disabled, or why the leader cannot use its settings.") @Nullable
            Failure reason,

            @Safe @Doc("Why its messages wait now.") @Nullable
            Failure failure,

            @Safe
            @Doc("The event that the destination refuses, for the reason in `failure`. Nothing after it is written.")
            Optional<HeldAt> held,

            @Safe @Doc("The last gap in the source that has reached the sink, until it is accepted.") @Nullable
            SinkGap gap,

            @Safe @Doc("For a sink that keeps a copy, how many of its tables have each state.")
            Optional<CopySummary> copy,

            @As(TransformCodec.class) Optional<Transform> transform,
            @JsonUnwrapped Progress progress) {}

    Sink asSink() {
        Optional<SinkGap> gap =
                sink.fields().gap().map(found -> new SinkGap(found.offset(), Instant.ofEpochMilli(found.wallMillis())));
        return new Sink(
                sink.name(),
                sink.type(),
                status.address(),
                Optional.of(settings.withoutSecrets()),
                reason(),
                unlessEmpty(status.hangs() ? SinkStatus.HANGS : status.failure()),
                status.held().map(HeldAt::of),
                gap.orElse(null),
                copy.map(CopySummary::of),
                transform(),
                progress());
    }

    Progress progress() {
        GroupState group = sink.group();
        String running = GroupEnd.isReached(group) ? "finished" : "active";
        String state = !sink.disabled().isEmpty() ? "disabled" : group.paused() ? "paused" : running;
        // A held event waits for its next attempt, although it has no message in the group.
        long held = status.held().isPresent() && group.unsettledRows() == 0 ? Math.min(1, backlog) : 0;
        return new Progress(
                KindMembers.of(sink.kind()),
                state,
                time(sink.failingSinceWallMillis()),
                time(status.pausedUntilWallMillis()),
                sink.stream(),
                group.config().ordering(),
                isBacklogKnown ? backlog - held : Math.max(1, backlog - held),
                isBacklogKnown ? Optional.empty() : Optional.of(true),
                group.leased(),
                group.delayed() + held,
                group.deadLetters(),
                AcceptedRisks.of(group.config()).stream().sorted().toList(),
                Warnings.of(warnings),
                made);
    }

    @Nullable
    Failure reason() {
        return unlessEmpty(sink.disabled().isEmpty() ? status.fault() : sink.disabled());
    }

    Optional<Transform> transform() {
        return Optional.of(GroupSettings.transformOf(sink.group().config())).filter(transform -> !transform.isNone());
    }

    static @Nullable String unlessEmpty(String text) {
        return text.isEmpty() ? null : text;
    }

    static @Nullable Failure unlessEmpty(Failure failure) {
        return failure.isEmpty() ? null : failure;
    }

    private static @Nullable Instant time(long wallMillis) {
        return wallMillis == 0 ? null : Instant.ofEpochMilli(wallMillis);
    }
}
