package dev.penstock.replicator.log;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.TableName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The limit of one event, and what a source does with a larger change. Thread-safe.
 *
 * @param setting whether to leave out the largest values, if an operator has decided that
 */
public record EventLimit(int maxBytes, Optional<Boolean> setting, SourceLog log) {

    /** The remedy for a source that does not leave values out. */
    public static final Failure REMEDY = Failure.of(
                    "set the source's large_values to omit, which leaves out the largest values")
            .coded(Failure.Code.VALUES_NOT_OMITTED);

    public static EventLimit of(SourceConfig config, SourceLog log) {
        return new EventLimit(
                config.limits().maxEventBytes(),
                config.options().get(CaptureSettings.LARGE_VALUES).map("omit"::equals),
                log);
    }

    /** Reads the log's state, so it is asked only when a change is too large. */
    public boolean omitsValues() {
        return setting.orElseGet(() -> log.largeValues().omitsByDefault());
    }

    /** Has the log note the values that an event lacks, for the alert. It is called before the event is proposed. */
    public void report(ChangeEvent event) {
        Omissions omitted = Omissions.of(event);
        if (omitted.isEmpty()) {
            return;
        }
        EventSubject subject = event.subject();
        String table =
                subject.kind() == EventSubject.Type.TABLE ? TableName.text(subject.schema(), subject.name()) : "";
        Map<String, Long> sizes = new LinkedHashMap<>(omitted.changes());
        sizes.putAll(omitted.record());
        log.recordOmissions(table, sizes);
    }
}
