package dev.penstock.broker.cli.groups;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.broker.cli.common.OldValuesOption;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.cli.streams.EventOptions;
import dev.penstock.broker.cli.streams.TailCommand;
import dev.penstock.broker.features.destinations.SentTables;
import dev.penstock.broker.http.Json;
import dev.penstock.client.GroupSpec;
import dev.penstock.storage.model.EventFilter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for stream, start and filter of a new group. */
public final class NewGroupOptions {

    @Option(
            names = "--stream",
            paramLabel = "NAME",
            description = "Stream of the group. Default: the stream of the default source.")
    private String stream = "";

    @Mixin
    private final StartPositionOption position = new StartPositionOption();

    @Mixin
    private final EventOptions events = new EventOptions();

    @Option(
            names = "--where",
            paramLabel = "EXPRESSION",
            description = "Only events for which this filter is true. To test it first: penstock filters test.")
    private @Nullable String where;

    @Mixin
    private final OldValuesOption oldValues = new OldValuesOption();

    /** Sends the request that creates the group, with the offer of old values if it needs them. */
    public <T> T create(Session session, Supplier<T> request) {
        return oldValues.send(session, () -> stream.isEmpty() ? defaultSource(session) : stream, request);
    }

    /** A node chooses the source of its configuration, or else the only one, or else the one with the default name. */
    private static String defaultSource(Session session) {
        List<JsonNode> sources = Json.trustedObject(
                        session.client().json("/v1/sources").getBytes(StandardCharsets.UTF_8))
                .path("sources")
                .valueStream()
                .filter(source -> source.hasNonNull("origin"))
                .toList();
        return sources.stream()
                .filter(source ->
                        sources.size() == 1 || source.path("origin").asText().equals("configuration"))
                .map(source -> source.path("name").asText())
                .findFirst()
                .orElse(DefaultStream.MAIN);
    }

    /** Among several streams only the node knows the default, so a relative time needs the option. */
    String stream(Session session) {
        return stream.isEmpty() ? TailCommand.onlyOne(session.client().streams(), "--stream") : stream;
    }

    /** Returns whether the options leave the tables unnamed, which only a group may do. */
    public boolean lacksTables() {
        return SentTables.areUnnamed(new EventFilter(events.tables(), events.actions(), ""));
    }

    public GroupSpec of(String name, Session session) {
        return of(name, session, "latest");
    }

    public GroupSpec of(String name, Session session, String defaultStart) {
        GroupSpec group = GroupSpec.named(name)
                .from(StartPositionOption.parse(position.given().orElse(defaultStart), session, () -> stream(session)));
        group = events.narrow(stream.isEmpty() ? group : group.on(stream));
        return where == null ? group : group.matching(where);
    }
}
