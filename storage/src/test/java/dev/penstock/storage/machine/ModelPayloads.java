package dev.penstock.storage.machine;

import java.util.Map;
import java.util.TreeMap;

/** Internal stream with the payloads of dead letters: the size of each. */
final class ModelPayloads {

    final int streamId;
    final TreeMap<Long, Integer> sizes = new TreeMap<>();
    final Map<Long, String> errors = new TreeMap<>();
    long end;

    ModelPayloads(int streamId) {
        this.streamId = streamId;
    }

    long add(int bytes) {
        sizes.put(end, bytes);
        return end++;
    }

    long bytes() {
        return sizes.values().stream().mapToLong(Integer::longValue).sum();
    }
}
