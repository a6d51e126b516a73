package dev.penstock.sinks.types.search;

import dev.penstock.base.httpclient.EndpointAddress;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.OpenRanges;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and corrects the indexes of a search sink for a comparison. For one thread. */
final class SearchCopy implements Copy {

    /** The index with a document for each index that a sink has written. */
    private static final String SIGNATURES = "penstock_signatures";

    private static final int READ_DOCUMENTS = 500;
    private static final int READ_BYTES = 4 << 20;
    private static final int READ_ONE_BYTES = 32 << 20;

    private final URI endpoint;
    private final Api api;
    private final SearchServer server;
    private final IndexReader reader;
    private final EventChanges mapper;
    private final Lock writes;
    private final DocumentDigests digests;
    private final Map<String, IndexReader.Layout> layouts = new HashMap<>();
    private final Map<Integer, Set<String>> floats = new HashMap<>();
    /** The ids of the tables whose rows this instance has written, by their indexes. */
    private final Map<String, Set<Integer>> written = new HashMap<>();

    private SourceTables cluster = SourceTables.NONE;

    /** @param writes the lock that the sink holds during each of its requests */
    SearchCopy(URI endpoint, Api api, SearchServer server, EventChanges mapper, Lock writes) {
        this.endpoint = endpoint;
        this.api = api;
        this.server = server;
        this.reader = server.reader();
        this.mapper = mapper;
        this.writes = writes;
        this.digests = new DocumentDigests(server instanceof Typesense);
    }

    @Override
    public String identity() {
        EndpointAddress address = EndpointAddress.of(endpoint);
        return address.origin().toLowerCase(Locale.ROOT).replace("//localhost", "//127.0.0.1")
                + endpoint.getRawPath().replaceFirst("/+$", "");
    }

    @Override
    public Optional<String> home(SinkEvent sample) {
        try {
            return Optional.of(mapper.index(sample));
        } catch (InvalidEventException dependsOnTheRow) {
            return Optional.empty();
        }
    }

    @Override
    public List<Row> rows(List<SinkEvent> events) {
        return events.stream()
                .map(event -> {
                    Change.Write write = write(event);
                    Address address = write.address();
                    JsonDocument document = layout(address.index())
                            .idField()
                            .map(field -> Documents.withId(write.document(), field, address.id()))
                            .orElse(write.document());
                    return new Row(
                            event,
                            new Place(address.index(), address.id()),
                            digests(
                                    JsonSlice.of(JsonList.lines(List.of(document)))
                                            .trimmed(),
                                    address.index(),
                                    event));
                })
                .toList();
    }

    private Change.Write write(SinkEvent event) {
        return (Change.Write) mapper.of(event).get(0);
    }

    private Map<String, Long> digests(JsonSlice document, String index, SinkEvent event) {
        Map<String, Long> fields =
                digests.of(document, event.version().map(this::floats).orElse(Set.of()));
        layout(index).idField().ifPresent(fields::remove);
        fields.keySet().removeIf(layout(index).isServers());
        return fields;
    }

    private Set<String> floats(TableVersion version) {
        return floats.computeIfAbsent(
                version.number(),
                first -> mapper
                        .mapping()
                        .layout()
                        .apply(version.columns().stream().map(TableColumn::name).toList())
                        .entrySet()
                        .stream()
                        .flatMap(field -> version.column(field.getValue()).stream()
                                .flatMap(column -> floats(String.join(".", field.getKey()), column)))
                        .collect(Collectors.toSet()));
    }

    private Stream<String> floats(String path, TableColumn column) {
        Field.Kind kind = Field.Kind.of(column.type());
        boolean mayBeVector = server instanceof Elasticsearch && Field.isArrayOfFloats(column.type());
        return kind == Field.Kind.VECTOR || mayBeVector || (kind == Field.Kind.DECIMAL && server instanceof Typesense)
                ? Stream.of(path)
                : column.type().members().stream().flatMap(member -> floats(path + "." + member.name(), member));
    }

    private IndexReader.Layout layout(String index) {
        return layouts.computeIfAbsent(index, first -> request(() -> reader.layout(index)));
    }

