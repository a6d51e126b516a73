package dev.penstock.broker.features.defaults;

import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.broker.engine.planning.OrderSwitch;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.settings.HidingDefaults;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.broker.features.defaults.FormerDefault.Advice;
import dev.penstock.broker.features.defaults.LeftoverSearch.StoredConsumer;
import dev.penstock.broker.features.defaults.LeftoverSearch.StoredSource;
import dev.penstock.broker.features.destinations.SentTables;
import dev.penstock.broker.features.documents.TimerSettings;
import dev.penstock.broker.features.groups.Choice;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one list of the defaults that earlier releases had, and that give wrong results. An upgrade changes no resource, and must not make a
 * file differ from what it has created. So each resource keeps such a default, and is reported until its user ends it or chooses it. Pure.
 */
public final class FormerDefaults {

    /** A longer list of tables would bury the alert. */
    private static final int MOST_TABLES = 50;

    private static final Set<Kind> READERS = Set.of(Kind.GROUP, Kind.WEBHOOK, Kind.SINK);
    private static final Set<String> ADDING_ACTIONS = Set.of("insert", "read", "message", "schema");

    static final List<FormerDefault<StoredConsumer>> OF_CONSUMERS = List.of(
            new FormerDefault<>(
                            Set.of(Kind.GROUP, Kind.WEBHOOK),
                            Choice.ORDERING.member(),
                            "delivers in any order, so an older change of a row can overwrite a newer one",
                            FormerDefaults::order)
                    .withValue(TextNode.valueOf("none")),
            new FormerDefault<>(
                            READERS,
                            AcceptedRisks.SETTING.name(),
                            "sends a delete in the same form as a new row",
                            FormerDefaults::hiddenActions)
                    .decidedBy(wanted -> wanted.members().path("filter").has("actions")
                            || wanted.texts(AcceptedRisks.SETTING.name()).contains(Risk.HIDDEN_ACTION.word())),
            new FormerDefault<>(
                            Set.of(Kind.WEBHOOK, Kind.SINK),
                            "filter",
                            "names no tables, so it also sends each table that the source gains",
                            FormerDefaults::tables)
                    .decidedBy(wanted -> wanted.members().path("filter").has("tables")),
            new FormerDefault<StoredConsumer>(
                            Set.of(Kind.QUEUE),
                            Choice.MESSAGE_RETENTION.member(),
                            "deletes a message that nobody has received after four days",
                            one -> one.update("--message-retention 0", "--message-retention 4d")
                                    .when(one.isOpen(Choice.MESSAGE_RETENTION)))
                    .withValue(TextNode.valueOf("345600s")),
            new FormerDefault<StoredConsumer>(
                            Set.of(Kind.SINK),
                            Choice.MAX_DELIVERIES.member(),
                            "goes on without an event that its destination has refused ten times",
                            one -> one.update("--max-deliveries 0", "--max-deliveries 10")
                                    .when(one.isOpen(Choice.MAX_DELIVERIES)))
                    .withValue(IntNode.valueOf(SinkSettings.RELEASED_MAX_DELIVERIES)),
            new FormerDefault<>(
                    Set.of(Kind.SINK),
                    GroupSettings.REMOVE_UNMATCHED.name(),
                    "keeps the rows that leave its filter",
                    one -> one.update("--remove-unmatched true", "--remove-unmatched false")
                            .when(keepsUnmatchedRows(one))),
            new FormerDefault<>(
                    READERS,
                    GroupSettings.HIDE_UNMATCHED.name(),
                    "gets the old values of rows that its filter did not select",
                    one -> one.update("--hide-unmatched true", "--hide-unmatched false")
                            .when(showsUnmatchedRows(one))),
            new FormerDefault<StoredConsumer>(
                            READERS,
                            GroupSettings.TRANSFORM.name(),
                            "gets the context of transactions beside the columns that it includes",
                            one -> one.update("--show-context false", "--show-context true")
                                    .when(HidingDefaults.leavesContextOpen(one.config())))
                    .decidedBy(wanted -> wanted.members()
                            .path(GroupSettings.TRANSFORM.name())
                            .has("context")));

    static final List<FormerDefault<StoredSource>> OF_SOURCES = List.of(
            new FormerDefault<>(
                    Set.of(Kind.SOURCE),
                    CaptureSettings.WHOLE_ROWS.name(),
                    "leaves unchanged large values out of updates",
                    one -> one.unlessNamed(CaptureSettings.WHOLE_ROWS, "true", "false")),
            new FormerDefault<>(
                    Set.of(Kind.SOURCE),
                    CaptureSettings.BIGINT.name(),
                    "writes a bigint beyond 2^53 as a number, which JavaScript rounds",
                    one -> one.unlessNamed(CaptureSettings.BIGINT, "safe", "number")));

