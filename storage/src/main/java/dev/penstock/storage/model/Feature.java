package dev.penstock.storage.model;

import java.util.Arrays;

/**
 * Each thing that a cluster may store or exchange only when all its nodes know it. The level of a feature never changes, and a released
 * level gets no further one. A constant goes when no command, setting or reader of stored data names it.
 * The table in docs/internals/stored-format.md is generated from this list.
 */
public enum Feature {
    FIRST_RELEASE(1, "Everything that names no feature."),
    LONG_GROUP_NAMES(3, "Names of groups with the suffix `.fifo` or `.standard`, or of 76 to 80 characters."),
    QUEUE_ATTRIBUTES(3, "Stored attributes of queues (`1b`), and deduplication in message groups."),
    BIGINT_FORM(3, "The form of bigints in the setup of a source."),
    WEBHOOKS(4, "Webhooks (`1c`)."),
    WEBHOOK_OPTIONS(
            5,
            "Paths, headers from events, proxies, client certificates and timeouts above a minute of webhooks (`1d`)."),
    TAGGED_SETTINGS(
            5,
            "Further settings (`23`, `24`, version 2 of `05`). Without them, a source stores its forms of numbers as one text."),
    UNCOUNTED_LOST_LEASES(5, "The command that the leader proposes in place of Expire."),
    SINKS(5, "Sinks for Postgres, Kafka and search engines."),
    LEASED_RANGES(5, "Leased ranges (`26`)."),
    RETRY_NOW(5, "Retries on request."),
    DISCARD(5, "Discarding of messages."),
    DELIVERY_ERRORS(5, "The rows of errors and reasons (`21`, `22`), and their flag in `07`."),
    TRANSFORMS(5, "Transforms, also in tokens, with the rows `25`."),
    DISK_SHARES(5, "Disk shares (`1e`)."),
    GROUP_BACKFILLS(5, "Backfills for one group, whose id is in their rows and batches."),
    TABLE_VERSIONS(6, "Versions of tables (`2a`, `2b`, the kinds 4 and 5 of subjects, the action `schema`)."),
    DOCUMENTS(6, "Documents (`2c`, `2d`, the kind 6 of subjects)."),
    HISTORIES(6, "Histories (`27`, version 2 of `03`), and the takeover (`29`)."),
    KNOWN_BACKUP(6, "The known backup (`2f`)."),
    MORE_FORMATS(
            6,
            "The formats `sequin`, `debezium-schema` and `debezium-legacy`, and the setting `envelope` of webhooks."),
    PASSED_GROUPS(
            6,
            "The rows `25` for a deleted group, and for every dead letter that moves, because a group can get a transform later."),
    GROUP_PASTS(6, "The pasts of groups (`1f`)."),
    REMOVALS(6, "Deletes for rows that leave a filter."),
    VERIFICATIONS(6, "Verifications of copies."),
    QUEUE_SINKS(6, "Sinks for SQS, SNS, RabbitMQ, NATS and Redis."),
    MORE_SINK_SETTINGS(6, "Logins with IAM, and the settings `exactly_once`, `apply_drops` and `numeric` of sinks."),
    LARGE_VALUES(7, "The setting `large_values` of sources, and events with values that were left out (`30`)."),
    ORDERED_RANGES(7, "Leased ranges of ordered groups (version 2 of `26`)."),
    FOLLOWED_TABLES(7, "The mark of a group whose filter selects partitions and renamed tables (`05`)."),
    SINK_RECORDS(7, "The records of sinks (`31`), and the setting `mirror`."),
    ACCEPTED_DECODING_BUGS(8, "The setting `accept_decoding_bugs` of sources."),
    DELIVERY_LIMITS(
            8,
            "The limits of groups. The machine reads the backoff from the fields 40 and 41, as JSON texts such as `5s` or `1500ms`."),
    ORDERED_MOVES(
            8, "Third keys, so that a row that moves is ordered by the key that it has left, and by its new one."),
    COMMIT_ORDER(8, "One order of messages and commits under every leader."),
    PACED_BACKFILLS(8, "Backfills at the pace of their group, and their flag in `0f`."),
    BACKGROUND_COMPARISON(8, "The settings `background_rate` and `background_pause`."),
    EXPIRY_FLAG(9, "The flag of a lease that has run out (`07`)."),
    TRIMMED_TIMES(10, "The latest commit time among the deleted events of a stream (`32`)."),
    GROUP_ENDS(10, "The end of a group (its field 7)."),
    ARCHIVES(10, "Archives and their record in `31`, filled streams (`33`), and the spans of backfills (`34`)."),
    WHOLE_ROWS(11, "The setting `whole_rows` of sources, and the mark of a source with the new defaults (`30`)."),
    MIXED_DEAD_LETTERS(11, "Dead letters move between an ordered and an unordered group."),
    FILTER_FAILURES(11, "A dead letter with the reason `filter_failed` goes to no dead-letter group."),
    ACCEPTED_RISKS(11, "The setting `accept` of consumers and timers."),
    KEPT_JOBS(
            11,
            "Unclaimed messages (`35`), the retention 0 of a queue, and dead letters for messages that still fail at the end of a queue's retention."),
    KEPT_OVERLAP(11, "A `PutKey` with the stored secret changes only the scopes, and keeps the previous secret."),
    OPEN_ATTEMPTS(11, "Receive attempts that are stored only until their client uses a receipt (`36`)."),
    ARCHIVE_ANSWERS(11, "The setting `backfill_every` of archives, and the record of what they can answer (`31`)."),
    SKIPPED_LATE_ROWS(11, "The setting `late_rows` of timers."),
    GIVEN_UP_TRUNCATES(11, "The mark of an ordered group that gives up a truncate which keeps failing (`05`)."),
    REPLAYS(11, "Replays (`37`, `38`), their messages (`07`), and the mark of their dead letters (`14`)."),
    RETRY_LATER(11, "Messages that wait at the request of their consumer, and whose delivery does not count."),

