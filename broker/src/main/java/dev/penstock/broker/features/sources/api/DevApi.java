package dev.penstock.broker.features.sources.api;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.sources.NewSource;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The route that {@code penstock dev} calls. Only its node has it, so it is not in the API's document. Thread-safe. */
public record DevApi(SourceService sources) {
    /** Takes an {@link Exclusion}. */
    public static final String EXCLUDE = "/v1/dev/exclude-columns";

    private static final Api API = new Api("dev", "Follow a resource file on a developer's node.");

    /** The source need not be added yet. */
    public record Exclusion(
            String source,
            String url,
            String publication,
            @Doc("These are checked as in production.") List<Column> present,

            @Doc("These are excluded by their names, because a later migration adds them.")
            List<Column> coming) {
        @Override
        public String toString() {
            return "Exclusion[" + source + "]";
        }
    }

    public record Column(String table, String name) {
        private TableName tableName() {
            return BackfillApi.checkedTable(table);
        }
    }

    public Route route() {
        return API.post(EXCLUDE, Access.admin())
                .named(
                        "excludeDeclaredColumns",
                        "Exclude the columns of a resource file, also those that do not exist yet.")
                .body(Exclusion.class)
                .returns(204, "The source stores no further value of them.")
                .fails(ErrorCode.SOURCE_CONFLICT)
                .handle(call -> exclude(call.body()).thenApply(Reply.noContent()::withLogIndex))
                .waiting(SourceRequests.FOR_DATABASE);
    }

    private CompletableFuture<Long> exclude(Exclusion request) {
        NewSource source = new NewSource(
                request.source,
                request.url,
                Optional.empty(),
                Optional.of(request.publication),
                List.of(),
                SettingValues.NONE,
                Optional.empty(),
                Optional.empty());
        Map<TableName, List<String>> present = request.present.stream()
                .collect(Collectors.groupingBy(
                        Column::tableName, Collectors.mapping(Column::name, Collectors.toList())));
        SourceDefinition coming = SourceDefinition.ofExcluded(request.coming.stream()
                .map(column -> new ExcludedColumn(column.tableName(), column.name))
                .toList());
        return sources.columns()
                .exclude(source, present, false)
                .thenCompose(checked -> sources.define(request.source, SourceDefinition.EMPTY, coming));
    }
}
