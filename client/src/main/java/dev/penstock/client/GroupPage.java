package dev.penstock.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the groups that match a query.
 *
 * @param total number of groups that match
 * @param next {@code skip} of the next page; null after the last one
 */
public record GroupPage(
        List<GroupInfo> groups, int total, @Nullable Integer next) {

    /**
     * Selects a page. Null = no condition.
     *
     * @param search part of the name, in any case
     * @param delivery {@code pull}, {@code webhook} or {@code pulse}
     * @param byBacklog true for the largest backlogs first, false for the order of names
     * @param limit 1 to 200
     */
    public record Query(
            @Nullable String search,
            @Nullable String stream,
            @Nullable String delivery,
            boolean byBacklog,
            int skip,
            int limit) {

        /** Path and query of the request. */
        public String path() {
            return "/v1/groups?limit=" + limit + "&skip=" + skip + (byBacklog ? "&sort=backlog" : "")
                    + parameter("search", search) + parameter("stream", stream) + parameter("delivery", delivery);
        }

        private static String parameter(String name, @Nullable String value) {
            return value == null ? "" : "&" + name + "=" + Requests.encoded(value);
        }
    }
}
