package dev.penstock.sinks.types.search;

import static dev.penstock.base.settings.ValueType.require;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.httpclient.EndpointAddress;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.ValueType;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.formats.MessageContext;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.expressions.transforms.TransformFailed;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.search.SearchSettings.Credentials;
import dev.penstock.sinks.types.search.SearchSettings.Mapping;
import dev.penstock.sinks.types.search.SearchSettings.Numbers;
import dev.penstock.sinks.types.spi.CopySettings;
import dev.penstock.sinks.types.spi.CopyTraits;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.EventTexts;
import dev.penstock.sinks.types.spi.IamLogin;
import dev.penstock.sinks.types.spi.SharedTargets;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of sinks that keep a search index. */
public record SearchType(String name, String product, SearchEngine engine) implements SinkType {

    public static final SearchType ELASTICSEARCH =
            new SearchType("elasticsearch", "Elasticsearch", SearchEngine.ELASTICSEARCH);
    public static final SearchType OPENSEARCH = new SearchType("opensearch", "OpenSearch", SearchEngine.ELASTICSEARCH);
    public static final SearchType MEILISEARCH = new SearchType("meilisearch", "Meilisearch", SearchEngine.MEILISEARCH);
    public static final SearchType TYPESENSE = new SearchType("typesense", "Typesense", SearchEngine.TYPESENSE);

    private static final long BATCH_BYTES = 4 << 20;
    private static final Pattern LITERAL = Pattern.compile("\\s*(['\"])([^'\"\\\\]*)\\1\\s*");

    private static final ValueType<String> EXPRESSION =
            ValueType.text("EXPRESSION", (text, name) -> ValueExpression.compileText(text));

    private static final Setting<URI> ENDPOINT = Setting.tagged(
                    1, Feature.SINKS, "endpoint", ValueType.url("http", "https"), "The URL of the server.")
            .required()
            .as(Role.SERVER);
    private static final Setting<String> INDEX = Setting.tagged(
                    2,
                    Feature.SINKS,
                    "index",
                    EXPRESSION,
                    "The name of the index, or an expression for it. Without it each table has its own index.")
            .as(Role.PLACE);
    private static final Setting<String> ID = Setting.tagged(
                    3,
                    Feature.SINKS,
                    "id",
                    EXPRESSION,
                    "An expression for the id of the document. Without it the row's primary key is the id.")
            .as(Role.PLACE);
    private static final Setting<Boolean> TRUNCATE = Setting.tagged(
                    4,
                    Feature.SINKS,
                    "truncate",
                    ValueType.flag(),
                    "Whether a truncate deletes all documents of its table's index, also those of other tables.")
            .byDefault(false)
            .as(Role.HARMLESS)
            .safe();
    private static final Setting<String> API_KEY = Setting.tagged(
                    5, Feature.SINKS, "api_key", ValueType.text("KEY", SearchType::checkKey), "The API key.")
            .secret();
    private static final Setting<String> REQUIRED_API_KEY = API_KEY.required();
    private static final Setting<String> USER = Setting.tagged(
                    6, Feature.SINKS, "user", ValueType.text("NAME"), "The user for basic authentication.")
            .as(Role.HARMLESS);
    private static final Setting<String> PASSWORD = Setting.tagged(
                    7, Feature.SINKS, "password", ValueType.text("PASSWORD"), "The password of the user.")
            .secret();
    private static final Setting<String> NUMERIC = Setting.tagged(
                    8,
                    Feature.MORE_SINK_SETTINGS,
                    "numeric",
                    ValueType.words("number", "text"),
                    "Whether a numeric of up to 15 digits becomes a number, by which Meilisearch can sort and filter, or stays text.")
            .byDefault("number")
            .safe();

    @Override
    public String description() {
        return "Keeps indexes of " + product + " equal to tables.";
    }

    @Override
    public List<Setting<?>> settings() {
        List<Setting<?>> all = new ArrayList<>(List.of(ENDPOINT));
        if (engine == SearchEngine.ELASTICSEARCH) {
            all.addAll(List.of(USER, PASSWORD));
        }
        all.addAll(List.of(
                apiKey(),
                INDEX,
                ID,
                CopySettings.MIRROR,
                TRUNCATE,
                CopySettings.VERIFY_EVERY,
                CopySettings.VERIFY_RATE,
                CopySettings.BACKGROUND_RATE,
                CopySettings.BACKGROUND_PAUSE));
        if (engine == SearchEngine.MEILISEARCH) {
            all.add(NUMERIC);
        }
        if (equals(OPENSEARCH)) {
            all.addAll(List.of(IamLogin.IAM, IamLogin.REGION));
        }
        return List.copyOf(all);
    }

    @Override
    public boolean usesOffsetsAsVersions() {
        return engine == SearchEngine.ELASTICSEARCH;
    }

    @Override
    public Optional<CopyTraits> copyTraits(TaggedFields settings) {
        boolean isMirror = CopySettings.isMirror(settings);
        return Optional.of(new CopyTraits(
                isMirror, false, isMirror || TRUNCATE.in(settings).orElseThrow(), false, false));
    }

    private Setting<String> apiKey() {
        return engine == SearchEngine.TYPESENSE ? REQUIRED_API_KEY : API_KEY;
    }

    /** A plain name that is no expression can only mean itself, so it needs no quotes. */
    @Override
    public void normalize(ObjectNode request) {
        String index = request.path(INDEX.name()).asText("");
        if (index.matches("[A-Za-z][A-Za-z0-9_-]*")) {
            try {
                ValueExpression.compileText(index);
            } catch (IllegalArgumentException noExpression) {
                request.put(INDEX.name(), "'" + index + "'");
            }
        }
    }

