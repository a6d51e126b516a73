package dev.penstock.storage.model;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a restored or new cluster has not taken over yet, because another cluster may still use it.
 *
 * @param paused true while the cluster connects to no source, webhook, sink or target of backups
 * @param slots by the name of the source, without {@link SlotClaim#NONE}
 */
public record Takeover(boolean paused, Map<String, SlotClaim> slots) {

    public static final Takeover COMPLETE = new Takeover(false, Map.of());

    public Takeover {
        slots = Collections.unmodifiableMap(new TreeMap<>(slots));
    }

    public SlotClaim claim(String source) {
        return slots.getOrDefault(source, SlotClaim.NONE);
    }

    public Takeover withClaim(String source, SlotClaim claim) {
        Map<String, SlotClaim> changed = new TreeMap<>(slots);
        changed.put(source, claim);
        changed.remove(source, SlotClaim.NONE);
        return new Takeover(paused, changed);
    }
}
