package dev.penstock.broker.features.groups.api;

import dev.penstock.base.net.Ignored;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.QueueNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.QueueConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Caches for a moment what requests need to know of a group, so that not every receive reads the store. Within that
 * moment it may be outdated. Thread-safe.
 */
public final class GroupCache {

    private static final long REMEMBERED_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_REMEMBERED = 10_000;

    /**
     * @param queueNames see {@link QueueNames}
     * @param receiveWaitMillis default wait of an SQS receive
     * @param queue settings of a queue that is sent to
     * @param keyColumns as in the group's configuration
     */
    public record CachedGroup(
            String name,
            List<String> queueNames,
            long visibilityMillis,
            long receiveWaitMillis,
            Optional<QueueConfig> queue,
            Map<String, List<String>> keyColumns) {}

    private record Remembered(CachedGroup group, long untilNanos) {}

    private final GroupService groups;
    private final ReaderPool readers;
    private final Map<String, Remembered> remembered = new ConcurrentHashMap<>();

    public GroupCache(GroupService groups, ReaderPool readers) {
        this.groups = groups;
        this.readers = readers;
    }

    /** Empty if there is no such group; that is not remembered. */
    public CompletableFuture<Optional<CachedGroup>> find(String name) {
        Remembered known = remembered.get(name);
        if (known != null && System.nanoTime() - known.untilNanos < 0) {
            return CompletableFuture.completedFuture(Optional.of(known.group));
        }
        return readers.read(() -> groups.state(name).map(this::cached)).thenApply(group -> {
            if (group.isPresent()) {
                remember(group.get());
            } else {
                remembered.remove(name);
            }
            return group;
        });
    }

    /** The group as last known, however old. Reads an old one again in the background. Never blocks. */
    public Optional<CachedGroup> lastKnown(String name) {
        Remembered known = remembered.get(name);
        if (known == null || System.nanoTime() - known.untilNanos >= 0) {
            Ignored.outcome(find(name));
        }
        return Optional.ofNullable(known).map(one -> one.group);
    }

    /** The group was changed by this node. */
    public void changed(GroupState group) {
        remember(cached(group));
    }

    /** The group was deleted by this node. */
    public void forget(String name) {
        remembered.remove(name);
    }

    private CachedGroup cached(GroupState group) {
        GroupConfig config = group.config();
        return new CachedGroup(
                group.name(),
                new QueueNames(groups::state).of(group),
                config.visibilityMillis(),
                config.receiveWaitMillis(),
                config.queue(),
                config.keyColumns());
    }

    private void remember(CachedGroup group) {
        if (remembered.size() >= MAX_REMEMBERED) {
            remembered.clear();
        }
        remembered.put(group.name(), new Remembered(group, System.nanoTime() + REMEMBERED_NANOS));
    }
}
