package dev.penstock.broker.features.health;

import dev.penstock.broker.base.alerts.Alert;
import dev.penstock.broker.base.alerts.AlertCode;
import dev.penstock.broker.base.alerts.Words;
import dev.penstock.broker.features.destinations.SinkRules;
import dev.penstock.storage.model.ForeignText;
import java.util.stream.Stream;

/**
 * The summary of an alert without the words of Postgres or of a destination, for the log and for keys without the scope
 * {@code admin}. It is made from the whole summary, because a leader with another version may have written that. Pure.
 */
public final class SafeSummary {

    private SafeSummary() {}

    public static String of(Alert alert) {
        return Stream.of(AlertCode.values())
                .filter(code -> code.word().equals(alert.code()))
                .findFirst()
                .map(code -> of(code, alert.summary()))
                .orElse("A newer version has raised this alert for "
                        + alert.subject().name() + ", and only the scope admin sees its cause.");
    }

    /** There is no default, so that a new code needs a decision. */
    private static String of(AlertCode code, String summary) {
        return switch (code) {
            case SOURCE_STOPPED, SOURCE_RETRYING, SOURCE_STALLED -> Words.ending(ForeignText.beforeQuote(summary));
            case DOCUMENTS_BROKEN, DOCUMENTS_STALLED, TIMER_BROKEN, TIMER_LATE ->
                Words.ending(summary.split(": ", 2)[0]);
            case BACKFILL_FAILED, BACKFILL_FAILING, SINK_DISABLED, SINK_FAILING, SINK_STALE, SINK_UNVERIFIED ->
                withKnownWordsOfCause(summary);
            case SINK_HELD -> withKnownWordsOfCause(summary.split(SinkRules.BEFORE_KEY, 2)[0]);
            case NO_LEADER,
                    BACKFILL_WAITING,
                    NO_MAJORITY,
                    LOGS_DIFFER,
                    CLUSTER_PAUSED,
                    UPGRADE_UNFINISHED,
                    VERSIONS_DIFFER,
                    NODE_UNREACHABLE,
                    NODE_CUT_OFF,
                    NODE_BEHIND,
                    NODE_WITHOUT_SOURCE,
                    PEERS_DIFFER,
                    CLOCK_DIFFERS,
                    DISK_STALLED,
                    DISK_SLOW,
                    DISK_FULL,
                    DISK_LOW,
                    DISK_FILLING,
                    CERTIFICATE_EXPIRED,
                    CERTIFICATE_EXPIRING,
                    CERTIFICATE_UNUSABLE,
                    MASTER_KEY_WRONG,
                    PULSE_MESSAGE_TOO_LARGE,
                    LIMIT_REACHED,
                    REQUESTS_DENIED,
                    SOURCE_LAGGING,
                    SOURCE_UNOBSERVED,
                    SLOT_NEAR_LIMIT,
                    TABLES_UNPUBLISHED,
                    COLUMNS_UNPUBLISHED,
                    SOURCE_PAUSED,
                    EVENT_NEAR_LIMIT,
                    VALUES_OMITTED,
                    DOCUMENT_TOO_LARGE,
                    NO_SOURCE,
                    RETENTION_UNLIMITED,
                    MESSAGES_LOST,
                    DEAD_LETTERS,
                    NAMES_UNPUBLISHED,
                    VALUES_WITHHELD,
                    FILTER_FAILING,
                    WORK_STALLED,
                    GROUP_STALLED,
                    MESSAGES_WAITING,
                    WEBHOOK_DISABLED,
                    WEBHOOK_FAILING,
                    SINK_HANGING,
                    SINK_GAP,
                    SINK_DIFFERS,
                    BACKUP_FOREIGN,
                    BACKUP_MISSING,
                    BACKUP_FAILED,
                    BACKUP_OLD,
                    BACKUP_GAP -> summary;
        };
    }

    /** The cause stands between the first colon and the full stop. */
    private static String withKnownWordsOfCause(String summary) {
        String[] parts = summary.split(": ", 2);
        return parts.length < 2
                ? summary
                : parts[0] + ": " + ForeignText.knownWords(parts[1].replaceFirst("\\.$", "")) + ".";
    }
}
