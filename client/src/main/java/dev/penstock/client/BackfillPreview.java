package dev.penstock.client;

import java.util.List;

/**
 * What a backfill would do.
 *
 * @param tables the tables that it would copy, {@code schema.table} each
 */
public record BackfillPreview(List<String> tables, Recipients recipients) {

    /** Names of the groups and webhooks whose filters can select the rows. */
    public record Recipients(List<String> groups, List<String> webhooks) {}
}
