package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The names to which groups answer over SQS. Each has the one that {@link GroupName} gives it. An ordered group of changes also has its plain
 * name, unless an unordered group has that. Thread-safe if its function is.
 *
 * @param groups finds a group by its name
 */
public record QueueNames(Function<String, Optional<GroupState>> groups) {

    public static QueueNames among(List<GroupState> all) {
        Map<String, GroupState> byName = all.stream().collect(Collectors.toMap(GroupState::name, group -> group));
        return new QueueNames(name -> Optional.ofNullable(byName.get(name)));
    }

    /** Returns the names of the groups that may answer to this name. At most one of them does. */
    public static List<String> candidates(String queue) {
        String plain = GroupName.withoutSuffix(queue);
        List<String> own = GroupName.ofQueue(queue);
        return GroupName.isFifo(queue) ? own : List.of(own.getFirst(), own.getLast(), GroupName.queueOf(plain, true));
    }

    /** Returns the names of the group, the plain one first. */
    public List<String> of(GroupState group) {
        String own = GroupName.queueOf(group.name(), isOrdered(group));
        String plain = GroupName.withoutSuffix(own);
        ConsumerKind kind = ConsumerKind.ofConfig(group.config());
        boolean hasBoth = isOrdered(group)
                && (kind == ConsumerKind.GROUP || kind == ConsumerKind.WEBHOOK)
                && GroupName.ofQueue(plain).stream()
                        .filter(name -> !name.equals(group.name()))
                        .flatMap(name -> groups.apply(name).stream())
                        .allMatch(QueueNames::isOrdered);
        return hasBoth ? List.of(plain, own) : List.of(own);
    }

    private static boolean isOrdered(GroupState group) {
        return group.config().ordering() == GroupConfig.Ordering.KEY;
    }
}
