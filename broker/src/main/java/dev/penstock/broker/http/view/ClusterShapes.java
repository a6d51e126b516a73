package dev.penstock.broker.http.view;

import static dev.penstock.broker.http.view.Shape.SCALAR;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.storage.model.ForeignText;

/** The safe members of the cluster, and of its sources, streams and keys. */
final class ClusterShapes {

    static final Shape STREAM = Shape.of("name earliest latest events bytes")
            .with("retention", Shape.of("time bytes hold_bytes disk_share"));

    private static final Shape PROGRESS = Shape.of("name state code confirmed_lsn durable_lsn lag_bytes uncovered")
            .withPartOf("detail", ForeignText::beforeQuote);

    static final Shape SOURCE = PROGRESS.with("""
                    stream database slot publication phase epoch timeline last_commit_lsn host role origin numeric bigint
                    lag_seconds retained_wal_bytes wal_limit_bytes""", SCALAR)
            .withPartOf("stop_reason", ForeignText::beforeQuote)
            .without("warnings url password_file");

    private static final Shape TABLE = Shape.of(
                    "name published partitioned partition_of key replica_identity estimated_rows problem")
            .with("columns", Shape.of("name type nullable"));

    static final Shape TABLES =
            Shape.of("publication publication_exists truncated").with("tables", TABLE);

    static final Shape RECIPIENTS = Shape.of("groups webhooks");

    static final Shape BACKFILL = Shape.of("""
                    id source table group state rows estimated_rows chunks rows_per_second average_rows_per_second
                    started_at changed_at""")
            .with("recipients", RECIPIENTS)
            .withPartOf("reason", ForeignText::beforeQuote)
            .without("where backfills")
            .edited(ClusterShapes::withholdFailure);

    private static final Shape NODE = Shape.of("""
                    id http role term applied_index commit_index log_end_offset feature_level version commit in_step lag_entries
                    uptime_seconds raft_certificate_expires_at http_certificate_expires_at peers members""")
            .with("digest", Shape.of("offset value"))
            .with("disk", Shape.of("free_bytes total_bytes min_free_bytes full stalled"))
            .with("streams", Shape.of("name end_offset digest"));

    static final Shape CLUSTER = Shape.of("cluster_id node may_fail leader term feature_level")
            .with("history", Shape.of("id origin begun_at").with("ancestors", Shape.of("id cluster_id log_index")))
            .with("skipped_entries", Shape.of("term index"))
            .with("nodes", NODE)
            .with("sources", PROGRESS);

    static final Shape MEMBERS = Shape.of("state leader").with("members", Shape.of("id peer_id http raft"));

    /** The handler shortens {@code summary}, because it does so for the scopes {@code consume} and {@code read} too. */
    static final Shape ALERTS = Shape.of("node evaluated_by")
            .with("alerts", Shape.of("code severity subject subject_kind since summary fix"));

    /** The handler shortens {@code detail}, because it does so for the scope {@code read} too. */
    static final Shape CHECK = Shape.of("name ok code detail")
            .with("coverage", Shape.of("tables uncovered").with("missing", Shape.mapOf(SCALAR)));

    static final Shape STATS = Shape.of("step_seconds times groups")
            .with("leaders", Shape.of("node term since"))
            .with("series", Shape.mapOf(SCALAR))
            .with("sources", Shape.of("name events lag_bytes retained_wal_bytes"))
            .with("tables", Shape.of("stream table events_per_second"));

    static final Shape BACKUP = Shape.of("target no_gap newest newest_at failure obstacle history")
            .with("backups", Shape.of("name history own early created_at events bytes"))
            .with("sources", Shape.of("name covered held_wal_bytes retained_wal_bytes"));

    static final Shape KEY = Shape.of("id origin state scopes created_at changed_at last_used_at previous_valid_for");

    static final Shape AUDIT = Shape.of("unanswered next")
            .with(
                    "entries",
                    Shape.of("at node outcome reason status key operation object address request_id left_out")
                            .without("changes"));

    private ClusterShapes() {}

    /** A failure that an older version has stored does not mark its quote of Postgres. Clients expect both members. */
    private static void withholdFailure(ObjectNode backfill) {
        backfill.putNull("where");
        if (backfill.path("state").asText().equals("failed")) {
            Shape.withhold(backfill, "reason");
            backfill.putNull("reason");
        }
    }
}
