package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.engine.settings.SettingCodec;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter.Updated;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.model.GroupChange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code PATCH /v1/groups/{group}}, {@code POST …/pause} and {@code …/resume}: the members named, or the pause. */
public final class UpdateGroup implements RouteHandler {

    private final GroupService groups;
    private final FilterCheck check;
    private final SettingCodec codec;
    private final ReaderPool readers;

    public UpdateGroup(GroupService groups, FilterCheck check, SettingCodec codec, ReaderPool readers) {
        this.check = check;
        this.groups = groups;
        this.codec = codec;
        this.readers = readers;
    }

    public static RouteHandler pause(GroupService groups, boolean paused) {
        return exchange -> {
            exchange.request().onlyQuery();
            String name = GroupNames.ofGroup(exchange);
            JsonMembers.ofBody(exchange.request()).end();
            return groups.update(name, new GroupChange.Builder().paused(paused).build())
                    .thenApply(updated -> render(groups, updated, List.of()));
        };
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        String name = GroupNames.ofGroup(exchange);
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        Optional<String> ordering = members.word("ordering", "none", "key");
        GroupChange change = GroupMembers.read(members, codec, name, groups.state(name));
        members.end();
        change.deadLetterGroup().ifPresent(target -> CreateGroup.checkDeadLetterGroup(groups, name, target));
        CompletableFuture<Updated> updated = ordering.isEmpty()
                ? groups.update(name, change)
                : readers.read(() -> groups.describe(name)).thenCompose(found -> {
                    checkOrdering(found, ordering.get());
                    return groups.update(name, change);
                });
        boolean hasFilter = members.has("filter");
        return updated.thenCompose(done -> hasFilter
                        ? check.refresh(done.stream()).thenApply(refreshed -> done)
                        : CompletableFuture.completedFuture(done))
                .thenApplyAsync(
                        done -> render(groups, done, check.warnings(done.group(), done.stream())), exchange.executor());
    }

    /** Stored rows of unsettled messages depend on the ordering. */
    private static void checkOrdering(GroupDescription found, String wanted) {
        if (!wanted.equals(GroupResponses.word(found.group().config().ordering()))) {
            throw HttpFailure.invalid(
                    "expected no other 'ordering': it cannot be changed; create another group and seek it where this one is");
        }
    }

    private static Response render(GroupService groups, Updated updated, List<Warning> warnings) {
        return GroupResponses.json(200, updated.logIndex(), out -> {
            out.writeStartObject();
            GroupResponses.writeConfiguration(
                    out, updated.group(), updated.stream(), groups.numberingOf(updated.group()));
            out.writeStringField("delivery", groups.deliveryOf(updated.group()).word());
            GroupResponses.writeState(out, updated.group());
            GroupResponses.writeWarnings(out, warnings);
            out.writeEndObject();
        });
    }
}
