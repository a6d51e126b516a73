package dev.penstock.broker.engine.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.expressions.transforms.TransformJson;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.FeatureSupport;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * What a consumer does not get unless it asks for it: the old values of rows that its condition did not select, and the context beside the
 * columns that it includes. Each default is written when the consumer first needs it, so one that has run without it goes on as before. Pure.
 */
public final class HidingDefaults {

    private static final String HIDE_UNMATCHED = GroupSettings.HIDE_UNMATCHED.name();
    private static final String TRANSFORM = GroupSettings.TRANSFORM.name();

    private HidingDefaults() {}

    /** Returns whether the consumer has a condition, and gets all old values without having asked for them. */
    public static boolean leavesOldValuesOpen(GroupConfig group) {
        return !group.filter().where().isEmpty() && !group.settings().has(GroupSettings.HIDE_UNMATCHED.tag());
    }

    /** Returns whether the consumer includes only some columns, and gets the context without having asked for it. */
    public static boolean leavesContextOpen(GroupConfig group) {
        return GroupSettings.transformOf(group).leavesContextOpen();
    }

    /**
     * Returns the change of the wanted fields that writes the defaults. A consumer that is created during an upgrade lacks the one for old
     * values, as those of the release before do, and an alert names it afterwards.
     *
     * @param before empty for a new consumer
     */
    public static TaggedFields of(Optional<GroupConfig> before, GroupConfig wanted, FeatureSupport cluster) {
        TaggedFields change = TaggedFields.NONE;
        if (cluster.supports(Feature.HIDDEN_OLD_VALUES)
                && leavesOldValuesOpen(wanted)
                && before.filter(HidingDefaults::leavesOldValuesOpen).isEmpty()) {
            change = change.with(GroupSettings.HIDE_UNMATCHED.tag(), bytes(BooleanNode.TRUE));
        }
        if (leavesContextOpen(wanted)
                && before.filter(HidingDefaults::leavesContextOpen).isEmpty()) {
            Transform hiding = GroupSettings.transformOf(wanted).withoutContext();
            change = change.with(GroupConfig.TRANSFORM_TAG, bytes(TransformJson.write(hiding)));
        }
        return change;
    }

    /** Returns a consumer's members without the written defaults that its file leaves out, so that these are no change. */
    public static ObjectNode asInFile(ObjectNode present, JsonNode wanted) {
        ObjectNode members = present.deepCopy();
        if (!wanted.has(HIDE_UNMATCHED) && members.path(HIDE_UNMATCHED).asBoolean()) {
            members.remove(HIDE_UNMATCHED);
        }
        if (members.get(TRANSFORM) instanceof ObjectNode transform
                && transform.path("context").equals(BooleanNode.FALSE)
                && wanted.path(TRANSFORM).isObject()
                && TransformJson.read(wanted.path(TRANSFORM), TRANSFORM).leavesContextOpen()) {
            transform.remove("context");
        }
        return members;
    }

    private static byte[] bytes(JsonNode value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }
}
