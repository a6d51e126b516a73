package dev.penstock.broker.features.sources.judge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.features.sources.judge.Wish.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Replays what a reader has got, and compares that with queries. It is used once, when the application has stopped. */
final class Verdict {
    private final Story story;
    private final Shop shop;
    private final Reader reader;
    private final Wish wish;
    private final Map<Integer, ObjectNode> byNumber = new HashMap<>();
    private final Map<Integer, JsonNode> byKey = new HashMap<>();
    private final List<String> faults = new ArrayList<>();

    Verdict(Story story, Shop shop, Reader reader) {
        this.story = story;
        this.shop = shop;
        this.reader = reader;
        this.wish = reader.wish;
    }

    void require() throws Exception {
        if (wish.kind() == Kind.MIRROR) {
            compareAll(shop.ordersIn("copy", "true"));
        } else {
            replay();
            shop.orders(wish.condition().sql).forEach(this::compare);
            if (wish.actions().equals(Wish.ALL) && wish.condition() == Wish.Condition.NONE) {
                compareAll(byKey.values());
            }
            if (byKey.containsKey(50) && beginsAfterEarlierWrites()) {
                faults.add("keeps an order that was deleted before its publication");
            }
        }
        assertThat(faults.stream().limit(8))
                .as("%d faults of %s", faults.size(), wish)
                .isEmpty();
    }

    /** A timer that is older than the gap can have fired its rows before the writes in the gap, and fires each only once. */
    private boolean beginsAfterEarlierWrites() {
        return !story.way().streamsEarlierWrites() && !(story.way() == Story.Way.RESYNC && wish.kind() == Kind.TIMER);
    }

    /** As the manual says, a reader skips ids that it knows, and goes by offsets unless it has asked for an order. */
    private void replay() throws Exception {
        Set<JsonNode> ids = new HashSet<>();
        List<JsonNode> events = reader.events();
        events.removeIf(event -> !ids.add(event.get("id")));
        if (!wish.isOrdered()) {
            events.sort(Comparator.comparing(event -> event.get("offset").asText()));
        }
        Map<Integer, Integer> versions = new HashMap<>();
        for (JsonNode event : events) {
            if (event.get("action").asText().equals("gap")) {
                // A resync sends all rows of a table and no deletes, whereas documents get their deletes.
                byKey.keySet().removeIf(any -> wish.kind() != Kind.DOCUMENTS);
                continue;
            }
            ObjectNode row = (ObjectNode) event.get("record");
            int key = row.get("id").asInt();
            byKey.remove(event.path("changes").path("id").asInt(key));
            if (event.get("action").asText().equals("delete")) {
                continue;
            }
            int version = row.get("v").asInt();
            if (versions.merge(key, version, Math::max) > version) {
                faults.add("has got " + Shop.text(row) + " after a newer state");
            }
            byKey.put(key, byNumber.merge(row.get("n").asInt(), row, Verdict::merged));
        }
    }

    /** An update lacks large values, and order holds only within a key. */
    private static ObjectNode merged(ObjectNode known, ObjectNode next) {
        return known.get("v").asInt() <= next.get("v").asInt() ? known.setAll(next) : next.setAll(known);
    }

    private void compare(JsonNode order) {
        int number = order.get("n").asInt();
        // A document with another key is another document.
        boolean mayBeNew = number > Shop.ROWS
                || (number == 1 && story.way().streamsEarlierWrites())
                || (wish.kind() == Kind.DOCUMENTS && story.has(Story.Twist.KEYS_CHANGE) && number >= 400);
        if (mayBeNew && !wish.takes("insert")) {
            return;
        }
        JsonNode got = byNumber.get(number);
        boolean isNewest = wish.getsEachUpdate() || (number <= 3 && beginsAfterEarlierWrites());
        if (got == null) {
            faults.add("lacks " + Shop.text(order));
        } else if (isNewest
                ? !Shop.text(got).equals(Shop.text(order))
                : !order.get("big").equals(got.get("big"))) {
            faults.add("has " + Shop.text(got) + " for " + Shop.text(order));
        }
    }

    private void compareAll(Collection<JsonNode> held) throws Exception {
        Set<String> surplus = new HashSet<>(held.stream().map(Shop::text).toList());
        for (JsonNode order : shop.orders("true")) {
            if (!surplus.remove(Shop.text(order))) {
                faults.add("does not hold " + Shop.text(order));
            }
        }
        surplus.forEach(row -> faults.add("keeps " + row));
    }
}
