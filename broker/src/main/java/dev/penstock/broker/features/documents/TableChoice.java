package dev.penstock.broker.features.documents;

import dev.penstock.broker.http.bind.Doc;
import dev.penstock.replicator.feed.RelatedTable;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table that a tree has, or one that a foreign key offers for it. */
public record TableChoice(
        @Doc("The names of the members that lead to it. The root has none.")
        List<String> path,

        String table,
        @Doc("True for an array, and false for an object.") boolean many,
        @Doc("False if it is only offered.") boolean joined,

        @Doc("The entry of `with` that joins it, without a list of columns.")
        String entry,

        @Doc("The columns that the definition lists. If there are none, the documents have all.")
        List<String> columns,

        @Doc("All columns of a table that is joined.") List<String> allColumns) {

    /** A table of users can be the parent of thousands. */
    private static final int MAX_OFFERS = 200;

    /** Returns each table before those that are joined to it or offered for it. */
    static List<TableChoice> of(DocumentTree root, Function<TableName, Optional<RelatedTable>> catalog) {
        return new Walk(catalog).from(root, List.of(), "", List.of());
    }

    private record Walk(Function<TableName, Optional<RelatedTable>> catalog) {
        List<TableChoice> from(DocumentTree tree, List<String> path, String entry, List<TableName> above) {
            Optional<RelatedTable> table = catalog.apply(tree.table());
            List<TableChoice> all = new ArrayList<>();
            all.add(new TableChoice(
                    path,
                    tree.table().text(),
                    tree.many(),
                    true,
                    entry,
                    tree.columns(),
                    table.map(RelatedTable::columnNames).orElse(List.of())));
            table.ifPresent(found -> below(tree, found, path, above).values().forEach(all::addAll));
            return all;
        }

        private SortedMap<String, List<TableChoice>> below(
                DocumentTree tree, RelatedTable table, List<String> path, List<TableName> above) {
            SortedMap<String, List<TableChoice>> members = new TreeMap<>();
            for (DocumentTree joined : tree.with()) {
                Link link = Link.of(joined);
                Branch branch = link.branchFrom(table);
                String entry = (above.contains(link.table()) ? link.spelledOut(branch) : branch)
                        .named(joined.name())
                        .below(path)
                        .text();
                members.put(
                        joined.name(),
                        from(
                                joined,
                                TreeResolver.plus(path, joined.name()),
                                entry,
                                TreeResolver.plus(above, tree.table())));
            }
            Link.from(table).stream()
                    .filter(link -> !above.contains(link.table())
                            && tree.with().stream().map(Link::of).noneMatch(link::equals))
                    .limit(path.size() < TreeResolver.MAX_DEPTH ? MAX_OFFERS : 0)
                    .forEach(link -> {
                        Branch branch = link.branchFrom(table);
                        String name = freeName(link, branch, table, members.keySet());
                        members.put(
                                name,
                                List.of(new TableChoice(
                                        TreeResolver.plus(path, name),
                                        link.table().text(),
                                        link.many(),
                                        false,
                                        branch.named(name).below(path).text(),
                                        List.of(),
                                        List.of())));
                    });
            return members;
        }
    }

    /** Several links to one table are named after their columns. The name of a schema would be taken for that schema in a path. */
    private static String freeName(Link link, Branch branch, RelatedTable outer, Set<String> members) {
        String role = link.childColumns().get(link.on().size() - 1).replaceFirst("(?<=.)(_id|Id)$", "");
        String ofRole = link.many() ? link.table().table() + "_by_" + role : role;
        String wanted = branch.on().isEmpty() ? link.table().table() : ofRole;
        Set<String> taken = new HashSet<>(members);
        taken.addAll(outer.columnNames());
        Link.from(outer).forEach(other -> taken.add(other.table().schema()));
        return Stream.concat(
                        Stream.of(wanted, wanted + (link.many() ? "_rows" : "_row")),
                        IntStream.rangeClosed(0, taken.size()).mapToObj(i -> "joined_" + (i + 1)))
                .filter(name ->
                        !taken.contains(name) && name.getBytes(StandardCharsets.UTF_8).length <= Branch.MAX_NAME_BYTES)
                .findFirst()
                .orElseThrow();
    }
}
