package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.ports.DiskReport;
import dev.penstock.base.status.DiskSpeed;
import dev.penstock.base.status.SourceMeasures;
import dev.penstock.base.status.SourceProgress;
import dev.penstock.base.status.SourceReport;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.storage.model.Failure;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Makes the reports of the sources that this node reads as the leader. Thread-safe, never blocks. */
public final class SourceReports {

    /** Maximum for each source: enough to see the problem, and short enough for a response. */
    private static final int MOST_MISSING = 100;

    /** By source: since when this node has waited for Postgres' first report of the slot. */
    private final Map<String, Long> unseenSinceMillis = new HashMap<>();

    public synchronized Map<String, SourceReport> of(
            List<SourceStatus> sources, StateSurvey survey, DiskReport disk, DiskSpeed speed, long wallMillis) {
        unseenSinceMillis
                .keySet()
                .retainAll(sources.stream()
                        .filter(source -> source.seenMillis() == 0)
                        .map(SourceStatus::source)
                        .toList());

        Map<String, SourceReport> reports = new LinkedHashMap<>();
        for (SourceStatus source : sources) {
            reports.put(
                    source.source(),
                    new SourceReport(
                            progress(source, disk, speed),
                            measures(source, wallMillis),
                            missing(survey, source.source()),
                            source.unreadValues()));
        }
        return reports;
    }

    /** A source finds out only with its next change that the disk takes none, so the disk decides here. */
    private static SourceProgress progress(SourceStatus source, DiskReport disk, DiskSpeed speed) {
        String code = source.code();
        Failure detail = source.detail();
        if (code.equals(SourceProgress.OK) && speed.stalled()) {
            code = "disk_stalled";
            detail = Failure.of("the disk of the leader finishes no writes");
        } else if (code.equals(SourceProgress.OK) && disk.full()) {
            code = "disk_full";
            detail = Failure.of(disk.shortage());
        }
        return new SourceProgress(
                source.state().name().toLowerCase(Locale.ROOT),
                code,
                source.confirmed().toString(),
                source.durable().toString(),
                source.lagBytes(),
                source.coverage().tables().size(),
                source.coverage().uncovered(),
                detail.map(text -> text.replace('\n', ' ')));
    }

    private SourceMeasures measures(SourceStatus source, long wallMillis) {
        long seenMillis = source.seenMillis() == 0
                ? unseenSinceMillis.computeIfAbsent(source.source(), unused -> wallMillis)
                : source.seenMillis();
        return new SourceMeasures(
                source.retainedWalBytes(),
                source.safeWalBytes(),
                Math.max(0, wallMillis - seenMillis),
                source.largestEventBytes());
    }

    private static Map<String, List<String>> missing(StateSurvey survey, String source) {
        Map<String, List<String>> byGroup = new LinkedHashMap<>();
        int left = MOST_MISSING;
        for (StateSurvey.Group group : survey.groups()) {
            if (left > 0 && !group.missing().isEmpty() && group.stream().equals(source)) {
                List<String> names = group.missing().stream().limit(left).toList();
                byGroup.put(group.name(), names);
                left -= names.size();
            }
        }
        return byGroup;
    }
}
