package dev.penstock.broker.features.documents;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.DidYouMean;
import dev.penstock.base.text.Excerpt;
import dev.penstock.expressions.SqlCondition;
import dev.penstock.replicator.feed.RelatedTable;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.DocumentTree.Join;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the tables and joins that a request means, and throws {@link Refused} rather than guess. One use, one thread. */
public final class TreeResolver {
    /** Levels below the root. A change at the last level takes one join for each of them to find its documents. */
    public static final int MAX_DEPTH = 5;

    /** Tables beside the root. */
    public static final int MAX_JOINS = 32;

    /** The search for a way through a third table reads this many tables from the catalog. */
    private static final int MAX_SEARCHED = 20;

    /**
     * A table in the tree.
     *
     * @param path the names of the members that lead to it
     * @param above the tables on that way, the root first
     */
    private record Place(RelatedTable table, List<String> path, List<TableName> above, List<Join> on) {}

    /** A member of an object, with the branches that continue below it. */
    private record Member(
            Link link, List<String> columns, Optional<DocumentTree.Condition> where, List<Branch> below) {}

    private final Function<TableName, Optional<RelatedTable>> catalog;
    private int joins;

    private TreeResolver(Function<TableName, Optional<RelatedTable>> catalog) {
        this.catalog = catalog;
    }

    static DocumentTree resolve(DocumentRequest request, Function<TableName, Optional<RelatedTable>> catalog) {
        TreeResolver resolver = new TreeResolver(catalog);
        Place root = new Place(resolver.table(request.root()), List.of(), List.of(), List.of());
        DocumentTree tree = DocumentTree.root(
                request.root(), request.columns(), resolver.below(root, request.columns(), request.with()));
        DocumentTree whole = request.timer()
                .map(timer -> tree.timed(condition(request.where(), root.table), timer))
                .orElse(tree);
        requireColumns(root.table, whole.namedColumns());
        return whole;
    }

