package dev.penstock.broker.node;

import dev.penstock.base.aws.AwsIdentity;
import dev.penstock.base.aws.RdsLogins;
import dev.penstock.base.config.DatabaseUrl;
import dev.penstock.base.config.KeySettings;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.config.Secret;
import dev.penstock.base.config.SourceSettings;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.auth.ApiKey;
import dev.penstock.broker.http.auth.Permission;
import dev.penstock.raft.RaftConfig;
import dev.penstock.raft.members.NodeAddress;
import dev.penstock.raft.propose.ProposerLimits;
import dev.penstock.raft.state.SnapshotLimits;
import dev.penstock.raft.tls.TlsFiles;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.backup.Origin;
import dev.penstock.storage.kv.rocks.RocksTuning;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.TaggedFields;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Converts the configuration into the settings of each part. Pure. */
public final class NodeSettings {

    /** The id of a cluster that {@code penstock dev} has made. */
    private static final String DEV_ID = "dev-[a-z0-9]{12}";

    private static final String THROWAWAY_ID = DEV_ID + "-throwaway";

    private NodeSettings() {}

    /** Returns whether tests may reset this node. The id of a cluster cannot be changed, so no setting allows that for an existing one. */
    static boolean isThrowaway(NodeConfig config) {
        return config.cluster().id().matches(THROWAWAY_ID);
    }

    static boolean isOfDev(NodeConfig config) {
        return config.cluster().id().matches(DEV_ID) || isThrowaway(config);
    }

    static RaftConfig raft(NodeConfig config) {
        Map<String, String> peers = new TreeMap<>();
        config.peers().forEach(peer -> peers.put(peer.id(), peer.raft().toString()));
        return new RaftConfig(
                config.cluster().id(),
                config.node().id(),
                config.raft().bind().host(),
                config.raft().bind().port(),
                peers,
                new RaftConfig.Timeouts(
                        (int) config.timeouts().electionMinMillis(),
                        (int) config.timeouts().electionMaxMillis(),
                        (int) config.timeouts().stepDownWaitMillis(),
                        (int) config.timeouts().shutdownMillis() * 8 / 10),
                new SnapshotLimits(
                        config.storage().snapshotBytes(),
                        config.storage().snapshotIntervalMillis(),
                        config.storage().preserveLogBytes()),
                ProposerLimits.defaults(),
                config.raft()
                        .tls()
                        .map(tls ->
                                new TlsFiles(tls.certificateFile(), tls.keyFile(), tls.authoritiesFile(), tls.mode())));
    }

    static RocksTuning rocks(NodeConfig config) {
        RocksTuning defaults = RocksTuning.defaults();
        long writeBufferBytes = config.storage().writeBufferBytes();
        // Two column families, each with one buffer that fills and one that is being written out.
        return new RocksTuning(
                config.storage().blockCacheBytes(),
                writeBufferBytes / 2,
                writeBufferBytes / 2,
                defaults.maxWriteBuffers(),
                2 * writeBufferBytes,
                defaults.maxBackgroundJobs());
    }

    public static Optional<AwsIdentity> aws(NodeConfig config) {
        return config.aws().map(settings -> new AwsIdentity(settings, Clock.systemUTC()));
    }

    /** For checks outside a running node, which get their own credentials for AWS. */
    public static List<SourceConfig> sources(NodeConfig config) {
        return sources(config, new RdsLogins(aws(config), Clock.systemUTC()));
    }

    static List<SourceConfig> sources(NodeConfig config, RdsLogins logins) {
        return config.source()
                .map(source -> List.of(source(config, source, logins)))
                .orElse(List.of());
    }

    /**
     * Settings of a source that was added while the cluster ran. The password is read, or opened, again at each
     * connection.
     */
    static SourceConfig source(NodeConfig config, AddedSource added, RdsLogins logins) {
        SourceSetup setup = added.setup();
        TaggedFields fields = CaptureSettings.of(added);
        SourceSettings settings = new SourceSettings(
                added.name(),
                DatabaseUrl.parse(setup.url()),
                Optional.empty(),
                setup.slot(),
                setup.publication(),
                setup.tables(),
                SourceConfig.Limits.defaults().walSenderTimeoutMillis(),
                // SourceService decides about the adoption when the source is added.
                Optional.of(false),
                SettingValues.stored(CaptureSettings.ALL, fields));
        return source(config, settings, () -> logins.password(settings.url(), password(config, added)));
    }

