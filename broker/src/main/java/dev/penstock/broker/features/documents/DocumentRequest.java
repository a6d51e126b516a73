package dev.penstock.broker.features.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.text.Excerpt;
import dev.penstock.broker.expressions.SqlCondition;
import dev.penstock.broker.http.Json;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tables of a document as a user names them.
 *
 * @param columns those of the root, or empty for all
 */
public record DocumentRequest(TableName root, List<String> columns, List<Branch> with, Optional<TimerRequest> timer) {
    /** The most that a table of Postgres can have. */
    public static final int MAX_COLUMNS = 1_600;

    /** The order of the lists means nothing, so equal requests get equal lists. */
    public DocumentRequest {
        columns = columns.stream().distinct().sorted().toList();
        with = with.stream()
                .distinct()
                .sorted(Comparator.comparing(Branch::text))
                .toList();
    }

    /** Throws {@link Refused} if a text is not well-formed. */
    public static DocumentRequest parse(String root, List<String> columns, List<String> with) {
        return new DocumentRequest(
                table(root), columns, with.stream().map(Branch::parse).toList(), Optional.empty());
    }

    public DocumentRequest timed(TimerRequest wanted) {
        return new DocumentRequest(root, columns, with, Optional.of(wanted));
    }

    public static DocumentRequest of(DocumentDefinition stored) {
        JsonNode written = Json.trustedObject(stored.request().getBytes(StandardCharsets.UTF_8));
        List<Branch> with = written.path("with")
                .valueStream()
                .map(text -> Branch.parse(text.asText()))
                .toList();
        return new DocumentRequest(
                stored.root().table(),
                stored.root().columns(),
                with,
                stored.root()
                        .timer()
                        .map(timer -> TimerRequest.of(written.path("where").asText(), timer)));
    }

    /** Returns the request with today's names. After a rename it spells out each join, so that the members keep their names. */
    static DocumentRequest today(DocumentDefinition stored, DocumentTree today) {
        DocumentRequest written = of(stored);
        return today.equals(stored.root())
                ? written
                : new DocumentRequest(
                        today.table(),
                        today.columns(),
                        written.branches(stored.root(), today, List.of()),
                        today.timer().map(timer -> TimerRequest.of(written.where(stored.root(), today), timer)));
    }

    private List<Branch> branches(DocumentTree stored, DocumentTree today, List<String> path) {
        List<Branch> all = new ArrayList<>();
        for (int i = 0; i < today.with().size(); i++) {
            DocumentTree before = stored.with().get(i);
            DocumentTree joined = today.with().get(i);
            Link link = Link.of(joined);
            String where = where(before, joined);
            all.add(new Branch(
                            List.of(joined.table().schema(), joined.table().table()),
                            link.outerColumns(),
                            link.columns(),
                            Optional.empty(),
                            joined.columns(),
                            where)
                    .named(joined.name())
                    .below(path));
            all.addAll(branches(before, joined, TreeResolver.plus(path, joined.name())));
        }
        return all;
    }

    private String where(DocumentTree stored, DocumentTree today) {
        return stored.where()
                .map(condition -> renamed(condition, today.where().orElseThrow().columns()))
                .orElse("");
    }

    private String renamed(DocumentTree.Condition stored, List<String> columns) {
        String text = Stream.concat(with.stream().map(Branch::where), timer.map(TimerRequest::where).stream())
                .filter(where -> !where.isEmpty() && SqlCondition.of(where).equals(stored))
                .findFirst()
                .orElseThrow();
        return columns.equals(stored.columns())
                ? text
                : SqlCondition.renamed(
                        text, name -> columns.get(stored.columns().indexOf(name)));
    }

    /** Parses a name whose schema defaults to public. Throws {@link Refused}. */
    public static TableName table(String text) {
        try {
            if (text.indexOf('\0') < 0) {
                return TableName.parseOrPublic(text);
            }
        } catch (IllegalArgumentException unreadable) {
            // Its message would have the whole text.
        }
        throw new Refused(
                ErrorCode.INVALID_REQUEST, "expected " + TableName.RULE + ", but got '" + Excerpt.of(text) + "'");
    }

    public List<String> withAsTexts() {
        return with.stream().map(Branch::text).toList();
    }

    /** Returns the part that the stored tree does not tell. */
    String stored() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        withAsTexts().forEach(json.putArray("with")::add);
        timer.ifPresent(wanted -> json.put("where", wanted.where()));
        return json.toString();
    }
}