    static final List<FormerDefault<DocumentDefinition>> OF_TIMERS = List.of(new FormerDefault<DocumentDefinition>(
                    Set.of(Kind.TIMER),
                    TimerSettings.MAX_OVERDUE.name(),
                    "fires a row however long it is overdue when it is written",
                    one -> Advice.toRun(
                                    "penstock timers update " + one.name(),
                                    "--max-overdue " + TimerSettings.NEW_LIMIT,
                                    "--max-overdue ''")
                            .when(one.root().control().lacksLimitByDefault()))
            .withValue(TextNode.valueOf("")));

    private FormerDefaults() {}

    /** Returns the wanted resource with each former default that the present one has and that the file does not overrule. */
    public static Resource keptIn(Resource wanted, Resource present) {
        ObjectNode members = wanted.members().deepCopy();
        Stream.of(OF_CONSUMERS, OF_SOURCES, OF_TIMERS)
                .<FormerDefault<?>>flatMap(List::stream)
                .filter(former -> former.kinds().contains(wanted.kind())
                        && !former.value().isMissingNode()
                        && !wanted.named().contains(former.member())
                        && present.members().path(former.member()).equals(former.value()))
                .forEach(former -> members.set(former.member(), former.value()));
        return wanted.with(members);
    }

    private static Optional<Advice> order(StoredConsumer one) {
        Advice advice = one.update("--ordering key", "--ordering none");
        if (OrderSwitch.isPending(one.config())) {
            return Optional.of(new Advice(
                    "let its consumers finish its " + Words.count(one.group().unsettledRows(), "unacknowledged message")
                            + ", because it takes no new events until it can switch on its order",
                    advice.keep()));
        }
        List<String> actions = one.config().filter().actions();
        boolean getsRowTwice = actions.isEmpty() || !ADDING_ACTIONS.containsAll(actions);
        // A new group with the suffix of a standard queue has no order either.
        if (!getsRowTwice
                || !one.isOpen(Choice.ORDERING)
                || GroupName.hasSuffix(one.group().name())) {
            return Optional.empty();
        }
        return Optional.of(one.obstacleToOrder()
                .map(obstacle -> new Advice("replace it by one with another name, because " + obstacle, advice.keep()))
                .orElse(advice));
    }

    private static Optional<Advice> hiddenActions(StoredConsumer one) {
        List<String> implied = one.impliedActions();
        return implied.isEmpty() || implied.containsAll(List.of("delete", "truncate")) || one.keepsRows()
                ? Optional.empty()
                : Optional.of(one.update(
                        "--action " + String.join(",", implied),
                        "--accept "
                                + AcceptedRisks.option(AcceptedRisks.of(one.config()), Stream.of(Risk.HIDDEN_ACTION))));
    }

    private static Optional<Advice> tables(StoredConsumer one) {

        if (!SentTables.areUnnamed(one.config().filter()) || !one.kind().can(Ability.FILTER)) {
            return Optional.empty();
        }
        List<String> tables = one.tablesOfSource();
        Advice advice = one.update(
                tables.stream()
                        .map(table -> "--table " + Words.tableArgument(table))
                        .collect(Collectors.joining(" ")),
                "--table '*.*'");
        return Optional.of(
                tables.isEmpty() || tables.size() > MOST_TABLES
                        ? new Advice(
                                "name the tables that it is to get, with --table or in 'filter.tables'", advice.keep())
                        : advice);
    }

    /** A copy stores no old values, unless its format or its body has them. */
    private static boolean showsUnmatchedRows(StoredConsumer one) {
        return HidingDefaults.leavesOldValuesOpen(one.config())
                && (MigrationField.of(one.config()).isEmpty()
                        || GroupSettings.transformOf(one.config()).isShaped());
    }

    /** A sink of 0.2.0 lacks the field which says that it keeps rows. */
    private static boolean keepsUnmatchedRows(StoredConsumer one) {
        GroupConfig config = one.config();
        return !config.filter().where().isEmpty()
                && !config.settings().has(GroupSettings.REMOVE_UNMATCHED.tag())
                && !RemovalField.of(config).keepsRows()
                && RemovalField.takesDeletes(config)
                && one.keepsRows();
    }
}
