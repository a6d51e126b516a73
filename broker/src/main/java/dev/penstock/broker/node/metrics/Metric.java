package dev.penstock.broker.node.metrics;

/**
 * All metrics of Penstock with their names in Prometheus. docs/reference/metrics.md is generated from this list. Names end with
 * their unit.
 */
enum Metric {
    NODE(
            "penstock_node",
            Type.GAUGE,
            "Always 1; its labels say which node this is, and which program it runs.",
            "cluster",
            "node",
            "version",
            "commit",
            "feature_level"),
    ALERT(
            "penstock_alert",
            Type.GAUGE,
            "1 for each alert of `GET /v1/alerts`. The runbook has a section for each code.",
            "code",
            "severity",
            "subject"),
    WORKER_LAG(
            "penstock_worker_lag_seconds",
            Type.GAUGE,
            "Age of the oldest work that is due and not done, for at most 200 workers. Only the leader has it.",
            "kind",
            "name"),
    RAFT_LEADER("penstock_raft_leader", Type.GAUGE, "1 on the leader that is ready, else 0."),
    RAFT_LEADER_KNOWN("penstock_raft_leader_known", Type.GAUGE, "1 while this node knows a leader."),
    RAFT_TERM("penstock_raft_term", Type.GAUGE, "Raft's term. It rises with each election."),
    RAFT_APPLIED_INDEX("penstock_raft_applied_index", Type.GAUGE, "Newest Raft entry that this node has applied."),
    RAFT_COMMIT_INDEX(
            "penstock_raft_commit_index",
            Type.GAUGE,
            "Newest Raft entry that a majority has stored, as this node knows it."),
    RAFT_TLS_EXPIRY(
            "penstock_raft_tls_expiry_seconds",
            Type.GAUGE,
            "End of this node's Raft certificate, or of an authority above it that ends earlier, in seconds since 1970; 0 without `raft.tls`."),
    RAFT_COMMIT(
            "penstock_raft_commit_seconds",
            Type.TIMER,
            "From the submission of an entry to its application on the leader. Lane: lease or append.",
            "lane"),
    RAFT_UNDECIDED(
            "penstock_raft_undecided_total",
            Type.COUNTER,
            "Entries that were not confirmed. Reason: unknown (it may have been applied), not_leader, overloaded,"
                    + " disk_full, too_large, not_upgraded or cancelled.",
            "lane",
            "reason"),
    FEATURE_LEVEL(
            "penstock_feature_level",
            Type.GAUGE,
            "Feature level that all members know. It rises when an upgrade is finalized."),
    FEATURE_LEVEL_KNOWN("penstock_feature_level_known", Type.GAUGE, "Feature level of this node's version."),
    MEMBER_BEHIND(
            "penstock_member_behind",
            Type.GAUGE,
            "During an upgrade: 1 for each member that runs an older version, or does not answer.",
            "member"),
    SOURCE_UP(
            "penstock_source_up",
            Type.GAUGE,
            "1 while this node streams from the source. Only the leader should.",
            "source"),
    SOURCE_STOPPED("penstock_source_stopped", Type.GAUGE, "1 while the source waits for an operator.", "source"),
    SOURCE_LAG_BYTES(
            "penstock_source_lag_bytes",
            Type.GAUGE,
            "WAL that Postgres has written and a majority has not stored yet, as last reported.",
            "source"),
    SOURCE_LAG_SECONDS(
            "penstock_source_lag_seconds",
            Type.GAUGE,
            "Age of the oldest WAL whose changes are not stored, else 0. Absent on followers, and while the source is paused.",
            "source"),
    SOURCE_RETAINED_WAL(
            "penstock_source_retained_wal_bytes",
            Type.GAUGE,
            "WAL that Postgres retains for the slot, as last reported, also while the source is paused or"
                    + " retried.",
            "source"),
    SOURCE_SEEN_AGE(
            "penstock_source_seen_age_seconds",
            Type.GAUGE,
            "Time since Postgres last reported the slot's state; some 5 s while it answers. Absent if it has not"
                    + " since this node began to lead.",
            "source"),
    SOURCE_STALLED(
            "penstock_source_stalled",
            Type.GAUGE,
            "1 while the source is read, and no change arrives although Postgres writes WAL. `/health/sources`"
                    + " says why.",
            "source"),
    SOURCE_TABLES("penstock_source_tables", Type.GAUGE, "Tables in the publication.", "source"),
    SOURCE_UNCOVERED(
            "penstock_source_uncovered_tables",
            Type.GAUGE,
            "Existing tables that have left the publication. `/health/sources` names them.",
            "source"),
    SOURCE_AS_TEXT(
            "penstock_source_values_as_text",
            Type.GAUGE,
            "Values stored as Postgres' own text, listed in `unparsed` of their events, since this node began to"
                    + " read.",
            "source"),
    SOURCE_LARGEST_EVENT(
            "penstock_source_largest_event_bytes",
            Type.GAUGE,
            "Largest event as JSON since this node began to read. The limit is 16 MiB.",
            "source"),
    SOURCE_YIELDED(
            "penstock_source_yielded_seconds",
            Type.GAUGE,
            "Time for which the source has paused because leases were late, since this node began to read.",
            "source"),
    SOURCE_BACKFILLS("penstock_source_running_backfills", Type.GAUGE, "Running backfills.", "source"),
    SOURCE_BACKFILL_ROWS(
            "penstock_source_backfill_rows", Type.GAUGE, "Rows that the listed backfills have read.", "source"),
    SOURCE_BACKFILL_LEFT(
            "penstock_source_backfill_rows_left",
            Type.GAUGE,
            "Rows that running backfills have not read yet, as Postgres estimates.",
            "source"),
    DOCUMENTS_LAG(
            "penstock_documents_lag_seconds",
            Type.GAUGE,
            "Age of the oldest change that the builder of these documents has not read.",
            "documents"),
    DOCUMENTS_LEFT(
            "penstock_documents_left",
            Type.GAUGE,
            "Documents that unfinished builds and large changes have not reached, as an estimate.",
            "documents"),
    TIMER_LAG(
            "penstock_timer_lag_seconds", Type.GAUGE, "How late a firing of this timer can be at the moment.", "timer"),
    TIMER_HELD(
            "penstock_timer_held_rows",
            Type.GAUGE,
            "Rows of this timer that wait because they arrived too overdue.",
            "timer"),
    STREAM_EVENTS("penstock_stream_events", Type.GAUGE, "Stored events.", "stream"),
    STREAM_BYTES(
            "penstock_stream_bytes",
            Type.GAUGE,
            "Bytes of stored batches, without the overhead of the database.",
            "stream"),
    STREAM_EARLIEST("penstock_stream_earliest_offset", Type.GAUGE, "First stored offset.", "stream"),
    STREAM_END("penstock_stream_end_offset", Type.GAUGE, "Offset after the last event.", "stream"),
    GROUP_BACKLOG(
            "penstock_group_backlog_events",
            Type.GAUGE,
            "Events that the filter selects and that were never delivered; an estimate if they are many.",
            "group"),
    GROUP_BACKLOG_UNKNOWN(
            "penstock_group_backlog_unknown",
            Type.GAUGE,
            "1 while too little of the stream has been counted. The backlog is then a guess of at least 1, and the age of the oldest message is an upper bound.",
            "group"),
    GROUP_FINISHED(
            "penstock_group_finished",
            Type.GAUGE,
            "1 if the group has reached its end. It gets no later events, so its backlog stays 0.",
            "group"),
    GROUP_IN_FLIGHT("penstock_group_in_flight_messages", Type.GAUGE, "Leased messages.", "group"),
    GROUP_DELAYED("penstock_group_delayed_messages", Type.GAUGE, "Messages that were released with a delay.", "group"),
    GROUP_READY(
            "penstock_group_ready_messages",
            Type.GAUGE,
            "Messages that were released or whose lease ended, and that wait for their next delivery.",
            "group"),
    GROUP_OLDEST(
            "penstock_group_oldest_unsettled_seconds", Type.GAUGE, "Age of the oldest unacknowledged event.", "group"),
    GROUP_LOST(
            "penstock_group_lost_messages",
            Type.GAUGE,
            "Messages that retention deleted before the group acknowledged them: an upper bound since its"
                    + " creation.",
            "group"),
    GROUP_FILTER_FAILURES(
            "penstock_group_filter_failed_events",
            Type.GAUGE,
            "Events that became dead letters because the filter failed on them, since this node's start.",
            "group"),
    GROUP_MISSING(
            "penstock_group_missing_names",
            Type.GAUGE,
            "Tables and columns that the group selects and the publication lacks.",
            "group"),
    GROUP_DYING(
            "penstock_group_dying_messages",
            Type.GAUGE,
            "Messages that failed for the last time and are not yet stored as dead letters.",
            "group"),
    GROUP_DEAD_LETTERS("penstock_group_dead_letters", Type.GAUGE, "Dead letters that the group keeps.", "group"),
    GRANTED_WITH_APPEND(
            "penstock_granted_with_append_messages_total",
            Type.COUNTER,
            "Messages that this node leased in the same commit that stored them."),
    GROUP_DELIVERED(
            "penstock_group_delivered_messages_total",
            Type.COUNTER,
            "Deliveries by this leader, including repeated ones.",
            "group"),
    GROUP_REDELIVERED(
            "penstock_group_redelivered_messages_total",
            Type.COUNTER,
            "Deliveries that were not the first of their message.",
            "group"),
    GROUP_ACKNOWLEDGED(
            "penstock_group_acknowledged_messages_total",
            Type.COUNTER,
            "Messages that were acknowledged under this leader.",
            "group"),
    GROUP_DEAD(
            "penstock_group_dead_messages_total",
            Type.COUNTER,
            "Messages that became dead letters under this leader.",
            "group"),
    GROUP_LATENCY(
            "penstock_group_commit_to_ack_seconds",
            Type.TIMER,
            "Time from the commit in Postgres, by its clock, to the acknowledgement. It has no `_max`.",
            "group"),
    LATENCY(
            "penstock_commit_to_ack_seconds",
            Type.TIMER,
            "The same time for all groups together, also those that are not shown."),
    TABLE_EVENTS(
            "penstock_table_events_total",
            Type.COUNTER,
            "Events that were stored under this leader. Tables beyond the first 2,000 count as `other`.",
            "stream",
            "table"),
    GROUPS("penstock_groups", Type.GAUGE, "All consumer groups."),
    GROUPS_NOT_SHOWN(
            "penstock_groups_not_shown",
            Type.GAUGE,
            "Groups beyond the " + NodeMetrics.MAX_GROUPS
                    + " with the largest backlog, which have no metrics of their own."),
    SENDS(
            "penstock_send_seconds",
            Type.TIMER,
            "From a SendMessage or SendMessageBatch to Postgres' response. Outcome: committed, refused (nothing"
                    + " was sent) or unknown.",
            "outcome"),
    SENT_MESSAGES("penstock_sent_messages_total", Type.COUNTER, "Messages in these requests.", "outcome"),
    WEBHOOK_REQUESTS(
            "penstock_webhook_request_seconds",
            Type.TIMER,
            "Requests to endpoints. Status: 2xx, 3xx, 4xx, 5xx, or none without a response.",
            "webhook",
            "status"),
    WEBHOOK_FAILURES(
            "penstock_webhook_failed_events_total",
            Type.COUNTER,
            "Events that an endpoint did not accept, counted at each attempt.",
            "webhook"),
    WEBHOOK_DISABLED(
            "penstock_webhook_disabled",
            Type.GAUGE,
            "1 for each disabled webhook. `penstock webhooks show` says why.",
            "webhook"),
    SINK_BATCHES(
            "penstock_sink_batch_seconds", Type.TIMER, "Batches that sinks have sent, with those that failed.", "sink"),
    SINK_EVENTS(
            "penstock_sink_events_total",
            Type.COUNTER,
            "Events in those batches. Outcome: accepted, rejected for a fault of the event, or failed for another reason.",
            "sink",
            "outcome"),
    SINK_DISABLED(
            "penstock_sink_disabled", Type.GAUGE, "1 for each disabled sink. `penstock sinks show` says why.", "sink"),
    SINK_TABLES(
            "penstock_sink_tables",
            Type.GAUGE,
            "The tables of a copy. State: current, filling, stale or partial.",
            "sink",
            "state"),
    HTTP_REQUESTS(
            "penstock_http_request_seconds",
            Type.TIMER,
            "Requests, with the wait of long polls. Status: 2xx, 4xx or 5xx.",
            "route",
            "status"),
    HTTP_REFUSALS(
            "penstock_http_refusals_total",
            Type.COUNTER,
            "How often clients reached a limit, such as connections, body_bytes or header_deadline.",
            "limit"),
    HTTP_DENIED(
            "penstock_http_denied_total",
            Type.COUNTER,
            "Requests refused with 401 or 403. Reason: missing, malformed, unknown_key (or its secret),"
                    + " bad_signature, expired or scope.",
            "reason"),
    HTTP_CONNECTIONS("penstock_http_connections", Type.GAUGE, "Open connections."),
    HTTP_FORWARDED(
            "penstock_http_forwarded_total", Type.COUNTER, "Requests forwarded to the leader, with repetitions."),
    HTTP_CLIENTS_GONE(
            "penstock_http_clients_gone_total",
            Type.COUNTER,
            "Requests whose client disconnected before the response."),
    HTTP_GIVEN_BACK(
            "penstock_http_answers_given_back_total",
            Type.COUNTER,
            "Responses that could not be sent, so that their messages were released uncounted."),
    HTTP_BUFFERED("penstock_http_buffered_body_bytes", Type.GAUGE, "Bodies that are being received."),
    HTTP_TLS_EXPIRY(
            "penstock_http_tls_expiry_seconds",
            Type.GAUGE,
            "End of the HTTP certificate, or of one in its chain that ends earlier, in seconds since 1970; 0 without TLS."),
    HTTP_TLS_RELOADS(
            "penstock_http_tls_reload_failures_total",
            Type.COUNTER,
            "Attempts to read a changed certificate or key that cannot be used, every 5 s."),
    HTTP_UNSENT(
            "penstock_http_unsent_answer_bytes",
            Type.GAUGE,
            "Responses that clients, or nodes that forward for them, have not read yet."),
    BACKUP_TIME(
            "penstock_backup_timestamp_seconds",
            Type.GAUGE,
            "Time of the newest backup in `backup.target`, in seconds since 1970. Only the leader has it, once there is a backup."),
    BACKUP_HELD_WAL(
            "penstock_backup_held_wal_bytes",
            Type.GAUGE,
            "WAL that the slot retains because no backup has its changes yet. Only the leader has it, with `backup.no_gap`.",
            "source"),
    DISK_FREE("penstock_disk_free_bytes", Type.GAUGE, "Free space on the disk of the data directory."),
    DISK_FULL(
            "penstock_disk_full",
            Type.GAUGE,
            "1 while the node stores no new events because less than `storage.min_free` is free.");

    /** Kinds of metrics. */
    enum Type {
        GAUGE("gauge"),
        COUNTER("counter"),
        /** {@code _count}, {@code _sum}, {@code _bucket} and {@code _max}. */
        TIMER("histogram");

        private final String word;

        Type(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }
    }

    private final String prometheusName;
    private final Type kind;
    private final String doc;
    private final String labels;

    Metric(String prometheusName, Type kind, String doc, String... labels) {
        this.prometheusName = prometheusName;
        this.kind = kind;
        this.doc = doc;
        this.labels = String.join(", ", labels);
    }

    String prometheusName() {
        return prometheusName;
    }

    /** Name to register: Micrometer always adds the unit of timers. */
    String meterName() {
        return kind == Type.TIMER ? prometheusName.replaceAll("_seconds$", "") : prometheusName;
    }

    Type kind() {
        return kind;
    }

    String doc() {
        return doc;
    }

    /** Labels, separated by commas; may be empty. */
    String labels() {
        return labels;
    }
}