    private static Optional<DocumentTree.Condition> condition(String text, RelatedTable table) {
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(SqlCondition.of(text, table.columnNames()::contains));
        } catch (IllegalArgumentException e) {
            throw refused("in the condition '" + Excerpt.of(text) + "', " + e.getMessage());
        }
    }

    private List<DocumentTree> below(Place outer, List<String> columns, List<Branch> branches) {
        requireColumns(outer.table, columns);
        if (!branches.isEmpty() && outer.path.size() == MAX_DEPTH) {
            throw refused("expected a depth of at most " + MAX_DEPTH + " levels below the root, but '"
                    + Excerpt.of(branches.get(0).below(outer.path).text()) + "' is deeper");
        }
        List<String> shown = columns.isEmpty() ? outer.table.columnNames() : columns;
        List<DocumentTree> trees = new ArrayList<>();
        members(outer, branches).forEach((name, member) -> {
            Link link = member.link;
            if (shown.contains(name)
                    || (outer.path.isEmpty() && outer.table.key().contains(name))) {
                throw refused(outer.table.name().text() + " has a column " + name
                        + ", so the joined table needs another name: write "
                        + proposal(outer, link.branchFrom(outer.table).named("NAME")));
            }
            if (++joins > MAX_JOINS) {
                throw refused("expected at most " + MAX_JOINS + " tables beside the root");
            }
            Place inner = new Place(
                    table(link.table()), plus(outer.path, name), plus(outer.above, outer.table.name()), link.on());
            member.where.ifPresent(where -> requireColumns(inner.table, where.columns()));
            trees.add(new DocumentTree(
                    name,
                    link.table(),
                    member.columns,
                    link.many(),
                    link.on(),
                    below(inner, member.columns, member.below),
                    member.where,
                    Optional.empty()));
        });
        return trees;
    }

    /** Takes the branches that end here first, because the others can go through the names that these give. */
    private SortedMap<String, Member> members(Place outer, List<Branch> branches) {
        SortedMap<String, Member> members = new TreeMap<>();
        for (Branch branch : branches) {
            if (firstTable(outer, branch).equals(branch.path())) {
                Link link = link(outer, branch);
                String name = branch.alias().orElse(link.table().table());
                if (members.put(
                                name,
                                new Member(
                                        link,
                                        branch.columns(),
                                        condition(branch.where(), table(link.table())),
                                        new ArrayList<>()))
                        != null) {
                    throw sameName(outer, name);
                }
            }
        }
        for (Branch branch : branches) {
            List<String> first = firstTable(outer, branch);
            if (!first.equals(branch.path())) {
                String name = first.get(first.size() - 1);
                Member member = members.computeIfAbsent(
                        name,
                        unknown -> new Member(
                                link(outer, Branch.of(first)), List.of(), Optional.empty(), new ArrayList<>()));
                if (first.size() > 1 && !isCalled(member.link.table(), first)) {
                    throw sameName(outer, name);
                }
                member.below.add(branch.at(
                        branch.path().subList(first.size(), branch.path().size())));
            }
        }
        return members;
    }

    /** Returns the first two names of the path if they are a schema and a table that can be joined here, and else the first one. */
    private List<String> firstTable(Place outer, Branch branch) {
        List<String> path = branch.path();
        if (path.size() == 1) {
            return path;
        }
        TableName qualified = new TableName(path.get(0), path.get(1));
        List<Link> links = Link.from(outer.table);
        boolean hasSchema = links.stream().anyMatch(link -> link.table().equals(qualified))
                || (links.stream().noneMatch(link -> link.table().table().equals(path.get(0)))
                        && catalog.apply(qualified).isPresent());
        return path.subList(0, hasSchema ? 2 : 1);
    }

    private Link link(Place outer, Branch branch) {
        List<Link> known = Link.from(outer.table).stream()
                .filter(link -> isCalled(link.table(), branch.path()))
                .toList();
        List<Link> fitting = branch.equalTo().isEmpty()
                ? known.stream()
                        .filter(link -> link.childColumns().containsAll(branch.on()))
                        .toList()
                : known.stream()
                        .filter(link -> link.hasJoins(Link.joins(branch.on(), branch.equalTo())))
                        .toList();
        if (fitting.size() > 1) {
            String cause = fitting.get(0).table().equals(outer.table.name())
                    ? "its foreign key to itself is a cycle that can be followed in both directions"
                    : "several foreign keys connect them";
            throw refused("the join of " + outer.table.name().text() + " with "
                    + Branch.of(branch.path()).text() + " is ambiguous, because " + cause + "; write "
                    + proposals(outer, fitting));
        }
        if (fitting.isEmpty() && branch.equalTo().isEmpty()) {
            throw known.isEmpty()
                    ? unrelated(outer, branch.path())
                    : refused("no foreign key fits " + proposal(outer, branch) + "; write " + proposals(outer, known));
        }
        Link link = fitting.isEmpty() ? byColumns(outer, branch) : fitting.get(0);
        refuseCycle(outer, branch, link);
        return link;
    }

    /** Without a foreign key, the joined table is a parent if at most one of its rows can match. */
    private Link byColumns(Place outer, Branch branch) {
        RelatedTable joined = table(nameBeside(outer, branch.path()));
        if (!(outer.table.columnNames().containsAll(branch.on())
                        && joined.columnNames().containsAll(branch.equalTo()))
                && outer.table.columnNames().containsAll(branch.equalTo())
                && joined.columnNames().containsAll(branch.on())) {
            throw refused("expected the column of " + outer.table.name().text() + " before '='; write "
                    + proposal(
                            outer,
                            new Branch(
                                    branch.path(),
                                    branch.equalTo(),
                                    branch.on(),
                                    branch.alias(),
                                    branch.columns(),
                                    branch.where())));
        }
        requireColumns(outer.table, branch.on());
        requireColumns(joined, branch.equalTo());
        boolean isUnique = joined.indexes().stream()
                .anyMatch(index -> index.unique() && branch.equalTo().containsAll(index.columns()));
        return new Link(joined.name(), !isUnique, Link.joins(branch.on(), branch.equalTo()));
    }

    /** A user who names the columns may repeat a table, as for an employee's manager. The way back only repeats the document. */
    private static void refuseCycle(Place outer, Branch branch, Link link) {
        if (!outer.above.contains(link.table())) {
            return;
        }
        String cycle = proposal(outer, branch) + " is a cycle, because it leads back to "
                + link.table().text();
        if (link.table().equals(outer.above.get(outer.above.size() - 1))
                && Set.copyOf(outer.on).equals(Set.copyOf(Link.joins(link.columns(), link.outerColumns())))) {
            throw refused(cycle + " by the same columns");
        }
        if (branch.on().isEmpty()) {
            throw refused(cycle + "; if you mean other rows of that table, write "
                    + proposal(outer, link.spelledOut(branch)));
        }
    }

    private Refused unrelated(Place outer, List<String> called) {
        List<Link> links = Link.from(outer.table);
        String name = Branch.of(called).text();
        String problem = "no foreign key connects " + outer.table.name().text() + " with " + name;
        for (Link between : links.subList(0, Math.min(links.size(), MAX_SEARCHED))) {
            if (!outer.above.contains(between.table())
                    && !isCalled(outer.table.name(), called)
                    && Link.from(table(between.table())).stream().anyMatch(link -> isCalled(link.table(), called))) {
                return refused(problem + "; did you mean "
                        + proposal(
                                outer,
                                Branch.of(called).below(List.of(between.table().table()))) + "?");
            }
        }
        if (catalog.apply(nameBeside(outer, called)).isPresent()) {
            return refused(problem + "; name the columns, that of "
                    + outer.table.name().table() + " first: "
                    + proposal(
                            outer,
                            new Branch(called, List.of("COLUMN"), List.of("COLUMN"), Optional.empty(), List.of(), "")));
        }
        List<String> related =
                links.stream().map(link -> link.table().table()).distinct().toList();
        return refused(
                "there is no table " + nameBeside(outer, called).text() + hint(name, related, "foreign keys lead to "));
    }

    private RelatedTable table(TableName name) {
        return catalog.apply(name)
                .orElseThrow(() -> refused(
                        "there is no table " + Excerpt.of(name.text()) + "; `penstock sources tables` lists them"));
    }

    private static void requireColumns(RelatedTable table, List<String> columns) {
        List<String> known = table.columnNames();
        for (String column : columns) {
            if (!known.contains(column)) {
                String hint = hint(Excerpt.of(column), known, "it has ");
                throw refused(table.name().text() + " has no column '" + Excerpt.of(column) + "'" + hint
                        + (hint.endsWith("?") ? "" : ". If a migration is about to add it, run that first"));
            }
        }
    }

    private static String hint(String unknown, List<String> known, String beforeAll) {
        return DidYouMean.nearest(unknown.toLowerCase(Locale.ROOT), known, name -> name.toLowerCase(Locale.ROOT))
                .map(nearest -> "; did you mean " + nearest + "?")
                .orElseGet(() -> known.isEmpty() ? "" : "; " + beforeAll + Words.names(known));
    }

    private static boolean isCalled(TableName table, List<String> called) {
        return called.equals(List.of(table.table())) || called.equals(List.of(table.schema(), table.table()));
    }

    private static TableName nameBeside(Place outer, List<String> called) {
        return new TableName(
                called.size() > 1 ? called.get(0) : outer.table.name().schema(), called.get(called.size() - 1));
    }

    private static String proposals(Place outer, List<Link> links) {
        return links.stream()
                .limit(MAX_SEARCHED)
                .map(link -> proposal(outer, link.branchFrom(outer.table)))
                .collect(Collectors.joining(" or "));
    }

    private static String proposal(Place outer, Branch branch) {
        return "'" + branch.below(outer.path).text() + "'";
    }

    private static Refused sameName(Place outer, String name) {
        return refused("two tables would have the name " + proposal(outer, Branch.of(List.of(name)))
                + "; leave one out, or rename it with 'as NAME'");
    }

    private static Refused refused(String reason) {
        return new Refused(ErrorCode.INVALID_REQUEST, reason);
    }

    static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
