package dev.penstock.broker.features.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.base.aws.S3Target;
import dev.penstock.base.config.S3Settings;
import dev.penstock.base.config.Secret;
import dev.penstock.storage.backup.BackupId;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.BackupWriter;
import dev.penstock.storage.backup.LockHolder;
import dev.penstock.storage.backup.Pruning;
import dev.penstock.storage.backup.StoreSnapshot;
import dev.penstock.storage.backup.StoredBackup;
import dev.penstock.storage.backup.TargetContract;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.table.SourceTable;
import dev.penstock.testkit.SeaweedServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against a real server. */
@Tag("slow")
class S3TargetIT extends TargetContract {

    private static SeaweedServer server;
    private S3Target target;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        assumeTrue(SeaweedServer.isInstalled(), "needs the program weed of SeaweedFS on PATH");
        server = new SeaweedServer(directory);
        try (S3Target first = open("s3://vault", SeaweedServer.SECRET)) {
            await().atMost(Duration.ofMinutes(3))
                    .ignoreExceptions()
                    .untilAsserted(() -> first.write("data/ready", new byte[1 << 20]));
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (server != null) {
            server.stop();
        }
    }

    private static S3Target open(String location, String secret) throws IOException {
        return new S3Target(
                URI.create(location),
                new S3Settings(
                        server.endpoint.toString(),
                        Optional.empty(),
                        Optional.of(SeaweedServer.KEY_ID),
                        Optional.of(new Secret.Inline(secret)),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        Optional.empty()),
                Optional.empty());
    }

    @BeforeEach
    void openPrefix() throws IOException {
        target = open("s3://vault/env=test/" + UUID.randomUUID() + "/", SeaweedServer.SECRET);
    }

    @AfterEach
    void close() {
        target.close();
    }

    @Override
    protected BackupTarget target() {
        return target;
    }

    @Test
    void shouldListMoreFilesThanOneResponseHas() throws IOException {
        for (int i = 0; i < 1_010; i++) {
            target.write("data/" + i, new byte[0]);
        }

        assertThat(target.list("data/")).hasSize(1_010);
    }

    @Test
    void shouldRestoreTheBackupThatAPruneKeeps() throws IOException {
        InMemoryStore store = new InMemoryStore();
        Machine machine = new Machine(store);
        for (String source : List.of("one", "two")) {
            byte[] command = CommandCodec.encodeCommand(new Command.SourceIntent(source, "shop", source, source));
            machine.apply(1, machine.appliedIndex() + 1, CommandCodec.envelope(1, 0, 0, List.of(command)));
            BackupWriter.write(
                    target,
                    () -> new StoreSnapshot(store, "c1"),
                    BackupWriter.Options.ofCommand(false),
                    Clock.systemUTC());
        }
        InMemoryStore restored = new InMemoryStore();

        assertThat(Pruning.prune(target, any -> true, 1, LockHolder.ofCommand(), Clock.systemUTC())
                        .freedBytes())
                .isPositive();
        StoredBackup.open(target, BackupId.allIn(target).get(0)).copyTo(restored);

        assertThat(SourceTable.all(restored)).hasSize(2).isEqualTo(SourceTable.all(store));
    }

    @Test
    void shouldNameAWrongSecretAndAMissingBucket() throws IOException {
        try (S3Target denied = open("s3://vault", "wrong");
                S3Target missing = open("s3://missing", SeaweedServer.SECRET)) {
            assertThatThrownBy(() -> denied.read("data/ready")).hasMessageContaining("403 SignatureDoesNotMatch");
            assertThatThrownBy(() -> missing.list("data/")).hasMessageContaining("404 NoSuchBucket");
        }
    }

    /** The second size is that of two whole parts, so the last request asks for a range after the end. */
    @ParameterizedTest
    @ValueSource(ints = {1, 10 << 20, (10 << 20) + 1})
    void shouldMoveAFileOfAnySizeInParts(int size, @TempDir Path local) throws IOException {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        ByteArrayOutputStream read = new ByteArrayOutputStream();

        try (S3Target target = open("s3://parts/" + size, SeaweedServer.SECRET);
                FileChannel file = FileChannel.open(Files.write(local.resolve("file"), content))) {
            target.probe();
            target.upload("events/a", file);

            assertThat(target.reports("events/a", file)).isTrue();
            assertThat(target.reports("events/", file)).isFalse();
            assertThat(target.download("events/a", read)).isTrue();
            assertThat(target.download("events/b", read)).isFalse();
            assertThat(target.list("")).containsOnlyKeys("events/a");
            target.rehearse("marks/test");
        }
        assertThat(Arrays.equals(read.toByteArray(), content)).isTrue();
    }
}
