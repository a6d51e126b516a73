package dev.penstock.sinks.types.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.ValueType;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings.Mode;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings.Option;
import dev.penstock.sinks.types.postgres.connection.PostgresUrl;
import dev.penstock.sinks.types.postgres.connection.Server;
import dev.penstock.sinks.types.postgres.source.PostgresSinkSource;
import dev.penstock.sinks.types.postgres.source.TransformedSource;
import dev.penstock.sinks.types.spi.CopySettings;
import dev.penstock.sinks.types.spi.CopyTraits;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.EventTexts;
import dev.penstock.sinks.types.spi.SharedTargets;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The sink that writes copies of tables, or an audit table, to a Postgres. */
public final class PostgresSinkType implements SinkType {

    private static final long BATCH_BYTES = 4 << 20;

    private static final Setting<String> DATABASE = Setting.tagged(
                    1,
                    Feature.SINKS,
                    "database",
                    ValueType.text("URL", PostgresUrl::check),
                    "The connection string, as the provider shows it. A password in it is moved to `password`.")
            .required()
            .as(Role.SERVER);

    private static final Setting<String> PASSWORD = Setting.tagged(
                    2,
                    Feature.SINKS,
                    "password",
                    ValueType.text("PASSWORD"),
                    "The password of the connection string's role.")
            .secret();

    private static final Setting<String> TLS_CA = Setting.tagged(
                    3,
                    Feature.SINKS,
                    "tls_ca",
                    ValueType.pem(),
                    "The authorities with which the server's certificate is verified.")
            .as(Role.HARMLESS);

    private static final Setting<String> WRITE_MODE = Setting.tagged(
                    4,
                    Feature.SINKS,
                    "write_mode",
                    ValueType.words("copy", "audit"),
                    "Whether the sink keeps a copy of each table, or appends each event to an audit table.")
            .byDefault("copy")
            .as(Role.PLACE)
            .safe();

    private static final Setting<String> TARGET_SCHEMA = Setting.tagged(
                    5,
                    Feature.SINKS,
                    "target_schema",
                    ValueType.text("SCHEMA", PostgresSinkType::checkSchema),
                    "The schema of all tables that the sink writes. Without it, a copy has the schema of its source, and all"
                            + " other tables are in `public`.")
            .as(Role.PLACE)
            .safe();

    private static final Setting<String> TARGET_TABLE = Setting.tagged(
                    6,
                    Feature.SINKS,
                    "target_table",
                    ValueType.text("EXPRESSION", (text, name) -> ValueExpression.compileText(text)),
                    "An expression for the name of an event's table, such as `'shop_' + metadata.table`. Without it, a copy has"
                            + " the name of its source, and the audit table is `penstock_audit`.")
            .as(Role.PLACE);

    private static final Setting<Boolean> CREATE_TABLES = flag(
                    7,
                    "create_tables",
                    "Whether the sink creates missing schemas, tables and columns, and makes the tables that it has created follow migrations. Otherwise it stops if one is missing.")
            .as(Role.HARMLESS);

    private static final Setting<Boolean> TRUNCATE = flag(
                    8,
                    "truncate",
                    "Whether a truncate at the source empties the copy. Otherwise the copy keeps its rows.")
            .as(Role.HARMLESS);

    private static final Setting<Boolean> SKIP_TRIGGERS = flag(
                    9,
                    "skip_triggers",
                    "Whether the sink writes without triggers and without checks of foreign keys, as a subscription does.")
            .as(Role.HARMLESS);

    private static final Setting<Boolean> APPLY_DROPS = Setting.tagged(
                    10,
                    Feature.MORE_SINK_SETTINGS,
                    "apply_drops",
                    ValueType.flag(),
                    "Whether a sink with `create_tables` drops the columns and tables that the source has dropped. Otherwise it keeps them.")
            .byDefault(false)
            .as(Role.HARMLESS)
            .safe();

    private static Setting<Boolean> flag(int tag, String name, String description) {
        return Setting.tagged(tag, Feature.SINKS, name, ValueType.flag(), description)
                .byDefault(false);
    }

    private static void checkSchema(String schema, String name) {
        ValueType.require(PostgresSettings.isName(schema), "a name of 1 to 63 bytes", name);
    }

    @Override
    public String name() {
        return "postgres";
    }

    @Override
    public String description() {
        return "Keeps copies of tables in a Postgres, or appends events to an audit table, exactly once.";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(
                DATABASE,
                PASSWORD,
                TLS_CA,
                WRITE_MODE,
                TARGET_SCHEMA,
                TARGET_TABLE,
                CopySettings.MIRROR,
                CREATE_TABLES,
                TRUNCATE,
                SKIP_TRIGGERS,
                APPLY_DROPS,
                CopySettings.VERIFY_EVERY,
                CopySettings.VERIFY_RATE,
                CopySettings.BACKGROUND_RATE,
                CopySettings.BACKGROUND_PAUSE);
    }

