package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.expressions.AskedNames;
import dev.penstock.expressions.EventShape;
import dev.penstock.expressions.RowMember;
import dev.penstock.expressions.Where;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.ReplicaIdentities;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a filter can select of the tables that a source publishes. Immutable. */
final class Selection {

    static final List<Action> TABLE_ACTIONS =
            List.of(Action.INSERT, Action.UPDATE, Action.DELETE, Action.TRUNCATE, Action.READ);

    private static final List<Action> OF_ROWS = List.of(Action.INSERT, Action.UPDATE, Action.READ);

    static final Set<String> MESSAGE_COLUMNS = Set.of("", "prefix", "content", "transactional", "encoding");
    private static final int MAX_TABLES_IN_SQL = 20;
    private static final TableFilter ANY_TABLE = new TableFilter(List.of());

    final GroupFilter filter;
    final TableFilter tableFilter;
    final Published published;
    final AskedNames asked;

    /** The published tables that {@code filter.tables} selects, in order of name. */
    final List<TableName> tables;

    /** Whether deletes and truncates pass without the columns that the expression reads. */
    final boolean removesRows;

    private final List<String> actions;

    /** The tables as the reader has written them, with the names of partitioned tables. */
    private final TableFilter writtenTables;

    private final EventFilter written;

    Selection(EventFilter written, GroupFilter filter, Published published) {
        this(written, filter, published, false);
    }

    Selection(EventFilter written, GroupFilter filter, Published ofSource, boolean removesRows) {
        this.removesRows = removesRows;
        TableFilter selecting = filter.tables();
        this.filter = filter;
        this.tableFilter = selecting;
        this.published = ofSource.seenBy(selecting);
        this.asked = filter.where().map(Where::askedNames).orElse(AskedNames.NONE);
        this.actions = written.actions();
        this.written = written;
        this.writtenTables = new TableFilter(written.tables());
        Stream<String> names = selecting.isOpen()
                ? published.columns().keySet().stream()
                : selecting.named().stream().map(TableName::text).distinct().filter(published.columns()::containsKey);
        this.tables =
                names.sorted().map(TableName::parse).filter(selecting::wants).toList();
    }

    /** Whether the filter asks for the action by its name. To list all three actions of rows only keeps out the others. */
    boolean names(Action action) {
        boolean isOneOfAll =
                OF_ROWS.contains(action) && OF_ROWS.stream().map(Action::word).allMatch(actions::contains);
        return (actions.contains(action.word()) && !isOneOfAll)
                || asked.actions().contains(action.word());
    }

    /** Only the list of actions can ask for them. */
    boolean namesSchemaEvents() {
        return actions.contains(Action.SCHEMA.word());
    }

    /** Whether the filter asks for the table by its name, in whatever schema. */
    boolean names(TableName table) {
        return tableFilter.named().contains(table)
                || asked.tables().contains(table.table())
                || tableFilter.patterns().stream()
                        .anyMatch(pattern -> pattern.table().isPresent() && pattern.matches(table));
    }

    /** The tables that the filter names, or all of them if they are all that could match. */
    List<TableName> worthAWarning(List<TableName> failing, int candidates) {
        return failing.size() == candidates
                ? failing
                : failing.stream().filter(this::names).toList();
    }

    List<String> columns(TableName table) {
        return published.columns().getOrDefault(table.text(), List.of());
    }

    /** True also if the table's columns are not known. */
    boolean has(TableName table, RowMember member) {
        List<String> columns = member.part() == RowMember.Part.KEY ? key(table) : columns(table);
        return member.column().isEmpty()
                || columns.isEmpty()
                || columns.contains(filter.columnIn(table, member.column()));
    }

    /** Empty if it is not known. */
    List<String> key(TableName table) {
        PublicationFacts.Table facts = published.facts().tables().get(table.text());
        return facts == null ? List.of() : facts.key();
    }

