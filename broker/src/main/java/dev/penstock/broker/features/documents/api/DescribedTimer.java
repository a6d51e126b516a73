package dev.penstock.broker.features.documents.api;

import dev.penstock.broker.base.status.DocumentStatus;
import dev.penstock.broker.features.documents.DocumentRequest;
import dev.penstock.broker.features.documents.TimerRequest;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentProgress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A timer with its progress, as responses have it. */
record DescribedTimer(
        @Safe String name,
        @Safe String stream,
        @Safe String table,

        @Safe @Doc("The derived table that has the firings, which a reader must name.")
        String firings,

        @Safe String where,
        @Safe String due,
        @Safe String timeZone,
        @Safe boolean fireOverdue,
        @Safe List<String> columns,
        @Safe List<String> with,

        @Safe @Doc("A timer is `starting` until it has recorded the overdue rows.")
        TimerState state,

        @Safe @Doc("The rows that were due by this time of Postgres have been read.")
        Instant horizon,

        @Safe @Doc("How late a firing can be at the moment.")
        double lagSeconds,

        @Doc("Why it cannot fire.") Optional<String> problem,

        @Doc("The keys of the first rows that are too large for an event, each as the text of a JSON object.")
        Optional<List<String>> oversized,

        @Doc("How many rows were overdue, in the response to its creation.")
        Optional<Long> overdue,

        @Doc("What the checks have found, in the response to a change.")
        Optional<List<String>> warnings) {
    enum TimerState {
        STARTING,
        LIVE,
        LATE,
        BROKEN
    }

    static DescribedTimer of(DocumentStatus status) {
        return of(status, Optional.empty(), List.of());
    }

    static DescribedTimer of(DocumentStatus status, Optional<Long> overdue, List<String> warnings) {
        DocumentDefinition definition = status.stored().definition();
        DocumentRequest request = DocumentRequest.of(definition);
        TimerRequest timer = request.timer().orElseThrow();
        return new DescribedTimer(
                status.name(),
                status.stream(),
                request.root().text(),
                definition.table().text(),
                timer.where(),
                timer.due().text(),
                timer.timeZone(),
                timer.firesOverdue(),
                request.columns(),
                request.withAsTexts(),
                stateOf(status),
                status.horizon().orElseThrow(),
                status.lagMillis() / 1e3,
                status.progress().problem().map(DocumentProgress.Problem::text),
                Optional.of(status.progress().oversized().keys()).filter(keys -> !keys.isEmpty()),
                overdue,
                Optional.of(warnings).filter(texts -> !texts.isEmpty()));
    }

    private static TimerState stateOf(DocumentStatus status) {
        if (status.progress().isBroken()) {
            return TimerState.BROKEN;
        }
        if (status.isLate()) {
            return TimerState.LATE;
        }
        return status.isStarting() ? TimerState.STARTING : TimerState.LIVE;
    }
}
