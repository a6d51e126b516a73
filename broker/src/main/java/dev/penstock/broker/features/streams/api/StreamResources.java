package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.Streams;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.base.text.DurationText;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.features.sources.api.SourceResources;
import dev.penstock.broker.features.streams.StreamRetention;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Retention;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The section {@code streams} of a resource file, which sets their retention. */
public record StreamResources(AppliedState state, StreamRetention retention, SourceResources sources)
        implements ResourceStore {

    private static final List<Setting<?>> MEMBERS = List.of(
            Member.of(
                            "name",
                            Member.text(name -> GroupNames.checked(name, "stream")),
                            "The name of the stream's source.")
                    .required(),
            Member.of(
                            "retention",
                            ValueType.json(RetentionLimits.class, StreamResources::readRetention, value -> value),
                            "The limits of the stream. {} keeps everything.")
                    .required());

    public static final ResourceDefinition DEFINITION = resource -> MEMBERS;

    @Override
    public List<ObjectNode> read() {
        try (MachineView view = state.openView()) {
            return Streams.withSource(view).stream()
                    .<ObjectNode>map(stream -> Member.object()
                            .put("name", stream.name())
                            .set(
                                    "retention",
                                    json(stream.retention(), view.trims().diskShare(stream.id()))))
                    .toList();
        }
    }

    @Override
    public void check(Change change, Checks checks) {}

    @Override
    public List<String> effects(Change change) {
        JsonNode limits = change.resource().members().path("retention");
        return !change.creates() && (limits.has("time") || limits.has("bytes"))
                ? List.of("Events beyond these limits are deleted, even if a group has not acknowledged them.")
                : List.of();
    }

    @Override
    public void write(Change change, Run run) {
        Resource stream = change.resource();
        sources.await(stream.name(), false, run);
        RetentionLimits wanted = limits(stream.members().path("retention"));
        retention.set(stream.name(), wanted.retention(), wanted.percent()).join();
    }

    @Override
    public void delete(Resource stream) {
        throw new IllegalStateException("expected no plan that deletes a stream");
    }

    private static ObjectNode json(Retention limits, int diskShare) {
        ObjectNode json = Member.object();
        if (limits.ageMillis() > 0) {
            long day = TimeUnit.DAYS.toMillis(1);
            json.put(
                    "time",
                    limits.ageMillis() % day == 0
                            ? limits.ageMillis() / day + "d"
                            : DurationText.ofMillis(limits.ageMillis()));
        }
        if (limits.bytes() > 0) {
            json.put("bytes", size(limits.bytes()));
        }
        if (limits.holdBytes() > 0) {
            json.put("hold_bytes", size(limits.holdBytes()));
        }
        return diskShare == DiskShare.NONE ? json : json.put("disk_share", diskShare);
    }

    private static String size(long bytes) {
        List<String> units = List.of("B", "KiB", "MiB", "GiB", "TiB");
        int unit = Math.min(units.size() - 1, Long.numberOfTrailingZeros(bytes) / 10);
        return (bytes >> (10 * unit)) + units.get(unit);
    }

    private static RetentionLimits limits(JsonNode json) {
        return json.isEmpty()
                ? RetentionLimits.NONE
                : RecordReader.read(RetentionLimits.class, json, "retention").checked();
    }

    private static JsonNode readRetention(JsonNode value, String name) {
        ValueType.require(value.isObject(), "limits such as {time: 7d}, or {} to keep everything,", name);
        RetentionLimits wanted = limits(value);
        return json(wanted.retention(), wanted.percent());
    }
}
