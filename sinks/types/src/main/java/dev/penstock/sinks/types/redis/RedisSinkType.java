package dev.penstock.sinks.types.redis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.ValueType;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.sinks.types.queues.QueueOptions;
import dev.penstock.sinks.types.queues.Routing;
import dev.penstock.sinks.types.queues.ServerSettings;
import dev.penstock.sinks.types.queues.Servers;
import dev.penstock.sinks.types.spi.CopySettings;
import dev.penstock.sinks.types.spi.CopyTraits;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.SharedTargets;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The sink that writes to Redis. */
public final class RedisSinkType implements SinkType {

    private static final String CACHE = "cache";

    private static final ServerSettings SERVERS = new ServerSettings(
            new ServerSettings.Scheme("redis", 6379),
            new ServerSettings.Scheme("rediss", 6379),
            "The server as redis://HOST:PORT/DATABASE, or rediss:// for TLS. Of several hosts with commas between them, the primary is used.");

    private static final Setting<String> STRUCTURE = Setting.tagged(
                    9,
                    Feature.QUEUE_SINKS,
                    "structure",
                    ValueType.words("stream", CACHE),
                    "Whether each change is added to a stream, or each row is kept as JSON under a Redis key of its own.")
            .byDefault("stream")
            .as(Role.PLACE)
            .safe();
    private static final Setting<String> PREFIX = Setting.tagged(
                    10,
                    Feature.QUEUE_SINKS,
                    "prefix",
                    Routing.PREFIX,
                    "A table has the stream PREFIX:SCHEMA.TABLE, and a row the Redis key PREFIX:SCHEMA.TABLE:KEY. Without this, the prefix is the name of the sink.")
            .as(Role.PLACE);
    private static final Setting<String> KEY = Setting.tagged(
                    11,
                    Feature.QUEUE_SINKS,
                    "key",
                    Routing.EXPRESSION,
                    "The Redis key of one stream for all events, or an expression for the key of each event's stream or of each row.")
            .as(Role.PLACE);
    private static final Setting<Integer> MAX_LENGTH = Setting.tagged(
                    12,
                    Feature.QUEUE_SINKS,
                    "max_length",
                    ValueType.integer(0, Integer.MAX_VALUE),
                    "A stream is trimmed to about this many entries. Unless allow_loss is set, it keeps those that its groups have not acknowledged.")
            .byDefault(0, "no limit")
            .safe();
    private static final Setting<Boolean> FLATTEN = Setting.tagged(
                    13,
                    Feature.QUEUE_SINKS,
                    "flatten",
                    ValueType.flag(),
                    "Whether each member of a message is a field of the stream's entry, in place of the field body.")
            .byDefault(false)
            .safe();
    private static final Setting<Long> TTL = Setting.tagged(
                    14,
                    Feature.QUEUE_SINKS,
                    "ttl",
                    ValueType.duration(TimeUnit.DAYS.toMillis(3_650)),
                    "A row of the cache expires this long after its last change.")
            .byDefault(0L, "never")
            .safe();
    private static final Setting<Integer> REPLICAS = Setting.tagged(
                    15,
                    Feature.QUEUE_SINKS,
                    "replicas",
                    ValueType.integer(0, 100),
                    "A change counts as written when this many replicas have it.")
            .byDefault(0)
            .as(Role.HARMLESS)
            .safe();
    private static final Setting<Boolean> FSYNC = Setting.tagged(
                    16,
                    Feature.QUEUE_SINKS,
                    "fsync",
                    ValueType.flag(),
                    "Whether a change counts as written only when it is on the server's disk. It needs Redis 7.2 with appendonly.")
            .byDefault(false)
            .as(Role.HARMLESS)
            .safe();

    @Override
    public String name() {
        return "redis";
    }

    @Override
    public String description() {
        return "Adds each change to a stream of Redis, or keeps a cache of rows there.";
    }

    @Override
    public List<Setting<?>> settings() {
        return SERVERS.with(
                STRUCTURE,
                PREFIX,
                KEY,
                MAX_LENGTH,
                FLATTEN,
                TTL,
                REPLICAS,
                FSYNC,
                CopySettings.MIRROR,
                CopySettings.VERIFY_EVERY,
                CopySettings.VERIFY_RATE,
                CopySettings.BACKGROUND_RATE,
                CopySettings.BACKGROUND_PAUSE);
    }

