package dev.penstock.base.kinds;

import static dev.penstock.base.kinds.Ability.BACKFILL;
import static dev.penstock.base.kinds.Ability.DEAD_LETTERS;
import static dev.penstock.base.kinds.Ability.DELAY;
import static dev.penstock.base.kinds.Ability.END;
import static dev.penstock.base.kinds.Ability.FILTER;
import static dev.penstock.base.kinds.Ability.HIDE_COLUMNS;
import static dev.penstock.base.kinds.Ability.LEASE;
import static dev.penstock.base.kinds.Ability.RECEIVE;
import static dev.penstock.base.kinds.Ability.REPLAY;
import static dev.penstock.base.kinds.Ability.RESHAPE;
import static dev.penstock.base.kinds.Ability.ROWS;
import static dev.penstock.base.kinds.Ability.SEEK;
import static dev.penstock.base.kinds.Ability.SEND;
import static dev.penstock.base.kinds.Ability.TRIM;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a consumer is, and what it can do. Every consumer is stored as a group, and only this class reads the marks that tell the kinds
 * apart. A group keeps its kind from its creation to its deletion.
 */
@SuppressWarnings("ImmutableEnumChecker") // The set of abilities is private, and nothing changes it.
public enum ConsumerKind {
    GROUP(
            "a group of changes",
            GroupDelivery.PULL,
            RECEIVE,
            LEASE,
            SEEK,
            REPLAY,
            END,
            FILTER,
            ROWS,
            DELAY,
            DEAD_LETTERS,
            TRIM,
            HIDE_COLUMNS,
            RESHAPE,
            BACKFILL),
    QUEUE("a queue", GroupDelivery.PULL, RECEIVE, SEND, LEASE, SEEK, DELAY, DEAD_LETTERS, TRIM, HIDE_COLUMNS, RESHAPE),
    PULSE("a stream of Prisma Pulse", GroupDelivery.PULSE, RECEIVE, LEASE, SEEK, FILTER, TRIM),
    WEBHOOK(
            "a webhook",
            GroupDelivery.WEBHOOK,
            LEASE,
            SEEK,
            REPLAY,
            END,
            FILTER,
            ROWS,
            DELAY,
            DEAD_LETTERS,
            TRIM,
            HIDE_COLUMNS,
            RESHAPE,
            BACKFILL),
    SINK("a sink", GroupDelivery.SINK, SEEK, FILTER, ROWS, DELAY, DEAD_LETTERS, TRIM, HIDE_COLUMNS, RESHAPE, BACKFILL),
    /** It has each event of its stream once, and in a form from which a stream can be filled. */
    ARCHIVE("an archive", GroupDelivery.SINK, HIDE_COLUMNS, BACKFILL);

    private final String phrase;
    private final GroupDelivery delivery;
    private final Set<Ability> abilities = EnumSet.noneOf(Ability.class);

    ConsumerKind(String phrase, GroupDelivery delivery, Ability... abilities) {
        this.phrase = phrase;
        this.delivery = delivery;
        this.abilities.addAll(List.of(abilities));
    }

    public static ConsumerKind of(MachineView view, GroupState group) {
        ConsumerKind kind = ofConfig(group.config());
        if (kind != GROUP) {
            return kind;
        }
        // A webhook is never a stream of Pulse, even if a node of feature level 4 has given it the tag.
        if (view.webhook(group).isPresent()) {
            return WEBHOOK;
        }
        return PulseMark.isOn(view, group) ? PULSE : GROUP;
    }

    /**
     * Returns the kind as far as a configuration shows it. A webhook and a stream of Pulse have that of a {@link #GROUP}, because their marks
     * are in other rows. So use this only for a question to which these three have the same answer.
     */
    public static ConsumerKind ofConfig(GroupConfig config) {
        if (config.settings().has(GroupConfig.SINK_TAG)) {
            return ofSinkType(new String(config.settings().get(GroupConfig.SINK_TAG), UTF_8));
        }
        return config.queue().isPresent() ? QUEUE : GROUP;
    }

    /** A type of sink that is a kind of its own has the name of that kind. */
    public static ConsumerKind ofSinkType(String type) {
        return switch (type) {
            case "webhook" -> WEBHOOK;
            case "archive" -> ARCHIVE;
            default -> SINK;
        };
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public GroupDelivery delivery() {
        return delivery;
    }

    public List<Ability> abilities() {
        return List.copyOf(abilities);
    }

    public boolean can(Ability ability) {
        return abilities.contains(ability);
    }

    /** Throws {@link Refused} unless the consumer with this name, which is of this kind, has the ability. */
    public void require(Ability ability, String name) {
        if (!can(ability)) {
            throw new Refused(ErrorCode.INVALID_REQUEST, refusal(ability, name));
        }
    }

    /** Returns the words in which every protocol refuses an ability that this kind lacks. */
    public String refusal(Ability ability, String name) {
        List<String> able = Stream.of(values())
                .filter(kind -> kind.can(ability))
                .map(kind -> kind.phrase)
                .toList();
        int last = able.size() - 1;
        String others = last == 0 ? able.get(0) : String.join(", ", able.subList(0, last)) + " or " + able.get(last);
        return "'" + name + "' is " + phrase + ", which cannot " + ability.action + "; " + ability.remedy + ", or use "
                + others;
    }
}
