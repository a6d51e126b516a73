package dev.penstock.broker.features.archives;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.destinations.SinkDestinations;
import dev.penstock.sinks.types.archive.ArchiveAccess;
import dev.penstock.storage.archive.Scratch;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.TaggedFields;

/** What fills need of a node. Thread-safe. */
public record FillPorts(
        CommandSubmitter submitter,
        LeaderView leader,
        SinkDestinations destinations,
        LargeEventTurn turn,
        Scratch scratch) {

    private static final long REQUEST_MILLIS = 30_000;

    AppliedState state() {
        return destinations.ports().state();
    }

    /** @param access the values of {@link ArchiveAccess#SETTINGS} */
    BackupTarget open(SettingValues access) {
        return ArchiveAccess.opener(access, destinations.ports(), REQUEST_MILLIS)
                .get();
    }

    TaggedFields sealed(SettingValues access, String stream) {
        return TaggedFields.NONE.changedBy(destinations.codec().change(access, owner(stream), TaggedFields.NONE));
    }

    SettingValues unsealed(Fill fill, String stream) {
        return destinations.codec().open(ArchiveAccess.SETTINGS, owner(stream), fill.access(), SettingValues.NONE);
    }

    private static String owner(String stream) {
        return "the fill of " + stream;
    }
}