    @Override
    public boolean keepsEveryEvent(TaggedFields settings) {
        return !keepsRows(settings);
    }

    @Override
    public boolean needsWholeRows(TaggedFields settings) {
        return keepsRows(settings);
    }

    @Override
    public Optional<CopyTraits> copyTraits(TaggedFields settings) {
        boolean isMirror = CopySettings.isMirror(settings);
        boolean hasOwnPrefix = PREFIX.in(settings).isEmpty();
        return STRUCTURE
                .in(settings)
                .filter(CACHE::equals)
                .map(cache -> new CopyTraits(
                        isMirror,
                        false,
                        isMirror || hasOwnPrefix,
                        TTL.in(settings).orElseThrow() > 0,
                        hasOwnPrefix && KEY.in(settings).isEmpty()));
    }

    @Override
    public void normalize(ObjectNode request) {
        SERVERS.normalize(request);
        Routing.normalize(request, KEY);
    }

    @Override
    public List<Hazard> hazards(SinkConfig config) {
        return config.get(STRUCTURE).equals(CACHE) ? SharedTargets.of(config, KEY, Optional.empty()) : List.of();
    }

    @Override
    public boolean needsInspection(SinkConfig config) {
        return !config.get(STRUCTURE).equals(CACHE) && !QueueOptions.of(config).allowsLoss();
    }

    @Override
    public Destination destination(SinkConfig config, SinkPorts ports) {
        Servers servers = SERVERS.read(config, ports);
        ValueType.require(
                servers.path().matches("[0-9]{0,6}"), "a URL whose path is the number of a database", "endpoint");
        RedisSettings settings = new RedisSettings(
                servers,
                "penstock:" + config.cluster() + ":" + config.name(),
                config.get(REPLICAS),
                config.get(FSYNC),
                QueueOptions.of(config),
                ports.writes().of(config.name()));
        Routing routing = Routing.of(config, KEY, PREFIX, ':');
        boolean isCache = config.get(STRUCTURE).equals(CACHE);
        if (config.get(CopySettings.MIRROR)
                && (!isCache || config.get(TTL) > 0 || config.find(KEY).isPresent())) {
            throw new IllegalArgumentException("'mirror' applies only to the structure cache, without 'ttl' and 'key'");
        }
        Destination destination = isCache
                ? cache(config, routing, settings)
                : destination(config, settings, streams(config, routing, settings));
        return settings.options().allowsLoss() ? destination : destination.with(new RedisBookmarks(settings));
    }

    private static Destination destination(
            SinkConfig config, RedisSettings settings, Function<RedisConnection, Structure> structures) {
        return new Destination(
                settings.servers().toString(), QueueOptions.limits(config), () -> new RedisSink(settings, structures));
    }

    private static Function<RedisConnection, Structure> streams(
            SinkConfig config, Routing routing, RedisSettings settings) {
        if (config.get(TTL) > 0) {
            throw new IllegalArgumentException("'ttl' applies only to the structure cache; a stream has 'max_length'");
        }
        return redis -> new EventStreams(redis, settings, routing, config.get(MAX_LENGTH), config.get(FLATTEN));
    }

    private static Destination cache(SinkConfig config, Routing routing, RedisSettings settings) {
        if (config.get(MAX_LENGTH) > 0 || config.get(FLATTEN)) {
            throw new IllegalArgumentException("'max_length' and 'flatten' apply only to the structure stream");
        }
        config.find(KEY)
                .ifPresent(text -> ValueType.require(
                        routing.mayReadRows() && text.matches("(?s).*\\b(record|key)\\b.*"),
                        "an expression that reads the row, such as 'user:' + record.id,",
                        KEY.name()));
        CacheKeys keys = new CacheKeys(
                config.find(PREFIX).orElse(config.name()),
                config.find(KEY).map(given -> routing.route()),
                config.get(CopySettings.MIRROR) || config.find(PREFIX).isEmpty());
        Transform transform = GroupSettings.transformOf(config.group());
        boolean storesBody = transform.isShaped() && transform.shape() != Format.ROW;
        Function<RedisConnection, RowCache> caches = redis -> new RowCache(redis, keys, storesBody, config.get(TTL));
        return destination(config, settings, caches::apply).withCopy(() -> new CacheCopy(settings, keys, caches));
    }
}