    @Override
    public Map<Place, Map<String, Long>> stored(List<Row> rows) {
        Map<Place, Row> byPlace = rows.stream().collect(Collectors.toMap(Row::place, row -> row, (one, other) -> one));
        Map<Place, Map<String, Long>> stored = new HashMap<>();
        read(byPlace.keySet(), (place, found) -> {
            Row row = Objects.requireNonNull(byPlace.get(place));
            Map<String, Long> fields = digests(found.document().slice(), place.target(), row.event());
            if (!fields.equals(row.digests())) {
                digests.near(
                                write(row.event()).document().slice(),
                                found.document().slice(),
                                row.event().version().map(this::floats).orElse(Set.of()))
                        .forEach(fields::replace);
            }
            if (layout(place.target()).addsFields()) {
                fields.keySet().retainAll(row.digests().keySet());
            }
            stored.put(place, fields);
        });
        return stored;
    }

    private void read(Collection<Place> places, BiConsumer<Place, SearchServer.Stored> found) {
        for (List<Address> all : places.stream()
                .map(SearchCopy::address)
                .collect(Collectors.groupingBy(Address::index))
                .values()) {
            for (int from = 0; from < all.size(); from += READ_DOCUMENTS) {
                halving(
                        all.subList(from, Math.min(all.size(), from + READ_DOCUMENTS)),
                        some -> reader.read(some, some.size() == 1 ? READ_ONE_BYTES : READ_BYTES)
                                .forEach((address, document) ->
                                        found.accept(new Place(address.index(), address.id()), document)));
            }
        }
    }

    @Override
    public String target(SinkEvent event) {
        return mapper.index(event);
    }

    @Override
    public boolean isEmpty(String target) {
        try {
            list(target, Optional.empty(), first -> {
                throw new CancellationException();
            });
            return true;
        } catch (CancellationException atTheFirst) {
            return false;
        }
    }

    /** Elasticsearch needs none, because its indexes name the stream whose offsets their versions are. */
    @Override
    public String signature(String target) {
        Address address = signatureOf(target);
        return server.hasVersions()
                ? ""
                : request(() -> Optional.ofNullable(
                                server.read(List.of(address), READ_BYTES).get(address)))
                        .map(found -> Documents.parseShort(found.document().member("signature"))
                                .asText())
                        .orElse("");
    }

    @Override
    public void sign(String target, String signature) {
        if (!server.hasVersions()) {
            Address address = signatureOf(target);
            byte[] json = Documents.empty()
                    .put("index", target)
                    .put("signature", signature)
                    .toString()
                    .getBytes(StandardCharsets.UTF_8);
            server.begin("", Set.of(), index -> {});
            List<Outcome> unused = request(() ->
                    server.write(List.of(new Change.Write(0, address, JsonDocument.of(json), List.of(), address))));
        }
    }

