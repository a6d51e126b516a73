package dev.penstock.broker.features.groups.api;

import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.warnings.ActionAdvice;
import dev.penstock.broker.features.streams.api.StreamSelection;
import dev.penstock.broker.features.streams.api.TransformMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Reads the publication again before a request with a filter or a transform is handled, so that its warnings are current, and
 * refuses a transform with a wrong name.
 *
 * @param isOfSinks any setting of a sink may be an expression, so the publication is read for each of its requests
 */
public record FreshPublication(FilterCheck check, DefaultStream defaultStream, boolean isOfSinks) {

    /** The members of a change that can bring a risk. */
    private static final List<String> CHECKED = List.of("filter", "transform", "remove_unmatched", "accept");

    /** @param handler of a body that may have {@code stream}, {@code filter}, {@code key_columns} and {@code transform} */
    public RouteHandler before(RouteHandler handler) {
        return before(handler, name -> Optional.empty());
    }

    /** @param groups by name. A request that repeats a group's transform is not refused after its tables have changed */
    public RouteHandler before(RouteHandler handler, Function<String, Optional<GroupState>> groups) {
        return StreamSelection.checkedBefore(
                exchange -> ActionAdvice.asksForRows(exchange.request().json())
                        ? advisingRead(handler, exchange)
                        : handler.handle(exchange),
                check,
                defaultStream,
                isOfSinks,
                (body, transform) -> !isNew(
                        transform,
                        Optional.ofNullable(body.path("name").textValue()).flatMap(groups)));
    }

    /**
     * @param parameter the parameter of the path that names the group
     * @param handler of a body that may change the group's {@code transform} and {@code filter}
     */
    public RouteHandler beforeChange(String parameter, GroupService groups, ReaderPool readers, RouteHandler handler) {
        return exchange -> {
            String name = GroupNames.checkedGroup(exchange.parameter(parameter));
            StreamSelection wanted = RecordReader.readPart(
                    StreamSelection.class,
                    PartialChange.completed(exchange.request().json(), groups.state(name)));
            Transform transform = wanted.shown();
            boolean isNew = isNew(transform, groups.state(name));
            if (!isOfSinks
                    && !isNew
                    && CHECKED.stream().noneMatch(exchange.request().json()::has)) {
                return handler.handle(exchange);
            }
            return readers.read(() -> groups.describe(name))
                    .thenCompose(found -> check.refresh(
                                    found.stream(),
                                    List.of(name, exchange.request().json()),
                                    exchange.waitForLook())
                            .thenApply(refreshed -> found))
                    .thenComposeAsync(
                            found -> {
                                EventFilter filter = wanted.filter()
                                        .orElse(found.group().config().filter());
                                if (isNew) {
                                    TransformMembers.requireNames(check, transform, filter, found.stream());
                                }
                                return handler.handle(exchange);
                            },
                            exchange.executor());
        };
    }

    private static CompletableFuture<Response> advisingRead(RouteHandler handler, Exchange exchange) {
        return CompletableFuture.completedFuture(exchange)
                .thenCompose(handler::handle)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure.getCause() instanceof Refused refused
                                ? refused.advising(ActionAdvice::withRead)
                                : failure));
    }

    private static boolean isNew(Transform transform, Optional<GroupState> group) {
        return !transform.isNone()
                && !group.map(known -> GroupSettings.transformOf(known.config()))
                        .equals(Optional.of(transform));
    }
}
