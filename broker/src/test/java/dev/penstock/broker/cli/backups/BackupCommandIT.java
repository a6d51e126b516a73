package dev.penstock.broker.cli.backups;

import static dev.penstock.broker.cli.backups.BackupNodes.MASTER_KEY;
import static dev.penstock.broker.cli.backups.BackupNodes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.storage.backup.BackupId;
import dev.penstock.storage.backup.DirectoryTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The commands with a real node. {@code BackupClusterIT} has three, and Postgres. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class BackupCommandIT {

    private Path directory;
    private BackupNodes nodes;
    private String target;

    @BeforeAll
    void backUpANodeTwice(@TempDir Path shared) throws Exception {
        directory = shared;
        nodes = new BackupNodes(directory);
        target = directory.resolve("my backups").toString();
        nodes.withNode(nodes.configure("old", "old", MASTER_KEY), cli -> {
            for (String key : List.of("first-key", "second-key")) {
                succeed(CliRun.of(cli, "keys", "create", key, "--scope", "monitor"));
                assertThat(succeed(CliRun.of(cli, "backup", "create", target))).startsWith("created 00000");
            }
            assertThat(succeed(CliRun.of(cli, "backup", "status"))).startsWith("no backups are scheduled");
            assertThat(directory.resolve("old/tmp")).isDirectoryNotContaining("glob:**/backup-*");
        });
    }

    private CliRun backup(String... arguments) {
        return CliRun.of(
                directory,
                Stream.concat(Stream.of("backup"), Stream.of(arguments)).toArray(String[]::new));
    }

    private static void assertFails(CliRun run, int exitCode, String... words) {
        assertThat(run.err().replaceAll("\\s+", " ")).contains(words);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    private DirectoryTarget copyOfTarget(String name) throws IOException {
        DirectoryTarget original = new DirectoryTarget(Path.of(target));
        DirectoryTarget copy = new DirectoryTarget(directory.resolve(name));
        for (String folder : List.of("backups/", "data/")) {
            for (String file : original.list(folder).keySet()) {
                copy.write(file, original.read(file).orElseThrow());
            }
        }
        return copy;
    }

    @Test
    void shouldRestoreTheBackupThatIsNamed() throws Exception {
        String config = nodes.configure("new", "new", MASTER_KEY);
        String first = new ObjectMapper()
                .readTree(succeed(backup("list", target, "--json")))
                .at("/backups/0/name")
                .asText();

        CliRun restore = backup("restore", target, "--config", config, "--backup", first);

        succeed(restore);
        assertThat(restore.err()).contains("penstock cluster resume");
        assertFails(backup("restore", target, "--config", config), ExitCode.CONFLICT, "has data");
        nodes.withNode(config, cli -> {
            succeed(CliRun.of(cli, "keys", "create", "third-key", "--scope", "monitor"));
            assertThat(succeed(CliRun.of(cli, "keys", "ls")))
                    .contains("first-key", "third-key")
                    .doesNotContain("second-key");
            assertThat(CliRun.of(cli, "status").out().replaceAll("\\s+", " "))
                    .containsPattern("history (\\S{36}), restored from old \\((?!\\1)\\S{36}\\) at Raft index "
                            + first.substring(first.lastIndexOf('_') + 1));
            assertThat(succeed(CliRun.of(cli, "cluster", "resume"))).contains("the cluster is resumed");
        });
    }

    @Test
    void shouldNameAllReasonsAgainstARestoreAtOnce() throws IOException {
        CliRun run = backup("restore", target, "--config", nodes.configure("old", "old", "x".repeat(32)));

        assertFails(run, ExitCode.CONFLICT, "has data", "cluster.master_key", "cluster.id", "cluster.secret");
    }

    @Test
    void shouldRefuseTheIdOfAnEarlierRestoreThatHasBackups() throws IOException {
        DirectoryTarget copy = copyOfTarget("shared");
        String first = BackupId.allIn(copy).get(0).toString();
        copy.write("backups/000003_trial_99", new byte[0]);

        CliRun run = backup(
                "restore",
                copy.toString(),
                "--config",
                nodes.configure("again", "trial", MASTER_KEY),
                "--backup",
                first);

        assertFails(run, ExitCode.CONFLICT, "an id that was never used");
    }

    @Test
    void shouldPruneAndThenNameADamagedFileBeforeAnythingIsChanged() throws IOException {
        DirectoryTarget copy = copyOfTarget("damaged");
        assertThat(succeed(backup("prune", copy.toString(), "--keep", "1")))
                .contains("deleted 000001_old_", "kept 1 backup");
        assertThat(succeed(backup("verify", copy.toString()))).matches("000002_old_\\d+ is whole\\s");
        String file = copy.list("data/").keySet().iterator().next();

        copy.write(file, new byte[copy.read(file).orElseThrow().length]);

        assertFails(backup("verify", copy.toString()), ExitCode.FAILURE, file);
        assertFails(
                backup("restore", copy.toString(), "--config", nodes.configure("unused", "new", MASTER_KEY)),
                ExitCode.FAILURE,
                file);
        assertThat(directory.resolve("unused")).doesNotExist();
    }

    @Test
    void shouldRefuseBadArguments() {
        assertFails(backup("verify", target + "-typo"), ExitCode.NOT_FOUND, "no complete backup");
        assertFails(backup("verify", target, "--backup", "7"), ExitCode.NOT_FOUND, "no backup 7");
        assertFails(backup("prune", target, "--keep", "0"), ExitCode.USAGE, "at least 1");
        assertFails(backup("create", target, "--rate", "fast"), ExitCode.USAGE, "--rate");
        assertFails(backup("list", "gs://bucket"), ExitCode.USAGE, "s3://BUCKET");
        assertFails(backup("list", "s3://bucket"), ExitCode.USAGE, "--s3-endpoint");
    }

    @Test
    void shouldKeepTheHistoriesOfOneClusterApart() throws Exception {
        String copy = copyOfTarget("histories").toString();
        nodes.withNode(nodes.configure("emptied", "old", MASTER_KEY), cli -> {
            assertFails(CliRun.of(cli, "backup", "create", copy), ExitCode.CONFLICT, "another history", "--start-over");
            succeed(CliRun.of(cli, "backup", "create", copy, "--start-over"));
            succeed(CliRun.of(cli, "backup", "create", copy));
            assertFails(CliRun.of(cli, "backup", "start-over"), ExitCode.USAGE, "start-over --yes");
            assertThat(succeed(CliRun.of(cli, "backup", "start-over", "--yes"))).startsWith("nothing was changed");
        });

        assertThat(succeed(backup("prune", copy, "--keep", "1"))).contains("kept 2 backups");
        String config = nodes.configure("undecided", "new", MASTER_KEY);
        assertFails(backup("restore", copy, "--config", config), ExitCode.USAGE, "000002_old_", "000004_old_");
        String history = new ObjectMapper()
                .readTree(succeed(backup("list", copy, "--json")))
                .at("/backups/1/history")
                .asText();
        assertThat(succeed(backup("prune", copy, "--cluster", "old", "--history", history, "--keep", "0")))
                .contains("deleted 000004_old_", "kept 1 backup");
    }
}
