package dev.penstock.broker.cli.dev;

import dev.penstock.client.Alert;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Puts the alerts that begin and end into words. Confined to one thread. */
public final class AlertLines {
    /** Each reset of the database raises these for as long as the tables are missing. */
    private static final Set<String> UNTIL_MIGRATED = Set.of("timer_broken", "documents_broken");

    private Set<String> open = Set.of();

    /** Returns what has changed since the last call. An alert stays the same while the figures in its summary change. */
    public List<String> next(List<Alert> alerts) {
        List<String> lines = new ArrayList<>();
        Set<String> now = new TreeSet<>();
        for (Alert alert : alerts) {
            String name = alert.code() + " (" + alert.subjectKind() + " " + alert.subject() + ")";
            if (alert.needsAction() && now.add(name) && !open.contains(name)) {
                lines.add(
                        UNTIL_MIGRATED.contains(alert.code())
                                ? "waiting for a migration: " + name + ": " + alert.summary()
                                : alert.severity() + ": " + name + ": " + alert.summary() + "\n  fix: " + alert.fix());
            }
        }
        open.stream().filter(name -> !now.contains(name)).forEach(name -> lines.add("resolved: " + name));
        open = now;
        return lines;
    }
}
