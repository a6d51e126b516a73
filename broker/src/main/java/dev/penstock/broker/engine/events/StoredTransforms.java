package dev.penstock.broker.engine.events;

import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.expressions.transforms.Transform;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Parses the stored transforms of groups, each text once, because every receive needs one. Thread-safe. */
public final class StoredTransforms {

    /** Above it all are parsed again, without those that no group has any more. */
    private static final int MAX_TRANSFORMS = 2_000;

    private final Map<String, Transform> byText = new ConcurrentHashMap<>();

    public Transform of(GroupState group) {
        return of(group.config().settings().get(GroupConfig.TRANSFORM_TAG));
    }

    Transform of(byte[] stored) {
        if (stored.length == 0) {
            return Transform.NONE;
        }
        if (byText.size() >= MAX_TRANSFORMS) {
            byText.clear();
        }
        return byText.computeIfAbsent(new String(stored, StandardCharsets.UTF_8), GroupSettings::transformOf);
    }
}
