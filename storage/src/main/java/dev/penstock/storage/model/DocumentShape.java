package dev.penstock.storage.model;

import java.util.List;

/**
 * Digests of the catalog as it was when documents were last built. They tell the builder what a migration has made outdated.
 *
 * @param root of all that decides which documents there are
 * @param content of all that decides what is in them
 * @param lastPartition the highest oid of the partitions that both digests cover
 * @param links one for each table whose links are stored
 */
public record DocumentShape(long root, long content, long lastPartition, List<Long> links) {

    public static final DocumentShape NONE = new DocumentShape(0, 0, 0, List.of());

    public DocumentShape {
        links = List.copyOf(links);
    }
}
