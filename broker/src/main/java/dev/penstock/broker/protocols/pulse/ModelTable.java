package dev.penstock.broker.protocols.pulse;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.replicator.doctor.SqlText;
import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.storage.model.TableArgument;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The table that a model stands for. Immutable.
 *
 * @param isChecked whether the catalog has confirmed that the table is published
 */
record ModelTable(String model, TableName name, List<ModelColumn> columns, boolean isChecked) {

    private static final String PUBLIC = "public";

    /** For a model whose table cannot be looked up: Prisma's defaults apply. */
    static ModelTable assumed(PrismaModel model) {
        return new ModelTable(
                model.name(),
                defaultName(model),
                model.fields().stream()
                        .map(field -> new ModelColumn(field, Optional.empty()))
                        .toList(),
                false);
    }

    /**
     * Refuses the stream if the table is ambiguous or not published, or if events could not have the model's fields.
     *
     * @param found the tables of the model's name, first the one in the schema public, then the published ones
     * @param bound the tables in the filter of the stream's group, if it has one already
     */
    static ModelTable of(
            PrismaModel model, List<CatalogTable> found, List<String> bound, String source, String publication) {
        CatalogTable table = found.stream()
                .filter(one -> bound.contains(one.name().text()))
                .findFirst()
                .orElseGet(() -> choose(model, found));
        if (!table.published()) {
            throw HttpFailure.invalid(notPublished(table.name(), table.kind(), source, publication));
        }
        List<ModelColumn> columns = model.fields().stream()
                .map(field -> new ModelColumn(field, table.column(field.column())))
                .toList();
        columns.stream().filter(column -> !column.field().isOmitted()).forEach(ModelColumn::requireDeliverable);
        return new ModelTable(model.name(), table.name(), columns, true);
    }

    /** The client does not send the schema that its connection names. */
    private static CatalogTable choose(PrismaModel model, List<CatalogTable> found) {
        if (found.isEmpty()) {
            throw HttpFailure.invalid("the source's database has no table "
                    + HttpFailure.shown(defaultName(model).text())
                    + "; the model's @@map and @@schema have to name what is in the database");
        }
        List<CatalogTable> fitting = found.stream()
                .filter(table -> model.fields().stream()
                        .allMatch(field -> table.column(field.column()).isPresent()))
                .toList();
        if (fitting.stream().skip(1).anyMatch(CatalogTable::published)) {
            throw HttpFailure.invalid("the model " + HttpFailure.shown(model.name()) + " fits the tables "
                    + fitting.stream().map(table -> table.name().text()).collect(Collectors.joining(", "))
                    + ", and Prisma's client does not send which schema it uses. Add it to the stream's arguments,"
                    + " such as schema: '" + fitting.get(0).name().schema() + "'");
        }
        return fitting.isEmpty() ? found.get(0) : fitting.get(0);
    }

    private static TableName defaultName(PrismaModel model) {
        return new TableName(model.schema().isEmpty() ? PUBLIC : model.schema(), model.table());
    }

    /** The message for a table that is not published, with the command that publishes it. */
    static String notPublished(TableName table, CatalogTable.Kind kind, String source, String publication) {
        String alter = "ALTER PUBLICATION " + SqlText.identifier(publication);
        String add = "`penstock sources add-table " + source + " " + TableArgument.of(table.exactText()) + "`";
        return "the source does not publish " + table.text()
                + switch (kind) {
                    case TABLE -> ". To publish it, run " + add;
                    case PARTITIONED ->
                        " under this name, because it is partitioned. Run this in Postgres as the owner of the table"
                                + " and the publication: " + alter + " SET (publish_via_partition_root = true); and"
                                + " unless the publication has the table already, run " + add;
                    case NOT_LOGGED ->
                        ", because a view, a foreign table or an unlogged table has no changes in the WAL";
                };
    }
}
