package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.config.ConnectionString;
import dev.penstock.base.config.SourceSettings;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.engine.resources.StoredValues;
import dev.penstock.broker.features.sources.AddedTableRecipients;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.NewSource;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.features.sources.SourceSetups;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.replicator.postgres.publication.ColumnList;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The section {@code sources} of a resource file. Of the source in the nodes' configuration it has only a {@link ConfiguredEntry}. */
public record SourceResources(AppliedState state, SourceService sources, FilterCheck publications, StoredValues values)
        implements ResourceStore {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** An export is needed most when a database is lost. */
    private static final long LISTING_TIMEOUT_SECONDS = 5;

    private static final List<Setting<?>> MEMBERS = List.of(
            Member.of(
                            "name",
                            Member.text(name -> GroupNames.checked(name, "source")),
                            "The name of the source and of its stream.")
                    .required(),
            Member.of(
                    "url",
                    Member.text(url -> SourceSetups.connection(url).url().text()),
                    "The connection string. It is required, unless the source is that of the nodes' configuration."),
            Member.of("password", ValueType.text("PASSWORD"), "The password of the role.")
                    .secret(),
            Member.of(
                    "password_file",
                    ValueType.text("NAME"),
                    "The name of a file with the password in node.secrets_dir of each node."),
            Member.of(
                    "slot",
                    Member.matching(SourceSettings.SLOT, SourceSettings.SLOT_IN_WORDS),
                    "The slot, which is adopted if it exists. By default, a new slot penstock_NAME."),
            Member.of(
                            "publication",
                            Member.matching(SourceSettings.PUBLICATION, SourceSettings.PUBLICATION_IN_WORDS),
                            "The publication.")
                    .byDefault(SourceSetups.DEFAULT_NAME),
            Member.of(
                            "tables",
                            Member.set(0, SourceRequests.MAX_TABLES, table -> table),
                            "The tables and patterns that the source stores. Those that the publication lacks are added to it.")
                    .byDefault(Member.array(List.of())),
            ConfiguredEntry.ADDED_TABLES,
            ExcludedColumnsMember.SETTING,
            OldValuesMember.SETTING);

    public static final ResourceDefinition DEFINITION = new ResourceDefinition() {
        @Override
        public List<Setting<?>> members(JsonNode source) {
            return Setting.joined(MEMBERS, CaptureSettings.AS_NEW);
        }

        @Override
        public void normalize(ObjectNode source) {
            if (!source.hasNonNull("url") || source.hasNonNull("password") || source.hasNonNull("password_file")) {
                return;
            }
            ConnectionString url = ConnectionString.parse(source.path("url").asText());
            if (url.hasPlaceholder()) {
                source.set("password", Resource.STORED);
            } else if (!url.password().isEmpty()) {
                source.put("password", url.password());
            }
        }

        @Override
        public Map<String, String> defaults(JsonNode source, String defaultStream) {
            String name = source.path("name").asText();
            return GroupNames.isValid(name) && source.hasNonNull("url")
                    ? Map.of("slot", SourceSetups.defaultSlot(name))
                    : Map.of();
        }
    };

    @Override
    public List<ObjectNode> read() {
        List<AddedSource> added;
        List<SourceState> all;
        try (MachineView view = state.openView()) {
            added = view.addedSources();
            all = view.sources();
        }
        // The consumers of a configured source need today's names too.
        List<String> configured = sources.configuredNames();
        all.stream().map(SourceState::name).filter(configured::contains).forEach(publications::awaitRefresh);
        return Stream.concat(
                        configured.stream()
                                .map(name -> Member.object()
                                        .put("name", name)
                                        .<ObjectNode>set(
                                                OldValuesMember.NAME,
                                                oldValues().read(name))),
                        added.stream()
                                .filter(source -> !configured.contains(source.name()))
                                .map(this::members))
                .toList();
    }

    private ObjectNode members(AddedSource source) {
        SourceSetup setup = source.setup();
        ObjectNode members = Member.object()
                .put("name", source.name())
                .put("url", setup.url())
                .put("slot", setup.slot())
                .put("publication", setup.publication());
        members.set("tables", Member.array(new TablesMember(sources, publications).read(source)));
        members.set(OldValuesMember.NAME, oldValues().read(source.name()));
        if (!setup.passwordFile().isEmpty()) {
            members.put("password_file", setup.passwordFile());
        }
        values.putSecret(
                members, "password", setup.password(), (key, stored) -> key.decryptPassword(source.name(), stored));
        values.putSettings(
                members, CaptureSettings.ALL, CaptureSettings.owner(source.name()), CaptureSettings.of(source));
        return members;
    }

    @Override
    public Resource exported(Resource stored) {
        ObjectNode members = stored.members().deepCopy();
        boolean isConfigured = sources.isConfigured(stored.name());
        SourceDefinition definition = sources.definitionOf(stored.name());
        members.set(ExcludedColumnsMember.NAME, ExcludedColumnsMember.stored(definition));
        if (isConfigured) {
            members.set(ConfiguredEntry.ADDED, Member.array(definition.addedTables()));
        }
        try {
            ColumnList.Listing listing =
                    soon(sources.doctor().listing(stored.name())).orElse(null);
            if (listing != null && isConfigured) {
                members.set(
                        ConfiguredEntry.ADDED,
                        Member.array(soon(sources.tables().beyondOwnList(stored.name()))));
            } else if (listing != null) {
                members.set("tables", Member.array(TablesMember.exported(stored.texts("tables"), listing)));
            }
            if (listing != null && !(isConfigured && definition.excluded().isEmpty())) {
                members.set(ExcludedColumnsMember.NAME, ExcludedColumnsMember.json(listing.excluded()));
            }
        } catch (CompletionException unreachable) {
            // The file would create the publication of an added source, without the column lists that it may have.
            if (!isConfigured) {
                members.set(ExcludedColumnsMember.NAME, ExcludedColumnsMember.UNKNOWN);
            }
        }
        return stored.with(members);
    }

    private static <T> T soon(CompletableFuture<T> ofDatabase) {
        return ofDatabase.orTimeout(LISTING_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** A file need not name the tables that the publication has gained in another way, or the defaults that the source was created with. */
    @Override
    public Resource comparedWith(Resource wanted, Resource stored) {
        Resource present = oldValues().comparedWith(wanted, stored);
        Set<String> named = new HashSet<>(wanted.texts("tables"));
        sources.setupOf(present.name()).ifPresent(setup -> named.addAll(setup.tables()));
        ObjectNode members = present.members().deepCopy();
        keptDefaults(wanted).forEach(name -> members.set(name, wanted.members().get(name)));
        members.set(
                "tables",
                Member.array(
                        present.texts("tables").stream().filter(named::contains).toList()));
        if (sources.isConfigured(present.name())) {
            members.set(ConfiguredEntry.ADDED, Member.array(configured().present(wanted)));
        }
        if (Stream.of("tables", ExcludedColumnsMember.NAME)
                .allMatch(name -> members.path(name).equals(wanted.members().path(name)))) {
            return present.with(members);
        }
        Resource exported = exported(present);
        members.set(
                ExcludedColumnsMember.NAME,
                (ExcludedColumnsMember.isMet(wanted, exported, sources.definitionOf(present.name()))
                                ? wanted
                                : exported)
                        .members()
                        .get(ExcludedColumnsMember.NAME));
        return present.with(members).agreeingWith(wanted, exported);
    }

    @Override
    public void check(Change change, Checks checks) {
        Resource source = change.resource();
        if (source.named().contains("url")) {
            checks.require(
                    source.texts(ConfiguredEntry.ADDED).isEmpty(),
                    ConfiguredEntry.ADDED,
                    "this is only for the source of the nodes' configuration; name these tables in 'tables'");
            checks.warn(sources.preview(described(source), newTables(change)).join());
        } else if (!configured().check(change, checks)) {
            return;
        }
        checks.require(
                newTables(change).isEmpty()
                        || !change.resource()
                                .members()
                                .path(ExcludedColumnsMember.NAME)
                                .equals(ExcludedColumnsMember.UNKNOWN),
                ExcludedColumnsMember.NAME,
                "the database did not respond when this file was exported; list the columns that must not be published, or remove this member if there are none");
        checks.attempt(ExcludedColumnsMember.NAME, () -> leaveOutColumns(change, true));
        checks.attempt(OldValuesMember.NAME, () -> oldValues().check(change, described(change.resource()), checks));
        if (change.sets(ExcludedColumnsMember.NAME)) {
            checkReaders(change.resource(), checks);
        }
    }

    /** A consumer that the plan changes is checked when it is written, which is after the source. */
    private void checkReaders(Resource source, Checks checks) {
        ExcludedColumnsMember.of(source).forEach((table, columns) -> {
            List<Hazard> readers = publications.ofExclusion(
                    source.name(), TableName.parse(table), columns, name -> !checks.isChanged(Kind.GROUP, name));
            if (!readers.isEmpty()) {
                checks.refuse(ExcludedColumnsMember.NAME, Refused.of(readers, "Or keep the column."));
            }
        });
    }

    private void leaveOutColumns(Change change, boolean dryRun) {
        if (change.sets(ExcludedColumnsMember.NAME)) {
            Map<TableName, List<String>> columns = new HashMap<>();
            ExcludedColumnsMember.of(change.resource())
                    .forEach((table, names) -> columns.put(TableName.parse(table), names));
            sources.columns()
                    .exclude(described(change.resource()), columns, dryRun)
                    .join();
        }
    }

    @Override
    public List<String> effects(Change change) {
        return Stream.concat(ownEffects(change).stream(), recipients(change).stream())
                .toList();
    }

    /** The source is written first, so a webhook or a sink counts as it is stored, even if the plan changes it too. */
    private List<String> recipients(Change change) {
        if (change.action() == Change.Action.DELETE) {
            return List.of();
        }
        Resource source = change.resource();
        List<String> added = new ArrayList<>(newTables(change));
        if (change.sets("tables")
                && source.named().contains("url")
                && source.texts("tables").isEmpty()) {
            added.add(TablePattern.ALL);
        }
        if (!change.creates()) {
            added.addAll(ConfiguredEntry.missing(change));
        }
        try (MachineView view = state.openView()) {
            return StoredSink.all(view).stream()
                    .filter(sink -> sink.stream().equals(source.name()))
                    .sorted(Comparator.comparing(StoredSink::name))
                    .flatMap(sink -> AddedTableRecipients.notice(
                            sink.kind().delivery().word() + " " + sink.name(),
                            sink.group().config().filter(),
                            added)
                            .stream())
                    .toList();
        }
    }

    private static List<String> ownEffects(Change change) {
        String slot = change.resource().text("slot");
        return switch (change.action()) {
            case CREATE, REPLACE ->
                List.of("Postgres retains WAL for the slot " + slot + " until Penstock has read it.");
            case UPDATE ->
                change.effectsOfMembers(member -> switch (member) {
                    case "tables" ->
                        change.resource().texts("tables").isEmpty()
                                ? "The source stores its whole publication, also the tables that are taken out."
                                : "The source stores new tables, which are added to the publication, and stops storing those that are taken out.";
                    case ConfiguredEntry.ADDED ->
                        "The source stores these tables too, which are added to the publication.";
                    case ExcludedColumnsMember.NAME ->
                        "The source stores no further value of these columns. A column that is excluded stays so.";
                    case OldValuesMember.NAME -> OldValuesMember.EFFECT;
                    default -> "The source connects again, and continues at its position.";
                });
            case DELETE ->
                List.of("Its stream stays. The slot " + slot + " stays too, and retains WAL until you drop it.");
        };
    }

    @Override
    public void write(Change change, Run run) {
        Resource source = change.resource();
        oldValues().write(change, described(source), () -> writeSource(change, run));
        if (!change.creates()) {
            publications.awaitRefresh(source.name());
        }
    }

    private void writeSource(Change change, Run run) {
        Resource source = change.resource();
        leaveOutColumns(change, false);
        if (sources.isConfigured(source.name())) {
            configured().write(change);
        } else if (run.unattended() && source.named().contains("slot")) {
            sources.addUnattended(described(source), newTables(change)).join();
        } else {
            sources.replace(described(source), newTables(change)).join();
        }
    }

    private ConfiguredEntry configured() {
        return new ConfiguredEntry(sources, publications);
    }

    private OldValuesMember oldValues() {
        return new OldValuesMember(sources.oldValues(), publications);
    }

    @Override
    public void delete(Resource source) {
        sources.remove(source.name(), false).join();
    }

    /** Only a source whose slot the file names may adopt a slot that exists. */
    private static NewSource described(Resource source) {
        if (!source.named().contains("url")) {
            return ConfiguredEntry.described(source);
        }
        ObjectNode members = source.members().deepCopy();
        keptDefaults(source).forEach(members::remove);
        if (!source.named().contains("slot")) {
            members.remove("slot");
        }
        return RecordReader.readPart(SourceRequests.Connection.class, members)
                .toSource(GroupNames.checked(source.name(), "source"));
    }

    /** Returns the settings that the file leaves out, and that only a creation fills in. */
    private static Stream<String> keptDefaults(Resource source) {
        return CaptureSettings.OF_NEW_SOURCE.byName().keySet().stream()
                .filter(name -> !source.named().contains(name));
    }

    /** Returns the tables that a change adds to a source. Its others may have been dropped since. */
    private static List<String> newTables(Change change) {
        Set<String> known =
                Set.copyOf(change.before().map(before -> before.texts("tables")).orElse(List.of()));
        return change.resource().texts("tables").stream()
                .filter(table -> !known.contains(table))
                .toList();
    }

    /** A new source has a stream once the leader has reached its database, and its tables are known a little later. */
    public void await(String name, boolean needsTables, Run run) {
        while (!isOpen(name, needsTables)) {
            if (run.isLate().getAsBoolean()) {
                throw new Refused(
                        ErrorCode.SOURCE_UNAVAILABLE,
                        "the source '" + name + "' is not read yet; 'penstock sources ls' says why");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private boolean isOpen(String name, boolean needsTables) {
        try (MachineView view = state.openView()) {
            boolean isRead = sources.configOf(name).isPresent()
                    && !view.takeover().paused()
                    && !view.pausedSources().contains(name);
            return !isRead
                    || (view.source(name)
                                    .filter(source -> source.phase() != SourceState.Phase.INTENT)
                                    .isPresent()
                            && (!needsTables || publications.knowsTables(name)));
        }
    }
}
