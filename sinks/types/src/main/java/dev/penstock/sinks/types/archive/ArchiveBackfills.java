package dev.penstock.sinks.types.archive;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import java.util.concurrent.TimeUnit;

/** The setting by which an archive takes backfills by itself. Stateless. */
public final class ArchiveBackfills {

    /** Each backfill adds a copy of its table to the archive, and a query reads the changes of up to one period. */
    private static final long DEFAULT_MILLIS = TimeUnit.DAYS.toMillis(30);

    static final Setting<Long> EVERY = Setting.tagged(
                    20,
                    Feature.ARCHIVE_ANSWERS,
                    "backfill_every",
                    ValueType.duration(TimeUnit.DAYS.toMillis(365)),
                    "Time after which the archive backfills a table again, at most 365d. With 0 it takes no backfill by itself."
                            + " Without this, it is 30d, or 0 if the archive was created before the upgrade to 0.8.0.")
            .safe()
            .as(Setting.Role.HARMLESS);

    private ArchiveBackfills() {}

    /** Returns 0 unless the group is an archive that takes backfills. */
    public static long everyMillis(GroupConfig group) {
        if (ConsumerKind.ofConfig(group) != ConsumerKind.ARCHIVE) {
            return 0;
        }
        // An upgrade must not begin to read tables, so the default follows from the mark that only new sinks have.
        return EVERY.in(SinkFields.of(group).settings()).orElse(SinkFields.isStrict(group) ? DEFAULT_MILLIS : 0);
    }
}
