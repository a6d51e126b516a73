package dev.penstock.broker.cli;

import dev.penstock.broker.boot.BackupTargets;
import dev.penstock.broker.config.S3Settings;
import dev.penstock.broker.config.Secret;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.ForeignHistoryException;
import dev.penstock.storage.backup.TargetBusyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The argument of the backup commands that names a directory or a bucket, and how to reach the bucket. */
final class BackupTargetOptions {

    private static final String KEY_ID = "PENSTOCK_S3_ACCESS_KEY_ID";
    private static final String SECRET = "PENSTOCK_S3_SECRET_ACCESS_KEY";

    interface Work {
        void in(BackupTarget target) throws IOException;
    }

    @Parameters(
            index = "0",
            paramLabel = "TARGET",
            description = "A directory of this machine, or s3://BUCKET/PREFIX. A bucket needs the variables " + KEY_ID
                    + " and " + SECRET + ".")
    private String target = "";

    @Option(
            names = "--s3-endpoint",
            paramLabel = "URL",
            description = "Server of the bucket. Default: PENSTOCK_S3_ENDPOINT.")
    private String endpoint = "";

    @Option(
            names = "--s3-region",
            paramLabel = "NAME",
            description = "Default: PENSTOCK_S3_REGION, else " + S3Settings.DEFAULT_REGION + ".")
    private String region = "";

    @Option(
            names = "--s3-ca-file",
            paramLabel = "FILE",
            description = "Further trusted certificates for that server, in PEM.")
    private @Nullable Path authorities;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    void run(Work work) {
        run(Optional.empty(), work);
    }

    /** @param configured applies if neither an option nor a variable names an endpoint */
    void run(Optional<S3Settings> configured, Work work) {
        if (target.isBlank() || (target.matches("(?s)\\w+:/.*") && !target.matches(S3Settings.TARGET))) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "expected a directory or s3://BUCKET/PREFIX as the target",
                    "a prefix may have letters, digits and the characters _ . = - /");
        }
        String url = endpoint.isEmpty() ? variable("PENSTOCK_S3_ENDPOINT") : endpoint;
        try (BackupTarget opened = BackupTargets.open(
                target, () -> configured.filter(any -> url.isEmpty()).orElseGet(() -> s3(url)))) {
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
    private S3Settings s3(String url) {
        if (!url.matches(S3Settings.ENDPOINT)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "a bucket needs the URL of its server, without a path",
                    "give --s3-endpoint https://HOST, or set PENSTOCK_S3_ENDPOINT");
        }
        if (variable(KEY_ID).isEmpty() || variable(SECRET).isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "no credentials for " + target, "set " + KEY_ID + " and " + SECRET);
        }
        String named = region.isEmpty() ? variable("PENSTOCK_S3_REGION") : region;
        return new S3Settings(
                url,
                named.isEmpty() ? S3Settings.DEFAULT_REGION : named,
                variable(KEY_ID),
                new Secret.FromEnvironment(SECRET, variable(SECRET)),
                Optional.ofNullable(authorities));
    }

    private String variable(String name) {
        return PenstockCommand.cli(Objects.requireNonNull(command))
                .variable(name)
                .strip();
    }
}