    private static Address signatureOf(String index) {
        return new Address(SIGNATURES, Digests.md5Hex(index.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void list(String target, Optional<OpenRanges> within, Consumer<String> ids) {
        List<Place> page = new ArrayList<>();
        halving(
                List.of(target),
                one -> reader.list(
                        target,
                        within.isEmpty()
                                ? ids
                                : id -> {
                                    page.add(new Place(target, id));
                                    if (page.size() == READ_DOCUMENTS) {
                                        select(page, within.get(), ids);
                                    }
                                }));
        within.ifPresent(ranges -> select(page, ranges, ids));
    }

    /** Reads the documents, because an id may be a digest of the key. Empties the page. */
    private void select(List<Place> page, OpenRanges ranges, Consumer<String> ids) {
        String column = ranges.column().name();
        read(page, (place, found) -> {
            JsonSlice value = found.document().slice().member(column);
            if (value.isNull()
                    || mapper.mapping().body().isPresent()
                    || layout(place.target()).addsFields()
                    || layout(place.target()).idField().equals(Optional.of(column))) {
                throw new OpenRanges.Undecided();
            }
            if (ranges.contains(value.text())) {
                ids.accept(place.id());
            }
        });
        page.clear();
    }

    /** No comparison looks at the types of fields. */
    @Override
    public boolean disproves(Failure staleReason) {
        return staleReason.code() != Failure.Code.FIELD_TYPES;
    }

    @Override
    public boolean prepare(SinkBatch of, List<SinkEvent> samples) {
        cluster = of.tables();
        return true;
    }

    @Override
    public void repair(Supplier<Repair> wanted) {
        writes.lock();
        try {
            Repair repair = wanted.get();
            List<Change> changes = changes(repair);
            boolean unused = request(() -> declare(repair));
            changes.stream()
                    .collect(Collectors.groupingBy(server::requestOf))
                    .values()
                    .forEach(all -> halving(all, some -> {
                        for (Outcome outcome : server.write(some)) {
                            if (!outcome.isAccepted()) {
                                throw new RequestFailed(outcome);
                            }
                        }
                    }));
            for (Row row : repair.writes()) {
                Set<Integer> tables = written.computeIfAbsent(row.place().target(), first -> new HashSet<>());
                row.event().version().map(TableVersion::tableId).ifPresent(tables::add);
            }
        } finally {
            writes.unlock();
        }
    }

    /** The cluster learns of the progress of a pass only some time later. */
    private void reportMissing(String index) {
        cluster.reportMissingTarget(index);
        cluster.invalidate(written.getOrDefault(index, Set.of()).stream()
                .map(id ->
                        new SourceTables.Stale(id, "its index was deleted during a repair", SourceTables.Surplus.NONE))
                .toList());
    }

    private boolean declare(Repair repair) {
        server.begin(
                repair.stream(),
                repair.writes().stream().map(row -> row.place().target()).collect(Collectors.toSet()),
                this::reportMissing);
        Set<Object> declared = new HashSet<>();
        for (Row row : repair.writes()) {
            row.event()
                    .version()
                    .filter(version -> declared.add(List.of(row.place().target(), version.number())))
                    .ifPresent(version -> server.declare(row.place().target(), Field.of(version, mapper.mapping())));
        }
        return true;
    }

    /** Whoever edits a document raises its version, which can then be above the end of the log. */
    private List<Change> changes(Repair repair) {
        Map<Place, Long> versions = new HashMap<>();
        if (server.hasVersions()) {
            read(
                    Stream.concat(
                                    repair.deletes().stream(),
                                    repair.writes().stream().map(Row::place))
                            .toList(),
                    (place, found) -> versions.put(
                            place, Math.max(repair.offset(), found.offset().orElse(0))));
        }
        Map<Place, Change> changes = new LinkedHashMap<>();
        for (Place place : repair.deletes()) {
            // Typesense deletes by a filter, in which another writer's id could select other documents.
            if (server instanceof Typesense && !mapper.names().isId().test(place.id())) {
                throw new InvalidEventException(
                        "the id has characters that the sink never writes; delete this document yourself");
            }
            changes.put(place, new Change.Delete(versions.getOrDefault(place, repair.offset()), address(place)));
        }
        for (Row row : repair.writes()) {
            Address address = address(row.place());
            changes.put(
                    row.place(),
                    new Change.Write(
                            versions.getOrDefault(row.place(), repair.offset()),
                            address,
                            write(row.event()).document(),
                            List.of(),
                            address));
        }
        return List.copyOf(changes.values());
    }

    private static Address address(Place place) {
        return new Address(place.target(), place.id());
    }

    private <T> void halving(List<T> items, Consumer<List<T>> request) {
        try {
            api.startTimeout();
            request.accept(items);
        } catch (RequestFailed failed) {
            if (items.size() == 1 || failed.outcome.fault() != Outcome.Fault.BATCH_SIZE) {
                throw translated(failed);
            }
            halving(items.subList(0, items.size() / 2), request);
            halving(items.subList(items.size() / 2, items.size()), request);
        }
    }

    private <T> T request(Supplier<T> request) {
        try {
            api.startTimeout();
            return request.get();
        } catch (RequestFailed failed) {
            throw translated(failed);
        }
    }

    private static RuntimeException translated(RequestFailed failed) {
        return Statuses.blamesDocuments(failed.outcome)
                ? new InvalidEventException(failed.outcome.reason())
                : new Failed(failed.outcome);
    }

    @Override
    public void close() {}
}
