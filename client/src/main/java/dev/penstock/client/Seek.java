package dev.penstock.client;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Where a seek moves a group to, and what becomes of its end. Immutable. */
public final class Seek {

    private final Map<String, @Nullable Object> members;

    private Seek(Map<String, @Nullable Object> members) {
        this.members = members;
    }

    /** The group continues at this position, and keeps its end if it has one. */
    public static Seek to(StartAt position) {
        return new Seek(Map.of()).with("to", position.toJson());
    }

    /** The group gets only the events before this position, and no new changes afterwards. */
    public Seek until(StartAt position) {
        return with("until", position.toJson());
    }

    public Seek withoutEnd() {
        return with("until", null);
    }

    /** @param dryRun true to learn the result without moving the group */
    Sought run(Requests requests, String group, boolean dryRun) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        with("dry_run", dryRun).members.forEach(body::putPOJO);
        return requests.call("POST", Requests.groupPath(group, "/seek"), Json.write(body), dryRun, Sought.class);
    }

    private Seek with(String member, @Nullable Object value) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>(members);
        all.put(member, value);
        return new Seek(all);
    }
}
