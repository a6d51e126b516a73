package dev.penstock.broker.features.groups.api;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TaggedFields;
import java.util.Optional;

/** Turns the settings and the filter of a request into the change of a group. Stateless. */
public final class GroupMembers {

    public static final String OF_ORDERING =
            "`key` switches on the order of a group or a webhook, which keeps its messages. It cannot be switched off.";

    private GroupMembers() {}

    /** @param known the group as it is now, if it exists */
    public static GroupChange change(
            SettingValues values,
            Optional<EventFilter> filter,
            SettingCodec codec,
            String name,
            Optional<GroupState> known) {

        GroupChange.Builder change = GroupSettings.releasedChange(values);
        filter.ifPresent(change::filter);
        TaggedFields stored = known.map(group -> group.config().settings()).orElse(TaggedFields.NONE);
        return change.build().withSettings(codec.change(values, GroupSettings.owner(name), stored));
    }

    /** @param target empty = none */
    public static void checkDeadLetterGroup(GroupService groups, String name, String target) {
        if (!target.isEmpty() && !RedriveAllowPolicy.allowsGroup(groups.attributes(target), name)) {
            throw HttpFailure.invalid("expected another 'dead_letter_group': the RedriveAllowPolicy of '" + target
                    + "' does not allow '" + name + "'");
        }
    }
}