    @Override
    public List<Hazard> hazards(SinkConfig config) {
        List<Hazard> all = new ArrayList<>(SharedTargets.of(config, INDEX, config.find(ID)));
        if (mayKeepLateWrites(config)) {
            all.add(
                    Hazard.of(
                            Risk.UNORDERED_DESTINATION,
                            product
                                    + " cannot refuse a late request of a former leader, so an old state of a row can stay in the index",
                            "Make the sink a mirror with a background_rate above 0, which corrects that, and deletes the documents that have no row"));
        }
        return all;
    }

    /** A row that is only inserted has no older state. */
    private boolean mayKeepLateWrites(SinkConfig config) {
        List<String> actions = config.group().filter().actions();
        boolean onlyAdds = !actions.isEmpty() && List.of("insert", "read").containsAll(actions);
        boolean isCorrected = config.get(CopySettings.MIRROR) && config.get(CopySettings.BACKGROUND_RATE) > 0;
        return !usesOffsetsAsVersions() && !onlyAdds && !isCorrected;
    }

    @Override
    public Destination destination(SinkConfig config, SinkPorts ports) {
        GroupConfig group = config.group();
        if (group.ordering() != GroupConfig.Ordering.KEY || !group.keyColumns().isEmpty()) {
            throw new IllegalArgumentException("a search sink needs the ordering key and no key_columns,"
                    + " because an older state of a row could otherwise replace a newer one");
        }
        URI endpoint = config.get(ENDPOINT);
        String origin = EndpointAddress.of(endpoint).origin();
        config.find(INDEX).ifPresent(this::checkConstant);
        // The expression id is the id of the event, which would make a new document of each change.
        require(
                !config.find(ID).orElse("").strip().equals("id"),
                "record.id, which is the column, or string(id), which is the id of the event,",
                ID.name());
        Mapping mapping = new Mapping(
                config.find(INDEX).map(index -> EventTexts.of(config, INDEX, index)),
                config.find(ID).map(id -> EventTexts.of(config, ID, id)),
                body(config),
                config.get(TRUNCATE) || config.get(CopySettings.MIRROR),
                GroupSettings.transformOf(group).shape() instanceof MessageShape.Body body
                        ? body.expression()::copiedColumns
                        : Mapping.DEFAULT.layout(),
                numbers(config));
        SearchSettings settings = new SearchSettings(endpoint, credentials(config), mapping, config.timeoutMillis());
        SearchHttp requests = http(config, ports);
        Lock writes = ports.writes().of(config.name());
        return new Destination(
                        origin,
                        config.limits(BATCH_BYTES, 1, true),
                        () -> engine.sink(settings, requests.holding(writes), ports.confirmLeader(), System::nanoTime))
                .withCopy(() -> engine.copy(settings, requests, writes))
                .borrowing(() -> IamLogin.of(config, ports)
                        .ifPresent(login -> login.signerFor(SignedRequests.serverOf(endpoint))));
    }

    private SearchHttp http(SinkConfig config, SinkPorts ports) {
        SearchHttp plain = new SearchRequests(ports.http());
        Optional<IamLogin> login = IamLogin.of(config, ports);
        if (login.isEmpty()) {
            return plain;
        }
        if (config.find(USER).isPresent() || config.find(apiKey()).isPresent()) {
            throw new IllegalArgumentException("expected 'iam' without 'user' and 'api_key'");
        }
        require(
                !EndpointAddress.of(config.get(ENDPOINT)).host().contains(".aoss."),
                "a domain, because OpenSearch Serverless lacks requests that the sink needs,",
                ENDPOINT.name());
        return new SignedRequests(plain, login.get());
    }

    private Numbers numbers(SinkConfig config) {
        return switch (engine) {
            case ELASTICSEARCH -> Numbers.NONE;
            case MEILISEARCH -> config.get(NUMERIC).equals("number") ? Numbers.ALL : Numbers.NONE;
            case TYPESENSE -> Numbers.OF_JOINED_TABLES;
        };
    }

    /** An illegal name that does not depend on the event would refuse every event. */
    private void checkConstant(String index) {
        Matcher literal = LITERAL.matcher(index);
        if (literal.matches()) {
            engine.ruleBrokenBy(literal.group(2)).ifPresent(rule -> require(false, "a name of " + rule, INDEX.name()));
        }
    }

    private static Optional<Function<SinkEvent, byte[]>> body(SinkConfig config) {
        Transform transform = GroupSettings.transformOf(config.group());
        if (!transform.hasBody()) {
            if (transform.isShaped() && transform.shape() != Format.ROW) {
                throw new IllegalArgumentException(
                        "a search sink takes no format, because its document is the row, or what the body builds");
            }
            return Optional.empty();
        }
        return Optional.of(event -> {
            try {
                return transform.message(
                        event.json(), new MessageContext("", 0, event.version(), config.namesIn(event)));
            } catch (TransformFailed failed) {
                throw new InvalidEventException(String.valueOf(failed.getMessage()));
            }
        });
    }

    private Credentials credentials(SinkConfig config) {
        String apiKey = config.find(apiKey()).orElse("");
        String user = config.find(USER).orElse("");
        String password = config.find(PASSWORD).orElse("");
        if (user.isEmpty() != password.isEmpty() || !(user.isEmpty() || apiKey.isEmpty())) {
            throw new IllegalArgumentException("expected 'user' with 'password', or 'api_key', or none of them");
        }
        require(user.indexOf(':') < 0, "a name without a colon", USER.name());
        return new Credentials(apiKey, user, password);
    }

    /** The key goes into a header field. */
    private static void checkKey(String key, String name) {
        require(key.matches("[!-~]([ -~]{0,4094}[!-~])?"), "1 to 4096 printable characters of ASCII", name);
    }
}
