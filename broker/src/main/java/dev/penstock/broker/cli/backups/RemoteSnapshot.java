package dev.penstock.broker.cli.backups;

import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.client.Backups;
import dev.penstock.client.PenstockException;
import dev.penstock.storage.backup.BackupSnapshot;
import dev.penstock.storage.backup.Origin;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.table.RowPage;
import java.util.Locale;

/** A snapshot of the leader, read over the HTTP API. */
record RemoteSnapshot(Backups api, Backups.Snapshot snapshot) implements BackupSnapshot {

    static RemoteSnapshot take(Backups api) {
        return new RemoteSnapshot(api, api.openSnapshot());
    }

    @Override
    public Origin origin() {
        return new Origin(snapshot.clusterId(), snapshot.masterKeyFingerprint(), snapshot.secretFingerprint());
    }

    @Override
    public RowPage rows(ColumnFamily family, KeyRange range) {
        try {
            return RowPage.decode(api.rows(snapshot, family.name().toLowerCase(Locale.ROOT), range.from(), range.to()));
        } catch (PenstockException e) {
            if (e.code().equals("NOT_FOUND")) {
                throw new CommandFailed(
                        ExitCode.UNAVAILABLE,
                        "the backup is not complete, because the leader has changed or has closed its snapshot",
                        "run the command again; earlier backups are whole");
            }
            throw e;
        }
    }

    @Override
    public void close() {
        try {
            api.closeSnapshot(snapshot);
        } catch (PenstockException ignored) {
            // The leader closes an unused snapshot by itself, and the backup is complete without that.
        }
    }
}
