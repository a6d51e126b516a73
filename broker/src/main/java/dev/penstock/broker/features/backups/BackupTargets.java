package dev.penstock.broker.features.backups;

import dev.penstock.base.aws.AwsIdentity;
import dev.penstock.base.aws.S3Target;
import dev.penstock.base.config.S3Settings;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.DirectoryTarget;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Opens the target that an operator has named. Stateless. */
public final class BackupTargets {

    private BackupTargets() {}

    /** @param s3 is asked only if the target is a bucket */
    public static BackupTarget open(String target, Supplier<S3Settings> s3, Optional<AwsIdentity> aws)
            throws IOException {
        try {
            if (!target.startsWith(S3Settings.SCHEME)) {
                return new DirectoryTarget(Path.of(target));
            }
            return new S3Target(URI.create(target), s3.get(), aws);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