    private static String password(NodeConfig config, AddedSource added) {
        SourceSetup setup = added.setup();
        if (!setup.passwordFile().isEmpty()) {
            return new Secret.FromFile(config.node().secretsDir().resolve(setup.passwordFile())).reveal();
        }
        return setup.password().length == 0
                ? ""
                : masterKey(config)
                        .flatMap(master -> master.decryptPassword(added.name(), setup.password()))
                        .orElseThrow(() -> new IllegalStateException(
                                "it is encrypted with another master key than this node's: give all nodes the same"
                                        + " cluster.master_key, or add the source again with its password"));
    }

    private static SourceConfig source(NodeConfig config, SourceSettings source, RdsLogins logins) {
        return source(
                config,
                source,
                () -> logins.password(
                        source.url(), source.password().map(Secret::reveal).orElse("")));
    }

    private static SourceConfig source(NodeConfig config, SourceSettings source, Supplier<String> password) {
        SourceConfig.Limits defaults = SourceConfig.Limits.defaults();
        return new SourceConfig(
                source.name(),
                source.url().jdbcUrl(),
                source.url().user(),
                password,
                source.slot(),
                source.publication(),
                source.tables(),
                config.cluster().id(),
                config.node().id(),
                new SourceConfig.Limits(
                        defaults.maxEventBytes(),
                        defaults.targetBatchBytes(),
                        defaults.maxBatchEvents(),
                        defaults.lingerMillis(),
                        defaults.maxOutstandingBytes(),
                        source.walSenderTimeoutMillis(),
                        config.delivery().grantsWithAppends()),
                source.adoptsSlot(),
                source.capture());
    }

    static List<ApiKey> keys(NodeConfig config) {
        return config.keys().stream()
                .map(key -> new ApiKey(key.id(), key.secret().reveal(), permissions(key)))
                .toList();
    }

    private static Set<Permission> permissions(KeySettings key) {
        return key.scopes().stream().map(Permission::parse).collect(Collectors.toSet());
    }

    static Set<String> keyIds(NodeConfig config) {
        return config.keys().stream().map(KeySettings::id).collect(Collectors.toSet());
    }

    static Optional<MasterKey> masterKey(NodeConfig config) {
        return config.cluster().masterKey().map(secret -> new MasterKey(secret.reveal()));
    }

    static Origin origin(NodeConfig config) {
        return new Origin(
                config.cluster().id(),
                masterKey(config).map(MasterKey::fingerprint).orElse(""),
                new MasterKey(config.cluster().secret().reveal()).fingerprint());
    }

    static HttpLimits http(NodeConfig config, FileBudget files) {
        HttpLimits defaults = HttpLimits.defaults();
        var limits = config.limits();
        return new HttpLimits(
                defaults.maxRequestLineBytes(),
                limits.headerBytes(),
                limits.bodyBytes(),
                limits.batchBodyBytes(),
                limits.connections(),
                limits.connectionsPerAddress(),
                defaults.maxPeerConnections(),
                files.httpConnections(),
                Duration.ofMillis(limits.headerMillis()),
                Duration.ofMillis(limits.bodyMillis()),
                Duration.ofMillis(limits.idleMillis()),
                Duration.ofMillis(limits.writeStallMillis()),
                Duration.ofMillis(config.timeouts().leaderWaitMillis()),
                defaults.maxBufferedBodyBytes());
    }

    /** {@code peers} by node id. */
    static Map<String, NodeAddress> peers(NodeConfig config) {
        Map<String, NodeAddress> peers = new TreeMap<>();
        config.peers()
                .forEach(peer -> peers.put(
                        peer.id(),
                        new NodeAddress(peer.http().toString(), peer.raft().toString())));
        return peers;
    }
}
