package dev.penstock.broker.features.archives.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.archives.FillService;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.features.streams.api.StreamApi;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.sinks.types.archive.ArchiveAccess;
import dev.penstock.storage.archive.FileName;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamName;
import dev.penstock.storage.model.StreamState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The routes that fill streams from archives. Thread-safe. */
public record FillApi(FillService fills, ReaderPool readers) {

    /** A plan lists the archive, and reads a few of its files. */
    private static final long PLAN_MILLIS = 90_000;

    static final class Label extends Codecs.Text {
        Label() {
            super(StreamName.LABEL, FillApi::checkedLabel);
        }
    }

    static final class Place extends SettingMembers.Given {
        Place() {
            super(ArchiveAccess.SETTINGS, false);
        }

        @Override
        public SettingValues read(JsonNode object, String name) {
            if (!object.isObject()) {
                throw HttpFailure.invalid("expected an object for '" + name + "'");
            }
            RecordReader.readBeside(None.class, object, List.copyOf(names(object)));
            return super.read(object, name);
        }
    }

    record NewFill(
            @Doc("The new stream has the name of the archived one, a dot, and this name.")
            @Default("replay")
            @As(Label.class)
            String name,

            @Doc("The sink of this cluster that writes the archive.") @As(GroupNames.OfGroup.class)
            Optional<String> sink,

            @Doc("Where the archive is, instead of `sink`.") @As(Place.class)
            Optional<SettingValues> archive,

            @Doc("The beginning of a history ID, if the archive has several.") @Range(max = 64)
            Optional<String> history,

            @Doc("The first event.") @Default("earliest") @As(StartPositions.class)
            StartPosition start,

            @Doc("The stream gets only the events before this position.") @Default("latest") @As(StartPositions.class)
            StartPosition until) {}

    record StreamFill(
            @Safe String stream,

            @Safe @Doc("The sink of this cluster that writes the archive, if there is one.")
            Optional<String> sink,

            @Safe @Words({"filling", "done"}) String state,

            @Safe @Doc("The first offset.") @As(Codecs.Offset.class)
            long start,

            @Safe
            @Doc("The offset after the last event, at which a reader returns to the live stream.")
            @As(Codecs.Offset.class)
            long until,

            @Safe @Doc("The number of events that the stream has got.")
            long events,

            @Safe @Doc("The number of events in the range.") long totalEvents,

            @Safe @Doc("Why the fill gets no further. It is tried again.") @Nullable
            Failure failure) {}

    record Fills(@Safe List<StreamFill> fills) {}

    public List<Route> routes() {
        return List.of(
                StreamApi.API
                        .route("POST", "/v1/fills", Access.admin())
                        .named("fillStream", "Create a stream, and fill it with a range of an archive.")
                        .body(NewFill.class)
                        .returns(
                                202,
                                StreamFill.class,
                                "The fill has begun, or a stream of this name has the same range.")
                        .fails(
                                ErrorCode.FILL_REFUSED,
                                ErrorCode.OFFSET_OUT_OF_RANGE,
                                ErrorCode.SOURCE_CONFLICT,
                                ErrorCode.UNKNOWN_GROUP,
                                ErrorCode.MASTER_KEY)
                        .handle(call -> begin(call.body()))
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> PLAN_MILLIS),
                StreamApi.API
                        .get("/v1/fills", Access.monitor())
                        .named("listFills", "List the streams that are filled from archives, with their progress.")
                        .returns(200, Fills.class, "The fills, complete ones included.")
                        .handle(call -> readers.read(() -> Reply.ok(new Fills(shown(stream -> true)))))
                        .onLeader(Repeat.SAFE));
    }

    private static String checkedLabel(String label) {
        if (!StreamName.filled("main", label).isValid() || label.startsWith(FillService.REPLAY_LABEL)) {
            throw HttpFailure.invalid(
                    "expected 1 to 40 letters, digits, '-' and '_' for 'name', and neither 'dead' nor the beginning '"
                            + FillService.REPLAY_LABEL + "', but got '"
                            + HttpFailure.shown(label) + "'");
        }
        return label;
    }

    private CompletableFuture<Reply<StreamFill>> begin(NewFill wanted) {
        if (wanted.sink.isPresent() == wanted.archive.isPresent()) {
            throw HttpFailure.invalid("expected either 'sink' or 'archive'");
        }
        return readers.read(() -> origin(wanted))
                .thenCompose(origin -> fills.begin(origin, wanted.name, wanted.start, wanted.until))
                .thenCompose(begun -> readers.read(() -> shown(stream -> stream.id() == begun.streamId()).stream()
                        .findFirst()
                        .map(fill -> Reply.of(202, fill).withLogIndex(begun.logIndex()))
                        .orElseThrow(
                                () -> new Refused(ErrorCode.SOURCE_CONFLICT, "the stream was deleted meanwhile"))));
    }

    private FillService.Origin origin(NewFill wanted) {
        FillService.Origin named = wanted.sink
                .map(fills::originOf)
                .orElseGet(() -> new FillService.Origin(wanted.archive.orElseThrow(), Optional.empty()));
        return new FillService.Origin(named.access(), wanted.history.or(named::history));
    }

    private List<StreamFill> shown(Predicate<StreamState> wanted) {
        try (MachineView view = fills.state().openView()) {
            return view.streams().stream()
                    .filter(wanted)
                    .flatMap(stream -> view.fill(stream).map(fill -> shown(view, stream, fill)).stream())
                    .toList();
        }
    }

    private static Optional<String> writerOf(MachineView view, Fill fill) {
        return view.history()
                .flatMap(cluster -> view.sinks().stream()
                        .filter(sink -> FileName.histories(cluster, sink.id()).contains(fill.history()))
                        .map(GroupState::name)
                        .findFirst());
    }

    private StreamFill shown(MachineView view, StreamState stream, Fill fill) {
        return new StreamFill(
                stream.name(),
                writerOf(view, fill),
                fill.isDone(stream) ? "done" : "filling",
                stream.shown(fill.from()),
                stream.shown(fill.to()),
                stream.end() - fill.from(),
                fill.to() - fill.from(),
                fills.task().failure(stream).orElse(null));
    }
}
