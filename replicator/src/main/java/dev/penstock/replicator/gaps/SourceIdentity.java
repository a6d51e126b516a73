package dev.penstock.replicator.gaps;

import java.util.OptionalLong;

/**
 * Identity of a source, stored in {@code SourceState.systemId}: the system identifier of the Postgres cluster and the
 * oid of the publication, {@code <identifier>:<oid>}. The oid reveals a publication that was dropped and created again
 * between two connections.
 */
public record SourceIdentity(String systemId, OptionalLong publicationOid) {

    public static SourceIdentity parse(String text) {
        int colon = text.indexOf(':');
        return colon < 0
                ? new SourceIdentity(text, OptionalLong.empty())
                : new SourceIdentity(
                        text.substring(0, colon), OptionalLong.of(Long.parseLong(text, colon + 1, text.length(), 10)));
    }

    public static String text(String systemId, long publicationOid) {
        return systemId + ":" + publicationOid;
    }
}
