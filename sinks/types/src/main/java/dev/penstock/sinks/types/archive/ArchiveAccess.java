package dev.penstock.sinks.types.archive;

import dev.penstock.base.aws.AwsHosts;
import dev.penstock.base.aws.AwsIdentity;
import dev.penstock.base.aws.AwsKeys;
import dev.penstock.base.aws.S3Target;
import dev.penstock.base.config.S3Settings;
import dev.penstock.base.httpclient.EndpointAddress;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.settings.ValueType;
import dev.penstock.sinks.types.aws.AwsAccess;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.DirectoryTarget;
import dev.penstock.storage.model.Feature;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The settings that say where an archive is, and how to reach it. A sink has them, and so has a fill. Stateless. */
public final class ArchiveAccess {

    public static final Setting<String> TARGET = Setting.tagged(
                    1,
                    Feature.ARCHIVES,
                    "target",
                    ValueType.text(
                            "TARGET",
                            (text, name) -> ValueType.require(
                                    text.matches(S3Settings.TARGET) || text.matches("/\\P{Cntrl}{1,1000}"),
                                    "s3://BUCKET/PREFIX with letters, digits and _ . = - in the prefix, or the absolute path of a directory,",
                                    name)),
                    "s3://BUCKET/PREFIX, or the absolute path of a directory that all nodes share.")
            .required()
            .as(Setting.Role.PLACE);

    private static final Setting<Boolean> VIRTUAL_HOST = Setting.tagged(
                    2,
                    Feature.ARCHIVES,
                    "virtual_host",
                    ValueType.flag(),
                    "Requests have the bucket in the host name instead of the path.")
            .byDefault(false)
            .safe()
            .as(Setting.Role.HARMLESS);

    private static final Setting<URI> ENDPOINT = Setting.tagged(
                    4,
                    Feature.ARCHIVES,
                    "endpoint",
                    ValueType.url("https", "http"),
                    "The server of the bucket, such as https://s3.eu-west-1.amazonaws.com.")
            .as(Setting.Role.SERVER);

    public static final List<Setting<?>> SETTINGS = List.of(
            TARGET, ENDPOINT, AwsAccess.ACCESS_KEY_ID, AwsAccess.SECRET_ACCESS_KEY, AwsAccess.REGION, VIRTUAL_HOST);

    private ArchiveAccess() {}

    /**
     * Returns what opens the target, and does no IO itself. Throws {@link IllegalArgumentException} with a message for the user.
     *
     * @param timeoutMillis for one request
     */
    public static Supplier<BackupTarget> opener(SettingValues values, SinkPorts ports, long timeoutMillis) {
        String target = values.get(TARGET).orElseThrow();
        if (!target.startsWith(S3Settings.SCHEME)) {
            ValueType.require(values.get(ENDPOINT).isEmpty(), "no 'endpoint' with a directory", TARGET.name());
            return () -> new DirectoryTarget(Path.of(target));
        }
        EndpointAddress server = server(values);
        String region = values.get(AwsAccess.REGION)
                .or(() -> AwsHosts.region(server.host()))
                .or(ports.aws()::region)
                .orElse(S3Settings.DEFAULT_REGION);
        S3Target.Server at = new S3Target.Server(server, region, values.getOrDefault(VIRTUAL_HOST));
        Supplier<AwsKeys> keys = keys(values, ports);
        return () -> {
            // The SDK would hide why there are no credentials.
            AwsKeys unused = keys.get();
            return new S3Target(URI.create(target), at, keys, ports.http(), Duration.ofMillis(timeoutMillis));
        };
    }

    /** Throws with the reason if a bucket has no credentials. It may block while the node renews its own. */
    static void requireKeys(SettingValues values, SinkPorts ports) {
        if (values.get(ENDPOINT).isPresent()) {
            AwsKeys unused = keys(values, ports).get();
        }
    }

    private static EndpointAddress server(SettingValues values) {
        EndpointAddress server = EndpointAddress.of(values.get(ENDPOINT)
                .orElseThrow(() ->
                        new IllegalArgumentException("a bucket needs the member 'endpoint', the URL of its server")));
        ValueType.require(server.path().equals("/"), "a URL without a path", ENDPOINT.name());
        return server;
    }

    private static Supplier<AwsKeys> keys(SettingValues values, SinkPorts ports) {
        Optional<AwsKeys> own = AwsAccess.ownKeys(values);
        EndpointAddress server = server(values);
        String bucket = URI.create(values.get(TARGET).orElseThrow()).getAuthority();
        return () -> own.orElseGet(
                () -> ports.aws().keys(new EndpointAddress(server.tls(), server.host(), server.port(), "/" + bucket)));
    }

    /** Returns why the target cannot be used, which names no secret and no value of a row. */
    public static Optional<String> reasonOf(Exception failure) {
        boolean isExpected = failure instanceof IOException
                || failure instanceof IllegalArgumentException
                || failure instanceof AwsIdentity.Unavailable;
        return isExpected ? Optional.of(String.valueOf(failure.getMessage())) : Optional.empty();
    }
}
