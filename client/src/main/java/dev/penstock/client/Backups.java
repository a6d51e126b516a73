package dev.penstock.client;

import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The status of scheduled backups, and the snapshots from which {@code penstock backup create} makes one. Thread-safe. */
public final class Backups {

    private static final String SNAPSHOTS = "/v1/backup/snapshots";

    /** How long the leader may take for a snapshot. */
    private static final Duration HOLD = Duration.ofSeconds(30);

    /**
     * The scheduled backups.
     *
     * @param target null if there is no schedule
     * @param newest name of the cluster's newest backup in the target; null if there is none
     * @param failure why the last attempt failed; null if it did not
     * @param obstacle {@code foreign} or {@code missing} if no backups are made until an operator acts; else null
     * @param history the id of the cluster's history; null if it has none
     */
    public record Status(
            @Nullable String target,
            boolean noGap,
            @Nullable String newest,
            @Nullable String newestAt,
            @Nullable String failure,
            List<Slot> sources,
            @Nullable String obstacle,
            @Nullable String history) {

        /** JSON of the HTTP API, in one line. */
        public String toJson() {
            return Json.text(this);
        }
    }

    /**
     * The slot of a source that is being read.
     *
     * @param covered whether it still has every change that the newest backup lacks
     */
    public record Slot(
            String name,
            boolean covered,
            long heldWalBytes,
            @Nullable Long retainedWalBytes) {}

    /** A snapshot that the leader holds open. */
    public record Snapshot(String id, String clusterId, String masterKeyFingerprint, String secretFingerprint) {}

    record Resumed(boolean wasPaused) {}

    record StartedOver(boolean changed) {}

    private final Requests requests;

    Backups(Requests requests) {
        this.requests = requests;
    }

    /** Asks the leader. */
    public Status status() {
        return requests.get("/v1/backup", Status.class);
    }

    /**
     * Lets backups and new sources continue although the target has another history, or has lost backups.
     *
     * @return false if there was no such obstacle
     */
    public boolean startOver() {
        return requests.call("POST", "/v1/backup/start-over", null, Duration.ZERO, true, StartedOver.class)
                .changed();
    }

    /** Resumes a cluster that was restored from a backup. Returns false if it is not paused. */
    public boolean resumeCluster() {
        return requests.call("POST", "/v1/cluster/resume", Json.EMPTY_OBJECT, true, Resumed.class)
                .wasPaused();
    }

    /** Takes a snapshot of everything that is committed. The caller closes it. */
    public Snapshot openSnapshot() {
        return requests.call("POST", SNAPSHOTS, null, HOLD, true, Snapshot.class);
    }

    /**
     * Returns a page with the first rows of a range of keys, in the stored format.
     *
     * @param family {@code state} or {@code log}
     */
    public byte[] rows(Snapshot snapshot, String family, byte[] from, byte[] to) {
        String query = "?family=" + Requests.encoded(family) + "&from="
                + HexFormat.of().formatHex(from) + "&to=" + HexFormat.of().formatHex(to);
        return Requests.await(requests.send("GET", path(snapshot) + "/rows" + query, null, HOLD, true))
                .body();
    }

    /** It is no error if the snapshot is closed already. */
    public void closeSnapshot(Snapshot snapshot) {
        requests.delete(path(snapshot));
    }

    private static String path(Snapshot snapshot) {
        return SNAPSHOTS + "/" + Requests.encoded(snapshot.id());
    }
}