    /** The columns whose large values an update lacks if it does not change them. */
    List<String> mayBeUnchanged(TableName table) {
        PublicationFacts.Table facts = published.facts().tables().get(table.text());
        return facts == null
                ? List.of()
                : facts.toastable().stream()
                        .filter(column -> !hasOldValue(table, column))
                        .toList();
    }

    /** The columns that updates and deletes have old values of; absent with REPLICA IDENTITY FULL. */
    Optional<List<String>> identity(TableName table) {
        return Optional.ofNullable(published.oldValues().get(table.text()));
    }

    boolean hasOldValue(TableName table, String column) {
        return identity(table)
                .map(columns -> columns.contains(filter.columnIn(table, column)))
                .orElse(true);
    }

    /** Whether the filter could match if the table had all columns that it reads, and their old values. */
    boolean aimsAt(TableName table, Action action) {
        return filter.mayMatch(ideal(table, action));
    }

    /** Whether the filter can match with the columns and the replica identity that the table has. */
    boolean mayMatch(TableName table, Action action) {
        return filter.mayMatch(new EventShape(
                Optional.of(table),
                action,
                member -> carries(action, member) && has(table, member) && isSent(table, action, member)));
    }

    boolean mayMatch(TableName table) {
        return TABLE_ACTIONS.stream().anyMatch(action -> mayMatch(table, action));
    }

    boolean mayMatchMessages() {
        return filter.mayMatch(new EventShape(Optional.empty(), Action.MESSAGE, Selection::isOfMessages));
    }

    static boolean isOfMessages(RowMember member) {
        return member.part() == RowMember.Part.RECORD && MESSAGE_COLUMNS.contains(member.column());
    }

    /** The members that decide whether events of the table match. */
    Set<RowMember> members(TableName table) {
        Set<RowMember> members = new LinkedHashSet<>();
        filter.where()
                .ifPresent(where -> TABLE_ACTIONS.stream()
                        .filter(action -> aimsAt(table, action))
                        .forEach(action -> where.members(ideal(table, action)).stream()
                                .filter(member -> carries(action, member))
                                .forEach(members::add)));
        return members;
    }

    /** Returns whether no event can pass the filter, although all tables that it names are there. */
    boolean cannotMatch() {
        return !tables.isEmpty()
                && tables.containsAll(tableFilter.named())
                && !names(Action.GAP)
                && !namesSchemaEvents()
                && !mayMatchMessages()
                && tables.stream()
                        .noneMatch(table -> TABLE_ACTIONS.stream()
                                .anyMatch(action -> mayMatch(table, action)
                                        && !published.facts().leftOut().contains(action.word())));
    }

    /** Returns the hazard as one of a filter that cannot match. Each such filter is a cause of its own. */
    Hazard asNeverMatching(Hazard hazard) {
        return hazard.with(Hazard.Acceptable.NO)
                .about(
                        "filter",
                        "",
                        String.join(
                                " ", String.join(",", written.tables()), String.join(",", actions), written.where()));
    }

    /** Partitions count as their table, and so do the tables of one name in the schemas of a pattern, because more of them come all the time. */
    Hazard.Id id(String kind, TableName table, String detail) {
        TableName whole = published.facts().identities().wholeOf(table, ANY_TABLE);
        String name = writtenTables.patterns().stream()
                .filter(pattern -> pattern.table().isPresent() && pattern.matches(whole))
                .map(TablePattern::text)
                .findFirst()
                .orElse(whole.text());
        return new Hazard.Id(kind, name, detail);
    }

    /** Returns an id for each of the tables and each of its details. */
    List<Hazard.Id> ids(String kind, List<TableName> some, Function<TableName, List<String>> details) {
        return some.stream()
                .flatMap(table -> details.apply(table).stream().map(detail -> id(kind, table, detail)))
                .toList();
    }