    SOURCE_DEFINITIONS(12, "The definitions of sources (`39`)."),
    EXACT_VALUES(12, "The members `superseded_by` and `old_row` in the metadata of events."),
    HIDDEN_OLD_VALUES(12, "The setting `hide_unmatched`, and the member `changes_withheld` in dead letters."),
    SEALED_FIELDS(
            12,
            "The encrypted URL and the former secrets of a webhook or a sink (its field 59), and the former secrets of a key (`0e`)."),
    SHARED_DATABASES(
            12,
            "Unclaimed messages (`35`) whose queue belongs to another source of the database keep nothing from a disk share, and go with that queue."),
    ACCEPTED_CAUSES(12, "The accepted causes of a group (its field 60)."),
    ORDER_SWITCH(12, "The order of an existing group, and the field 63 that asks for it."),
    CHOSEN_DEFAULTS(
            12,
            "The former defaults that a user has chosen: the field 64 of a group, and the third switch of a timer."),
    LATE_RECEIPTS(12, "Late receipts in ordered groups, void leases, and the flag of a message that is done (`07`)."),
    ROW_IDENTITIES(
            12,
            "In the version of a table: the identity of its rows, an identity index as its key, the evidence of when it was migrated, and the digests of its enums."),
    BLOCKED_TABLES(12, "Rows `0c` that block a whole table, and no limit of blocked keys in the check of a grant."),
    OUTAGES(12, "The outages that count for delays (`3d`), and the ends of delays in delay time."),
    REPLAY_OUTCOMES(12, "The counts of the dead letters and discarded messages of replays (`3c`)."),
    CHOSEN_EVENTS(
            12, "The filter of a replay (command 96, rows `37` and `38`), and the discards of a group (its field 68)."),
    USED_NAMES(12, "The deleted streams (`3a`), and the jump with which a stream begins whose name was used."),
    TRIMMED_TABLES(
            12,
            "The last events in the metadata of a batch (`04`), and the tables of a stream's deleted events (`3a`).");

    /** The feature level of this program. It becomes that of the cluster when the upgrade is finished. */
    public static final int LATEST_LEVEL =
            Arrays.stream(values()).mapToInt(Feature::level).max().orElseThrow();

    /**
     * The level of the newest release. This program serves no cluster below it, so only the state machine and the readers of stored data
     * know lower levels. A leader that finds a lower one raises it first.
     */
    public static final int LOWEST_SERVED_LEVEL = 11;

    private final int level;
    private final String description;

    Feature(int level, String description) {
        this.level = level;
        this.description = description;
    }

    public int level() {
        return level;
    }

    public String description() {
        return description;
    }

    public boolean isIn(int featureLevel) {
        return featureLevel >= level;
    }
}