    @Override
    public Map<String, ValueExpression> expressions(Function<Setting<?>, Optional<?>> values) {
        Map<String, ValueExpression> all = new TreeMap<>(SinkType.super.expressions(values));
        if (values.apply(WRITE_MODE).filter("audit"::equals).isPresent()) {
            all.put("write_mode audit", ValueExpression.compile("changes"));
        }
        return all;
    }

    @Override
    public boolean readsLargeValues() {
        return true;
    }

    @Override
    public Optional<CopyTraits> copyTraits(TaggedFields settings) {
        boolean isMirror = CopySettings.isMirror(settings);
        return WRITE_MODE
                .in(settings)
                .filter("copy"::equals)
                .map(copy -> new CopyTraits(
                        isMirror, true, isMirror || TRUNCATE.in(settings).orElseThrow(), false, false));
    }

    @Override
    public boolean writesWholeTransactions() {
        return true;
    }

    @Override
    public boolean keepsEveryEvent(TaggedFields settings) {
        return copyTraits(settings).isEmpty();
    }

    @Override
    public void normalize(ObjectNode request) {
        JsonNode given = request.path(DATABASE.name());
        if (given.isTextual()) {
            PostgresUrl url = PostgresUrl.parse(given.textValue());
            request.put(DATABASE.name(), url.text());
            if (!url.password().isEmpty() && !request.hasNonNull(PASSWORD.name())) {
                request.put(PASSWORD.name(), url.password());
            }
        }
    }

    @Override
    public List<Hazard> hazards(SinkConfig config) {
        return isCopy(config) ? SharedTargets.of(config, TARGET_TABLE, Optional.empty()) : List.of();
    }

    @Override
    public boolean needsInspection(SinkConfig config) {
        return isCopy(config);
    }

    @Override
    public Destination destination(SinkConfig config, SinkPorts ports) {
        Mode mode = isCopy(config) ? Mode.COPY : Mode.AUDIT;
        Transform transform = GroupSettings.transformOf(config.group());
        checkGroup(config.group(), mode, transform);
        if (mode == Mode.AUDIT && config.get(CopySettings.MIRROR)) {
            throw new IllegalArgumentException("'mirror' applies only to the write_mode copy");
        }
        PostgresUrl url = PostgresUrl.parse(config.get(DATABASE));
        String password = config.find(PASSWORD).orElse("");
        Supplier<String> login = () -> ports.databasePassword().apply(url.text(), password);
        Server server = url.server(login, config.find(TLS_CA).orElse(""), ports.addresses());
        PostgresSettings settings = new PostgresSettings(
                config.name(),
                server,
                mode,
                config.find(TARGET_SCHEMA),
                config.find(TARGET_TABLE).map(text -> EventTexts.of(config, TARGET_TABLE, text)),
                options(config),
                config.timeoutMillis());
        Destination destination = new Destination(
                        url.toString(),
                        config.limits(BATCH_BYTES, 1, true),
                        () -> new PostgresSink(
                                settings,
                                new TransformedSource(
                                        new PostgresSinkSource(ports.sources(), ports.state(), config.stream()),
                                        transform.columns()),
                                () -> System.nanoTime() / 1_000_000))
                .with(new PostgresBookmarks(settings))
                .borrowing(() -> {
                    var unused = login.get();
                });
        return mode == Mode.AUDIT
                ? destination
                : destination.withCopy(() -> new PostgresCopy(
                        settings, new PostgresSinkSource(ports.sources(), ports.state(), config.stream())));
    }

    private static boolean isCopy(SinkConfig config) {
        return config.get(WRITE_MODE).equals("copy");
    }

    private static void checkGroup(GroupConfig group, Mode mode, Transform transform) {
        if (transform.isShaped()) {
            throw new IllegalArgumentException(
                    "a Postgres sink writes columns, so its transform can have no 'format' and no 'body'");
        }
        if (mode == Mode.COPY
                && (group.ordering() != GroupConfig.Ordering.KEY
                        || !group.keyColumns().isEmpty())) {
            throw new IllegalArgumentException("a copy needs the changes of each row in order, so 'ordering' must be"
                    + " \"key\", without 'key_columns'");
        }
    }

    private static Set<Option> options(SinkConfig config) {
        Set<Option> options = Map.of(
                        Option.CREATE_TABLES,
                        CREATE_TABLES,
                        Option.APPLY_TRUNCATES,
                        TRUNCATE,
                        Option.APPLY_DROPS,
                        APPLY_DROPS,
                        Option.SKIP_TRIGGERS,
                        SKIP_TRIGGERS,
                        Option.MIRROR,
                        CopySettings.MIRROR)
                .entrySet()
                .stream()
                .filter(option -> config.get(option.getValue())
                        || (config.get(CopySettings.MIRROR) && option.getKey() != Option.SKIP_TRIGGERS))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(HashSet::new));
        if (!config.group().filter().where().isEmpty()) {
            options.add(Option.FILTERED);
        }
        return options;
    }
}
