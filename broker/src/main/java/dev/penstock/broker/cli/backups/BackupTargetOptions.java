package dev.penstock.broker.cli.backups;

import dev.penstock.base.aws.AwsIdentity;
import dev.penstock.base.config.BackupSettings;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.config.S3Settings;
import dev.penstock.base.config.Secret;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.StoppedNode;
import dev.penstock.broker.features.backups.BackupTargets;
import dev.penstock.broker.node.NodeSettings;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.ForeignHistoryException;
import dev.penstock.storage.backup.TargetBusyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The argument of the commands for backups and archives that names a directory or a bucket, and how to reach the bucket. */
public final class BackupTargetOptions {

    public static final String KEY_ID = "PENSTOCK_S3_ACCESS_KEY_ID";
    public static final String SECRET = "PENSTOCK_S3_SECRET_ACCESS_KEY";
    public static final String TOKEN = "PENSTOCK_S3_SESSION_TOKEN";
    private static final String PROXY = "PENSTOCK_S3_PROXY";

    public interface Work {
        void in(BackupTarget target) throws IOException;
    }

    @Parameters(
            index = "0",
            paramLabel = "TARGET",
            description =
                    "A directory of this machine, or s3://BUCKET/PREFIX. A bucket needs --config, or the variables "
                            + KEY_ID + " and " + SECRET + ", with " + TOKEN + " for a temporary access key. " + PROXY
                            + " can name a proxy.")
    private String target = "";

    @Mixin
    private final BucketOptions bucket = new BucketOptions();

    @Option(
            names = "--s3-ca-file",
            paramLabel = "FILE",
            description = "Further trusted certificates for that server, in PEM.")
    private @Nullable Path authorities;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "A node's configuration, whose sections backup.s3 and aws say how to reach the bucket. Default for restore: penstock.yaml.")
    private @Nullable Path config;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    public void run(Work work) {
        run(config == null ? Optional.empty() : Optional.of(node()), work);
    }

    NodeConfig node() {
        return StoppedNode.load(config == null ? Path.of("penstock.yaml") : config, Objects.requireNonNull(command));
    }

    /** @param node its backup.s3 applies if neither an option nor a variable names an endpoint */
    void run(Optional<NodeConfig> node, Work work) {
        if (target.isBlank() || (target.matches("(?s)\\w+:/.*") && !target.matches(S3Settings.TARGET))) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "expected a directory or s3://BUCKET/PREFIX as the target",
                    "a prefix may have letters, digits and the characters _ . = - /");
        }
        String url = bucket.endpoint(this::variable);
        Optional<S3Settings> configured =
                node.flatMap(NodeConfig::backup).flatMap(BackupSettings::s3).filter(any -> url.isEmpty());
        Optional<AwsIdentity> aws = node.flatMap(NodeSettings::aws);
        try (BackupTarget opened = BackupTargets.open(
                target, () -> withOptions(configured.orElseGet(() -> s3(url, aws.isPresent()))), aws)) {
            work.in(opened);
        } catch (ForeignHistoryException e) {
            throw new CommandFailed(
                    ExitCode.CONFLICT,
                    String.valueOf(e.getMessage()),
                    "get the data back with penstock backup restore, or add --start-over to keep both histories");
        } catch (TargetBusyException e) {
            throw new CommandFailed(ExitCode.CONFLICT, String.valueOf(e.getMessage()), "");
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILURE, String.valueOf(e.getMessage()), "");
        }
    }

    /** The variables of AWS are not read, because beside Penstock they usually have a key of its SQS API. */
    private S3Settings s3(String url, boolean hasProvider) {
        if (!url.matches(S3Settings.ENDPOINT)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "a bucket needs the URL of its server, without a path",
                    "give --s3-endpoint https://HOST, set PENSTOCK_S3_ENDPOINT, or give --config with backup.s3");
        }
        Optional<String> keyId = given(variable(KEY_ID));
        if (keyId.isPresent() != secret(SECRET).isPresent() || (keyId.isEmpty() && !hasProvider)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "no credentials for " + target,
                    "set " + KEY_ID + " and " + SECRET + ", or give --config with aws.credentials");
        }
        return new S3Settings(
                url,
                given(variable(BucketOptions.REGION)),
                keyId,
                secret(SECRET),
                secret(TOKEN),
                false,
                Optional.empty(),
                Optional.empty());
    }

    private S3Settings withOptions(S3Settings s3) {
        return new S3Settings(
                s3.endpoint(),
                given(bucket.region()).or(s3::region),
                s3.accessKeyId(),
                s3.secretAccessKey(),
                s3.sessionToken(),
                bucket.virtualHost() || s3.virtualHost(),
                secret(PROXY).or(s3::proxy),
                Optional.ofNullable(authorities).or(s3::authoritiesFile));
    }

    private Optional<Secret> secret(String name) {
        return given(variable(name)).map(value -> new Secret.FromEnvironment(name, value));
    }

    private static Optional<String> given(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private String variable(String name) {
        return CliEnvironment.of(Objects.requireNonNull(command)).variable(name).strip();
    }
}
