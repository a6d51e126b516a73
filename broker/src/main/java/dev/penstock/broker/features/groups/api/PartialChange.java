package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.MergePatch;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.TransformJson;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.Optional;

/** Completes the filter and the transform of a PATCH with the parts that it does not name. Stateless. */
public final class PartialChange {

    public static final String OF_FILTER =
            "Changes the parts of the filter that it names. An empty part removes that part, and `{}` removes the whole filter.";

    private PartialChange() {}

    /** @param present empty if there is no such group */
    static ObjectNode completed(ObjectNode request, Optional<GroupState> present) {
        return completed(request, present.map(GroupState::config).orElseGet(GroupConfig::defaults));
    }

    public static ObjectNode completed(ObjectNode request, GroupConfig present) {
        ObjectNode whole = request.deepCopy();
        if (request.has("filter")) {
            whole.set("filter", MergePatch.applied(json(request, present.filter()), request.get("filter")));
        }
        String transform = GroupSettings.TRANSFORM.name();
        if (request.has(transform)) {
            JsonNode stored = TransformJson.write(GroupSettings.transformOf(present));
            whole.set(transform, TransformJson.changed(stored, request.get(transform)));
        }
        return whole;
    }

    /** The order of the tables and the actions stays, so that the parts which are kept are equal to the stored ones. */
    private static ObjectNode json(ObjectNode nodes, EventFilter filter) {
        ObjectNode json = nodes.objectNode().put("where", filter.where());
        filter.tables().forEach(json.putArray("tables")::add);
        filter.actions().forEach(json.putArray("actions")::add);
        return json;
    }
}
