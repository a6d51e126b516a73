package dev.penstock.replicator.log;

import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;

/** Versions of tables that are not proposed yet, in their order. One thread. */
final class PendingVersions {

    /** Columns and labels take less than 400 bytes each, and mostly 40. Two full lists fit into one command. */
    private static final int MAX_PARTS = 4_000;

    private static final int PARTS_PER_VERSION = 10;

    private final List<TableVersion> versions = new ArrayList<>();
    private int parts;

    void add(TableVersion version) {
        versions.add(version);
        parts += PARTS_PER_VERSION
                + version.columns().stream()
                        .mapToInt(column -> 1 + column.type().labels().size())
                        .sum();
    }

    void moveTo(PendingVersions other) {
        if (!isEmpty()) {
            take().forEach(other::add);
        }
    }

    boolean isEmpty() {
        return versions.isEmpty();
    }

    boolean isFull() {
        return parts >= MAX_PARTS;
    }

    List<TableVersion> take() {
        List<TableVersion> all = List.copyOf(versions);
        versions.clear();
        parts = 0;
        return all;
    }
}
