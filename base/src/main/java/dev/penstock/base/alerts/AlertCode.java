package dev.penstock.base.alerts;

import static dev.penstock.base.alerts.Severity.CRITICAL;
import static dev.penstock.base.alerts.Severity.INFO;
import static dev.penstock.base.alerts.Severity.WARNING;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The catalogue: every alert with its severity, and the time for which its condition must hold before it is raised. A released
 * code never changes its meaning. docs/production/runbook.md has a section for each one.
 */
public enum AlertCode {
    NO_LEADER(CRITICAL, Delay.FAIL_OVER),
    NO_MAJORITY(CRITICAL, Delay.FAIL_OVER),
    LOGS_DIFFER(CRITICAL, Delay.FAIL_OVER),
    CLUSTER_PAUSED(WARNING, Delay.NONE),
    UPGRADE_UNFINISHED(INFO, Delay.FAIL_OVER),
    VERSIONS_DIFFER(WARNING, Delay.WEEK),

    NODE_UNREACHABLE(WARNING, Delay.FAIL_OVER),
    NODE_CUT_OFF(WARNING, Delay.FAIL_OVER),
    NODE_BEHIND(WARNING, Delay.NONE),
    NODE_WITHOUT_SOURCE(WARNING, Delay.FAIL_OVER),
    NODE_WITHOUT_SINK(WARNING, Delay.FAIL_OVER),
    PEERS_DIFFER(INFO, Delay.FAIL_OVER),
    CLOCK_DIFFERS(WARNING, Delay.FAIL_OVER),
    DISK_STALLED(CRITICAL, Delay.NONE),
    DISK_SLOW(INFO, Delay.FAIL_OVER),
    DISK_FULL(CRITICAL, Delay.NONE),
    DISK_LOW(WARNING, Delay.FAIL_OVER),
    DISK_FILLING(WARNING, Delay.NONE),
    CERTIFICATE_EXPIRED(CRITICAL, Delay.NONE),
    CERTIFICATE_EXPIRING(WARNING, Delay.NONE),
    CERTIFICATE_UNUSABLE(WARNING, Delay.NONE),
    MASTER_KEY_WRONG(CRITICAL, Delay.NONE),
    PULSE_MESSAGE_TOO_LARGE(WARNING, Delay.NONE),
    LIMIT_REACHED(INFO, Delay.NONE),
    REQUESTS_DENIED(INFO, Delay.NONE),

    SOURCE_STOPPED(CRITICAL, Delay.NONE),
    SOURCE_RETRYING(WARNING, Delay.FAIL_OVER),
    SOURCE_STALLED(WARNING, Delay.NONE),
    SOURCE_LAGGING(WARNING, Delay.RETRY),
    SOURCE_UNOBSERVED(WARNING, Delay.RETRY),
    SLOT_NEAR_LIMIT(WARNING, Delay.NONE),
    WRITES_REJECTED(CRITICAL, Delay.NONE),
    OLD_VALUES_MISSING(WARNING, Delay.RETRY),
    TABLES_UNPUBLISHED(WARNING, Delay.NONE),
    PARTITIONS_UNLOGGED(WARNING, Delay.NONE),
    TABLES_UNLOGGED(INFO, Delay.NONE),
    COLUMNS_UNPUBLISHED(WARNING, Delay.NONE),
    SOURCE_PAUSED(INFO, Delay.NONE),
    EVENT_NEAR_LIMIT(INFO, Delay.NONE),
    VALUES_OMITTED(WARNING, Delay.NONE),
    VALUES_UNREADABLE(WARNING, Delay.FAIL_OVER),
    BACKFILL_FAILED(WARNING, Delay.NONE),
    BACKFILL_FAILING(WARNING, Delay.RETRY),
    BACKFILL_WAITING(WARNING, Delay.TRANSACTION),
    TIMER_BROKEN(CRITICAL, Delay.NONE),
    TIMER_LATE(WARNING, Delay.RETRY),
    TIMER_HOLDS_ROWS(WARNING, Delay.NONE),
    TIMER_FIRED_OLD_ROWS(WARNING, Delay.NONE),
    TIMER_LACKS_INDEX(WARNING, Delay.NONE),
    TIMER_PAUSED(INFO, Delay.NONE),
    DOCUMENTS_BROKEN(CRITICAL, Delay.NONE),
    DOCUMENTS_STALLED(WARNING, Delay.RETRY),
    DOCUMENT_TOO_LARGE(WARNING, Delay.NONE),
    NO_SOURCE(INFO, Delay.NONE),
    RETENTION_UNLIMITED(INFO, Delay.NONE),

    MESSAGES_LOST(WARNING, Delay.NONE),
    DEAD_LETTERS(WARNING, Delay.NONE),
    NAMES_UNPUBLISHED(WARNING, Delay.NONE),
    RISK_NOT_ACCEPTED(WARNING, Delay.NONE),
    FORMER_DEFAULT(WARNING, Delay.NONE),
    VALUES_WITHHELD(WARNING, Delay.NONE),
    FILTER_FAILING(WARNING, Delay.NONE),
    WORK_STALLED(WARNING, Delay.RETRY),
    GROUP_STALLED(WARNING, Delay.NONE),
    GROUP_FINISHED(WARNING, Delay.POLL),
    MESSAGES_WAITING(INFO, Delay.NONE),
    QUEUE_UNUSED(INFO, Delay.TRANSACTION),
    QUEUE_MISSING(WARNING, Delay.FAIL_OVER),
    WEBHOOK_DISABLED(CRITICAL, Delay.NONE),
    WEBHOOK_FAILING(WARNING, Delay.RETRY),
    SINK_DISABLED(CRITICAL, Delay.NONE),
    SINK_FAILING(WARNING, Delay.RETRY),
    SINK_HELD(CRITICAL, Delay.FAIL_OVER),
    SINK_HANGING(CRITICAL, Delay.FAIL_OVER),
    SINK_GAP(WARNING, Delay.NONE),
    SINK_STALE(WARNING, Delay.NONE),
    SINK_DIFFERS(WARNING, Delay.NONE),
    SINK_UNVERIFIED(WARNING, Delay.NONE),
    ARCHIVE_UNANSWERED(WARNING, Delay.NONE),

    BACKUP_FOREIGN(CRITICAL, Delay.NONE),
    BACKUP_MISSING(CRITICAL, Delay.NONE),
    BACKUP_FAILED(WARNING, Delay.FAIL_OVER),
    BACKUP_OLD(WARNING, Delay.FAIL_OVER),
    BACKUP_GAP(WARNING, Delay.RETRY);

    private enum Delay {
        /** The condition is stored, or has a time of its own. */
        NONE(0),
        /** Longer than an election, the start of a source on a new leader, or one request between nodes that times out. */
        FAIL_OVER(5_000),
        /** Longer than the wait before the first retry. */
        RETRY(8_000),
        /** Longer than the usual transactions of an application. */
        TRANSACTION(30_000),
        /** Longer than a group counts as polled after its last receive. */
        POLL(90_000),
        WEEK(TimeUnit.DAYS.toMillis(7));

        private final long millis;

        Delay(long millis) {
            this.millis = millis;
        }
    }

    private final Severity severity;
    private final Delay delay;

    AlertCode(Severity severity, Delay delay) {
        this.severity = severity;
        this.delay = delay;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Severity severity() {
        return severity;
    }

    public long delayMillis() {
        return delay.millis;
    }
}
