package dev.penstock.storage.model;

import java.util.Arrays;

/**
 * Each thing that a cluster may store or exchange only when all its nodes know it. The level of a feature never changes, and a released
 * level gets no further one. The table in docs/internals/stored-format.md is generated from this list.
 */
public enum Feature {
    FIRST_RELEASE(1, "Everything that names no feature."),
    SKIPPED_ENTRIES(2, "The rows of skipped entries (`1a`)."),
    LONG_GROUP_NAMES(3, "Names of groups with the suffix `.fifo` or `.standard`, or of 76 to 80 characters."),
    QUEUE_ATTRIBUTES(3, "Stored attributes of queues (`1b`), and deduplication in message groups."),
    BIGINT_FORM(3, "The form of bigints in the setup of a source."),
    WEBHOOKS(4, "Webhooks (`1c`)."),
    PULSE_CURSORS(4, "The call between nodes for the cursors of Prisma Pulse."),
    MEMBER_CHANGES(5, "Members that `peers` of a node does not list, which `add-node` and `replace-node` need."),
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
    TRANSFORMS(
            5,
            "Transforms, also in tokens, with the rows `25`. An older node would ignore one, and so show what it hides."),
    COMPUTING_FILTERS(5, "Arithmetic, objects, lists and functions in filters."),
    DISK_SHARES(5, "Disk shares (`1e`)."),
    GROUP_BACKFILLS(5, "Backfills for one group, whose id is in their rows and batches."),
    PULSE_MARKS(
            5,
            "Groups that Prisma Pulse creates with its mark, and the calls by which it looks up a table and holds a name."),
    SHARED_STATISTICS(5, "The call by which nodes copy the statistics of the leader."),
    KEY_USES(5, "The call by which nodes tell when keys were used."),
    FILTER_WARNINGS(5, "The call by which the leader checks a filter for another node."),
    VIEW_SCOPE(5, "Keys with the scope `view`. An older leader cannot read a request that a node forwards for one."),
    TABLE_PATTERNS(
            5,
            "Patterns other than `schema.*` in filters, and in `key_columns`, which stores them with a leading dot (`.tenant_*.orders`)."),
    ACCEPTED_LOSSES(5, "Accepted losses of a group, which an older node would show as an attribute."),
    RESOURCE_FILES(5, "Resource files."),
    BEFORE_FIRST_POSITION(
            5, "The position before the first event. A reader may continue on any node, and an older one refuses it."),
    TABLE_VERSIONS(6, "Versions of tables (`2a`, `2b`, the kinds 4 and 5 of subjects, the action `schema`)."),
    DOCUMENTS(6, "Documents (`2c`, `2d`, the kind 6 of subjects)."),
    CONTEXTS(6, "Contexts of transactions in batches and in expressions."),
    HISTORIES(6, "Histories (`27`, version 2 of `03`), and the takeover (`29`)."),
    KNOWN_BACKUP(6, "The known backup (`2f`)."),
    MORE_FORMATS(
            6,
            "The formats `sequin`, `debezium-schema` and `debezium-legacy`, and the setting `envelope` of webhooks."),
    PASSED_GROUPS(
            6,
            "The rows `25` for a deleted group, and for every dead letter that moves, because a group can get a transform later."),
    GROUP_PASTS(6, "The pasts of groups (`1f`)."),
    RUN_RECEIPTS(6, "Receipts of runs."),
    SQL_FILTERS(6, "SQL's `=`, `<>`, `IS`, `BETWEEN` and `IN` in filters."),
    REMOVALS(6, "Deletes for rows that leave a filter."),
    VERIFICATIONS(6, "Verifications of copies."),
    QUEUE_SINKS(6, "Sinks for SQS, SNS, RabbitMQ, NATS and Redis."),
    MORE_SINK_SETTINGS(6, "Logins with IAM, and the settings `exactly_once`, `apply_drops` and `numeric` of sinks."),
    LARGE_VALUES(7, "The setting `large_values` of sources, and events with values that were left out (`30`)."),
    SOURCE_PATTERNS(7, "Patterns among the tables of a source, which an older node takes for names."),
    ORDERED_RANGES(7, "Leased ranges of ordered groups (version 2 of `26`)."),
    FOLLOWED_TABLES(7, "The mark of a group whose filter selects partitions and renamed tables (`05`)."),
    SINK_RECORDS(7, "The records of sinks (`31`), and the setting `mirror`."),
    VERSION_TERMS(7, "The terms of versions."),
    JOIN_CONDITIONS(7, "Conditions of joins."),
    SENT_DOCUMENTS(7, "Sent documents (`2d`)."),
    TIMERS(8, "Timers (`2c`)."),
    ACCEPTED_DECODING_BUGS(8, "The setting `accept_decoding_bugs` of sources."),
    DELIVERY_LIMITS(
            8,
            "The limits of groups. The machine reads the backoff from the fields 40 and 41, as JSON texts such as `5s` or `1500ms`."),
    ORDERED_MOVES(
            8, "Third keys, so that a row that moves is ordered by the key that it has left, and by its new one."),
    COMMIT_ORDER(8, "One order of messages and commits under every leader."),
    MESSAGE_MARKS(8, "`malformed_envelope` and `ignored_delay` in the record of a message."),
    PACED_BACKFILLS(8, "Backfills at the pace of their group, and their flag in `0f`."),
    WRITTEN_TARGETS(8, "The targets and cursors among the states of a sink's tables (`31`)."),
    BACKGROUND_COMPARISON(8, "The settings `background_rate` and `background_pause`."),
    PLACE_DIGESTS(8, "The digest of a sink's place, instead of all its settings, in `Written`."),
    ARRAY_BOUNDS(8, "The bounds of arrays in rows."),
    BACKFILL_CHECKPOINTS(9, "The terms, the offset and the progress in the cursor of a backfill (`0f`)."),
    EXPIRY_FLAG(9, "The flag of a lease that has run out (`07`)."),
    TIMER_CONTROL(9, "The control, the held rows and the missing index of a timer (`2c`)."),
    SQL_CONDITIONS(9, "Conditions that are SQL but no filter (`2c`). An older node reads every text as a filter."),
    JOINED_TABLES(9, "The joined tables in the version of a derived table."),
    COMPACT_2(9, "The form `compact-2` of responses, and the acknowledgements of a larger receive."),
    TRIMMED_TIMES(10, "The latest commit time among the deleted events of a stream (`32`)."),
    GROUP_ENDS(10, "The end of a group (its field 7)."),
    TAKEOVERS(10, "The guard of a sink against targets that another cluster has written (its field 28)."),
    ARCHIVES(10, "Archives and their record in `31`, filled streams (`33`), and the spans of backfills (`34`).");

    /** The feature level of this program. It becomes that of the cluster when the upgrade is finished. */
    public static final int LATEST_LEVEL =
            Arrays.stream(values()).mapToInt(Feature::level).max().orElseThrow();

    /**
     * The level of the newest release. This program serves no cluster below it, so only the state machine and the readers of stored data
     * know lower levels. A leader that finds a lower one raises it first.
     */
    public static final int LOWEST_SERVED_LEVEL = 10;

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