    /** Makes a hazard that old values end. It has the guard's statements for the first tables, or else the guard's obstacle. */
    Hazard lackingOldValues(Risk risk, String cause, String alternative, List<TableName> lacking) {
        ReplicaIdentities identities = published.facts().identities();
        List<String> wholes = lacking.stream()
                .map(table -> identities.wholeOf(table, writtenTables).text())
                .distinct()
                .toList();
        List<IdentityAdvice> advice = wholes.stream()
                .map(table -> identities.toFull().getOrDefault(table, IdentityAdvice.NONE))
                .toList();
        return advice.stream()
                .flatMap(one -> one.obstacles().stream())
                .findFirst()
                .map(text -> Hazard.of(risk, cause, alternative.isEmpty() ? text : text + ". " + alternative))
                .orElseGet(() -> new Hazard(
                                risk,
                                cause,
                                IdentityAdvice.ofAll(advice.stream()
                                                .limit(MAX_TABLES_IN_SQL)
                                                .toList())
                                        .sql(),
                                alternative,
                                wholes)
                        .withTraits(
                                advice.stream().anyMatch(IdentityAdvice::needsOwner)
                                        ? Set.of(Hazard.Trait.NEEDS_OWNER)
                                        : Set.of()));
    }

    /**
     * Returns the advice to name the other actions that the filter selects, if there are any.
     *
     * @param wantsRows whether the reader has asked for existing rows
     */
    Hazard.Fix without(boolean wantsRows, Action... failing) {
        List<String> others = TABLE_ACTIONS.stream()
                .filter(action ->
                        action == Action.READ ? wantsRows : OF_ROWS.contains(action) || actions.contains(action.word()))
                .filter(action -> !List.of(failing).contains(action))
                .filter(action -> tables.stream().anyMatch(table -> mayMatch(table, action)))
                .map(Action::word)
                .toList();
        return ActionAdvice.only(
                "If you need no "
                        + Stream.of(failing).map(action -> action.word() + "s").collect(Collectors.joining(" and ")),
                others);
    }

    /** Returns the fix that corrects a part of the expression. It has the new expression only if that part stands in it as it is given. */
    Hazard.Fix inWhere(String sentence, String wrong, String right) {
        return inWhere(sentence, Map.of(wrong, right));
    }

    /** Does the same for several parts, each with its correction. */
    Hazard.Fix inWhere(String sentence, Map<String, String> corrections) {
        String where = written.where();
        for (Map.Entry<String, String> one : corrections.entrySet()) {
            Matcher found = Pattern.compile("(?<![\\w.])" + Pattern.quote(one.getKey()) + "(?!\\w)")
                    .matcher(where);
            if (!found.find()
                    || !(one.getKey().startsWith("'") || one.getValue().matches("[a-z.]+\\.[A-Za-z_]\\w*"))) {
                return Hazard.Fix.of(sentence);
            }
            where = found.replaceAll(Matcher.quoteReplacement(one.getValue()));
        }
        return Hazard.Fix.of(sentence, "--where", List.of(where));
    }

    /** Returns the fix that corrects one of the filter's tables. */
    Hazard.Fix inTables(String wrong, String right) {
        String sentence = "Write " + right;
        return written.tables().contains(wrong)
                ? Hazard.Fix.of(
                        sentence,
                        "--table",
                        written.tables().stream()
                                .map(one -> one.equals(wrong) ? right : one)
                                .toList())
                : Hazard.Fix.of(sentence);
    }

    private boolean isSent(TableName table, Action action, RowMember member) {
        boolean isOld = member.part() == RowMember.Part.CHANGES || action == Action.DELETE;
        return !isOld || member.column().isEmpty() || hasOldValue(table, member.column());
    }

    static EventShape ideal(TableName table, Action action) {
        return new EventShape(Optional.of(table), action, member -> carries(action, member));
    }

    static boolean carries(Action action, RowMember member) {
        return member.part() == RowMember.Part.CHANGES ? action == Action.UPDATE : action != Action.TRUNCATE;
    }
}
