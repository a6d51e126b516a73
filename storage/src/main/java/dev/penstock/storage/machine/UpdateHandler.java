package dev.penstock.storage.machine;

import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.SqsAttributes;
import dev.penstock.storage.table.AttributeTable;
import dev.penstock.storage.table.SettingsTable;
import dev.penstock.storage.table.TagTable;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Changes a group's configuration. A change of filter, mode, further settings or pause changes the plan version, so
 * that earlier plans are refused; it applies from the read position on, and evaluated offsets stay evaluated. Touches
 * five rows.
 */
final class UpdateHandler {

    /** Limits of SQS. */
    static final int MAX_TAG_KEY_CHARACTERS = 128;

    static final int MAX_TAG_VALUE_CHARACTERS = 256;

    private final MachineState state;

    UpdateHandler(MachineState state) {
        this.state = state;
    }

    Reply update(ApplyContext entry, GroupCommand.UpdateGroup c) {
        return update(entry, c, new TreeMap<>());
    }

    /** @param newAttributes new values by name; an empty value removes the attribute */
    Reply update(ApplyContext entry, GroupCommand.UpdateGroup c, SortedMap<String, String> newAttributes) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (group.generation != c.generation()) {
            return Refusal.staleGeneration(group, c.generation());
        }
        GroupChange change = c.change();
        GroupConfig config = change.applyTo(group.config);
        boolean paused = change.paused().orElse(group.paused);
        boolean replans = paused != group.paused || !samePlans(config, group.config);
        // A plan version is a Raft index: two in one entry would be equal, and plans of the first valid for both.
        if (group.planVersion != c.planVersion() || (replans && group.planVersion == entry.index)) {
            return new Rejected(
                    Rejection.STALE_PLAN,
                    "expected plan version " + group.planVersion + " of group " + group.id + ", but got "
                            + c.planVersion());
        }
        SortedMap<String, String> tags = change.applyTo(group.tags);
        SortedMap<String, String> attributes = SqsAttributes.changed(group.attributes, newAttributes);
        String fault = GroupHandler.faultOf(config, state.counters().featureLevel());
        if (config.queue().isPresent() != group.config.queue().isPresent()) {
            fault = "expected a queue that is sent to: a group over changes cannot become one";
        }
        if (fault == null) {
            fault = faultOf(tags);
        }
        if (fault == null) {
            fault = faultOfAttributes(attributes);
        }
        if (fault != null) {
            return Refusal.malformed(fault);
        }
        // A shorter delay may make messages available.
        boolean wakes = replans || config.delayMillis() != group.config.delayMillis();
        boolean changes = replans
                || !config.equals(group.config)
                || !tags.equals(group.tags)
                || !attributes.equals(group.attributes);
        if (replans) {
            new GroupPasts(state).replans(entry, group, !selectsAlike(config, group.config));
        }
        if (changes) {
            TagTable.change(entry.tx, group.id, group.tags, tags);
            group.tags = tags;
            AttributeTable.change(entry.tx, group.id, group.attributes, attributes);
            group.attributes = attributes;
            SettingsTable.change(entry.tx, SettingsTable.ofGroup(group.id), group.config.settings(), config.settings());
            group.config = config;
            group.paused = paused;
            group.changedWallMillis = entry.wallMillis;
            group.touch();
        }
        if (replans) {
            group.planVersion = entry.index;
        }
        if (wakes) {
            entry.freedGroups.add(group.id);
        }
        return new Reply.Done();
    }

    /** The machine does not know what a further setting means, so each of them may change what is delivered. */
    private static boolean samePlans(GroupConfig a, GroupConfig b) {
        return selectsAlike(a, b) && a.settings().equals(b.settings());
    }

    private static boolean selectsAlike(GroupConfig a, GroupConfig b) {
        return a.mode() == b.mode() && a.filter().equals(b.filter());
    }

    static @Nullable String faultOf(SortedMap<String, String> tags) {
        return faultOf("tags", tags, GroupChange.MAX_TAGS, MAX_TAG_KEY_CHARACTERS, MAX_TAG_VALUE_CHARACTERS);
    }

    static @Nullable String faultOfAttributes(SortedMap<String, String> attributes) {
        return faultOf(
                "attributes",
                attributes,
                SqsAttributes.MAX_ATTRIBUTES,
                SqsAttributes.MAX_NAME_CHARACTERS,
                SqsAttributes.MAX_VALUE_CHARACTERS);
    }

    private static @Nullable String faultOf(
            String what, SortedMap<String, String> texts, int max, int maxKey, int maxValue) {
        if (texts.size() > max) {
            return "expected at most " + max + " " + what + ", but got " + texts.size();
        }
        for (Map.Entry<String, String> text : texts.entrySet()) {
            int key = text.getKey().length();
            if (key == 0 || key > maxKey || text.getValue().length() > maxValue) {
                return "expected " + what + " of 1 to " + maxKey + " characters with values of at most " + maxValue;
            }
        }
        return null;
    }
}
