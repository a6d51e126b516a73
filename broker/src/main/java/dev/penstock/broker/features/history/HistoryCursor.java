package dev.penstock.broker.features.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Where the search for a row continues, on any node. Clients get it as opaque text. Immutable.
 *
 * @param before only lower offsets are left to search
 * @param followed other keys that the row had
 * @param uncompared offsets of updates on earlier pages whose previous version has not been found
 * @param fresh true while no page had a version, so that the search can begin again without repeating one
 * @param comparesAll true if the hashes have proved unreliable, so that the key of every event of the table is compared
 */
record HistoryCursor(long before, List<Followed> followed, List<Long> uncompared, boolean fresh, boolean comparesAll) {

    /** Limits both lists, because the cursor has to fit into a URL. */
    static final int MAX_ITEMS = 16;

    static final HistoryCursor START = new HistoryCursor(Long.MAX_VALUE, List.of(), List.of(), true, false);

    /**
     * A key that the row had from one offset to another.
     *
     * @param from 0 for a key that the row had before the one that is searched for
     * @param to exclusive
     */
    record Followed(Map<String, String> key, long from, long to) {

        boolean isLater() {
            return from > 0;
        }

        boolean covers(long offset) {
            return from <= offset && offset < to;
        }
    }

    String text() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(out -> {
            out.writeStartObject();
            out.writeNumberField("before", before);
            out.writeBooleanField("fresh", fresh);
            out.writeBooleanField("all", comparesAll);
            out.writeObjectField("uncompared", uncompared);
            out.writeObjectField(
                    "keys",
                    followed.stream()
                            .map(one -> List.of(one.key(), one.from(), one.to()))
                            .toList());
            out.writeEndObject();
        }));
    }

    /** Throws {@link HttpFailure} if the text is not a cursor. */
    static HistoryCursor parse(String text) {
        JsonNode json;
        try {
            json = Json.object(Base64.getUrlDecoder().decode(text));
        } catch (IllegalArgumentException | HttpFailure notOne) {
            throw invalid();
        }
        List<Followed> followed = new ArrayList<>();
        for (JsonNode one : json.path("keys")) {
            Map<String, String> key = new LinkedHashMap<>();
            one.path(0)
                    .properties()
                    .forEach(
                            column -> key.put(column.getKey(), column.getValue().asText()));
            followed.add(new Followed(key, one.path(1).asLong(), one.path(2).asLong()));
        }
        List<Long> uncompared = new ArrayList<>();
        json.path("uncompared").forEach(offset -> uncompared.add(offset.asLong()));
        long before = json.path("before").asLong(-1);
        if (before < 0 || followed.size() > MAX_ITEMS || uncompared.size() > MAX_ITEMS) {
            throw invalid();
        }
        return new HistoryCursor(
                before,
                followed,
                uncompared,
                json.path("fresh").asBoolean(),
                json.path("all").asBoolean());
    }

    private static HttpFailure invalid() {
        return HttpFailure.invalid("expected the member 'next' of an earlier response for 'cursor'");
    }
}
