package dev.penstock.storage.backup;

import dev.penstock.storage.table.StateCopy;
import java.io.IOException;

/** The rows of a cluster at one Raft index, which stay readable until this is closed. */
public interface BackupSnapshot extends StateCopy.Source, AutoCloseable {

    /** Takes a snapshot that has everything that the cluster had committed before the call. */
    @FunctionalInterface
    interface Taker {
        BackupSnapshot take() throws IOException;
    }

    Origin origin();

    @Override
    void close();
}
