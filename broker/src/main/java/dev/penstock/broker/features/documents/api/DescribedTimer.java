package dev.penstock.broker.features.documents.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.broker.features.documents.DocumentRequest;
import dev.penstock.broker.features.documents.TimerSettings;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentProgress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A timer with its progress, as responses have it. */
record DescribedTimer(
        @Safe String name,
        @Safe String stream,

        @Safe @Doc("The derived table that has the firings, which a reader must name.")
        String firings,

        @JsonUnwrapped @As(Settings.class) Map<String, JsonNode> settings,

        @Safe @Doc("A timer is `starting` until it has recorded the overdue rows.")
        TimerState state,

        @Safe @Doc("The rows that were due by this time of Postgres have been read.")
        Instant horizon,

        @Safe @Doc("How late a firing can be at the moment.")
        double lagSeconds,

        @Safe @Doc("How many late rows wait because of `max_overdue`.")
        long held,

        @Doc("The primary keys of up to ten of them, such as `id=42`.")
        Optional<List<String>> heldKeys,

        @Doc("Why it cannot fire.") Optional<String> problem,

        @Doc("The primary keys of the first rows that are too large for an event, each as the text of a JSON object.")
        Optional<List<String>> oversized,

        @Doc("How many rows were overdue, in the response to its creation.")
        Optional<Long> overdue,

        @Doc("What the checks have found, in the response to a change.")
        Optional<List<String>> warnings,

        @Safe @Doc("The groups, webhooks and sinks that read it, in the response to a request for it alone.")
        Optional<List<String>> readers) {
    static final class Settings extends SettingMembers.Shown {
        Settings() {
            super(TimerSettings.ALL, untagged(TimerSettings.ALL));
        }
    }

    enum TimerState {
        STARTING,
        LIVE,
        LATE,
        BROKEN,
        PAUSED
    }

    static DescribedTimer of(DocumentStatus status) {
        return of(status, Optional.empty(), List.of());
    }

    static DescribedTimer of(DocumentStatus status, Optional<Long> overdue, List<String> warnings) {
        return of(status, overdue, warnings, Optional.empty());
    }

    static DescribedTimer readBy(DocumentStatus status, List<String> readers) {
        return of(status, Optional.empty(), List.of(), Optional.of(readers));
    }

    private static DescribedTimer of(
            DocumentStatus status, Optional<Long> overdue, List<String> warnings, Optional<List<String>> readers) {
        DocumentDefinition definition = status.stored().definition();

        return new DescribedTimer(
                status.name(),
                status.stream(),
                definition.table().text(),
                DocumentRequest.of(definition).values().byName(),
                stateOf(status),
                status.horizon().orElseThrow(),
                status.lagMillis() / 1e3,
                status.held().count(),
                Optional.of(status.held().keys()).filter(keys -> !keys.isEmpty()),
                status.progress().problem().map(DocumentProgress.Problem::text),
                Optional.of(status.progress().oversized().keys()).filter(keys -> !keys.isEmpty()),
                overdue,
                Optional.of(warnings).filter(texts -> !texts.isEmpty()),
                readers);
    }

    private static TimerState stateOf(DocumentStatus status) {
        if (status.isPaused()) {
            return TimerState.PAUSED;
        }
        if (status.progress().isBroken()) {
            return TimerState.BROKEN;
        }
        if (status.isLate()) {
            return TimerState.LATE;
        }
        return status.isStarting() ? TimerState.STARTING : TimerState.LIVE;
    }
}
