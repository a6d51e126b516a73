package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.features.groups.GroupCatalog;
import dev.penstock.broker.features.groups.GroupDelivery;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.stats.Sampler;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code GET /v1/groups}: all groups, or one page if the request has any parameter. */
public final class ListGroups implements RouteHandler {

    private static final List<String> PARAMETERS = List.of("limit", "skip", "search", "stream", "delivery", "sort");
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 200;
    private static final int MAX_SKIP = 100_000_000;

    private final GroupService groups;
    private final ActivityMember activity;
    private final BackfillService backfills;
    private final ReaderPool readers;

    public ListGroups(GroupService groups, Sampler sampler, BackfillService backfills, ReaderPool readers) {
        this.groups = groups;
        this.activity = new ActivityMember(groups.activities(), sampler);
        this.backfills = backfills;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        Request request = exchange.request();
        request.onlyQuery(PARAMETERS.toArray(String[]::new));
        Predicate<String> visible = name -> exchange.identity().sees(Scope.CONSUME, name);
        if (PARAMETERS.stream().allMatch(name -> request.query(name).isEmpty())) {
            return readers.read(() -> all(visible));
        }
        GroupCatalog.Query query = query(request);
        return readers.read(() -> page(query, visible));
    }

    private Response all(Predicate<String> visible) {
        List<GroupDescription> all = groups.list();
        return GroupResponses.json(
                200, all.stream().mapToLong(GroupDescription::logIndex).max().orElse(0), out -> {
                    out.writeStartObject();
                    write(
                            out,
                            all.stream()
                                    .filter(group -> visible.test(group.group().name()))
                                    .toList());
                    out.writeEndObject();
                });
    }

    private Response page(GroupCatalog.Query query, Predicate<String> visible) {
        GroupCatalog.Page page = groups.catalog().page(query, visible);
        int next = query.skip() + query.limit();
        return GroupResponses.json(200, page.logIndex(), out -> {
            out.writeStartObject();
            write(out, page.groups());
            out.writeNumberField("total", page.total());
            out.writeObjectField("next", next < page.total() ? next : null);
            out.writeEndObject();
        });
    }

    private void write(JsonGenerator out, List<GroupDescription> described) throws IOException {
        out.writeArrayFieldStart("groups");
        for (GroupDescription group : described) {
            GroupResponses.writeDescribed(out, group, backfills, activity);
        }
        out.writeEndArray();
    }

    private static GroupCatalog.Query query(Request request) {
        String sort = request.query("sort").orElse("name");
        if (!sort.matches("name|backlog")) {
            throw HttpFailure.invalid("expected name or backlog for 'sort'");
        }
        Optional<GroupDelivery> delivery = request.query("delivery")
                .map(word -> Stream.of(GroupDelivery.values())
                        .filter(one -> one.word().equals(word))
                        .findFirst()
                        .orElseThrow(
                                () -> HttpFailure.invalid("expected pull, webhook, sink or pulse for 'delivery'")));
        return new GroupCatalog.Query(
                request.query("search").orElse(""),
                request.query("stream").map(name -> GroupNames.checked(name, "stream")),
                delivery,
                sort.equals("backlog"),
                number(request, "skip", 0, MAX_SKIP).orElse(0),
                number(request, "limit", 1, MAX_LIMIT).orElse(DEFAULT_LIMIT));
    }

    private static Optional<Integer> number(Request request, String name, int min, int max) {
        return request.query(name).map(text -> {
            int number = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
            if (number < min || number > max) {
                throw HttpFailure.invalid("expected " + min + " to " + max + " for '" + name + "'");
            }
            return number;
        });
    }
}
