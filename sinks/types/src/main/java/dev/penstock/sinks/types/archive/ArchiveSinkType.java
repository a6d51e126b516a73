package dev.penstock.sinks.types.archive;

import dev.penstock.base.config.Sizes;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.KindSettings;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.spi.ArchiveFiles;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The sink that writes a whole stream to files in a bucket or a directory. */
public final class ArchiveSinkType implements SinkType {

    private static final long MIN_FILE_BYTES = 16 << 10;

    /** BigQuery loads compressed files of up to 4 GB. */
    private static final long MAX_FILE_BYTES = 1 << 30;

    private static final Setting<String> FILE_SIZE = Setting.tagged(
                    7,
                    Feature.ARCHIVES,
                    "file_size",
                    ValueType.text("SIZE", ArchiveSinkType::checkSize),
                    "Compressed size at which a file is closed, from 16KiB to 1GiB.")
            .byDefault("64MiB")
            .safe()
            .as(Setting.Role.HARMLESS);

    private static final Setting<Long> FILE_AGE = Setting.tagged(
                    8,
                    Feature.ARCHIVES,
                    "file_age",
                    ValueType.duration(1_000, TimeUnit.DAYS.toMillis(1)),
                    "Age of its first event at which a file is closed, from 1s to 24h.")
            .byDefault(TimeUnit.MINUTES.toMillis(5))
            .safe()
            .as(Setting.Role.HARMLESS);

    private static final Setting<String> RETENTION = Setting.released(
                    "retention", ValueType.words("hold"), "Retention keeps the events that are not archived yet.")
            .byDefault("hold")
            .safe();

    /** Returns how long an event may wait for its file. That is 0 for a group that is no archive. */
    public static long fileAgeMillis(GroupConfig group) {
        return ConsumerKind.ofConfig(group) == ConsumerKind.ARCHIVE
                ? FILE_AGE.in(SinkFields.of(group).settings()).orElseThrow()
                : 0;
    }

    @Override
    public String name() {
        return ConsumerKind.ARCHIVE.word();
    }

    @Override
    public String description() {
        return "Writes the whole stream to a bucket or a directory, as compressed JSON lines.";
    }

    @Override
    public List<Setting<?>> settings() {
        return Setting.joined(ArchiveAccess.SETTINGS, List.of(FILE_SIZE, FILE_AGE, ArchiveBackfills.EVERY));
    }

    @Override
    public List<Setting<?>> allSettings() {
        return Setting.joined(settings(), List.of(SinkSettings.TIMEOUT));
    }

    @Override
    public List<Setting<?>> groupSettings() {
        return Setting.joined(List.of(RETENTION), SinkType.super.groupSettings(), List.of(AcceptedRisks.SETTING));
    }

    @Override
    public boolean isOrderedByDefault() {
        return false;
    }

    @Override
    public String defaultStart() {
        return "earliest";
    }

    @Override
    public boolean keepsEveryEvent(TaggedFields settings) {
        return true;
    }

    @Override
    public Destination destination(SinkConfig config, SinkPorts ports) {
        // Version 0.7.0 has stored such settings through the routes of groups, and they would change the files for
        // good.
        KindSettings.check(kind(), config.name(), config.group());
        Supplier<BackupTarget> target = ArchiveAccess.opener(config.values(), ports, config.timeoutMillis());
        return new Destination(
                        config.get(ArchiveAccess.TARGET),
                        config.limits(0, 1, true),
                        () -> new TargetCheck(target, ports, config))
                .borrowing(() -> ArchiveAccess.requireKeys(config.values(), ports))
                .with(new ArchiveFiles(target, Sizes.parseBytes(config.get(FILE_SIZE)), config.get(FILE_AGE)));
    }

    private static void checkSize(String text, String name) {
        long bytes;
        try {
            bytes = Sizes.parseBytes(text);
        } catch (IllegalArgumentException noSize) {
            bytes = 0;
        }
        ValueType.require(bytes >= MIN_FILE_BYTES && bytes <= MAX_FILE_BYTES, "a size from 16KiB to 1GiB", name);
    }
}
