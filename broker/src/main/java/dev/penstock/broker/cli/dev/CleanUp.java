package dev.penstock.broker.cli.dev;

import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.local.SecretFile;
import dev.penstock.local.Workspace;
import dev.penstock.local.process.BrokerProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** {@code penstock dev --clean-up}: drops what killed runs have left in a database. Stateless. */
final class CleanUp {
    private CleanUp() {}

    /** Has the watchdog run the command if this process is killed. The URL is in a file, because any user can read the arguments of a process. */
    static void arrange(Workspace workspace, DatabaseLogin login) throws IOException {
        Path arguments = workspace.directory().resolve("clean-up.arguments").toAbsolutePath();
        String escaped = login.text().strip().replace("\\", "\\\\").replace("\"", "\\\"");
        SecretFile.replace(arguments, "\"--database-url=" + escaped + "\"\n");
        List<String> command = new ArrayList<>(BrokerProgram.command());
        command.addAll(List.of("dev", "--clean-up", "@" + arguments));
        workspace.watchdog().runLast(command);
    }

    /** Returns the exit code. */
    static int run(DatabaseLogin login, PrintStream out, PrintStream err) throws InterruptedException {
        DevDatabase database = new DevDatabase(login, "penstock_clean_up", true, false);
        try {
            List<String> runs = database.abandoned();
            for (String run : runs) {
                database.remove(run);
                out.println("dropped the slot and the publication " + run);
            }
            if (runs.isEmpty()) {
                out.println("no killed run has left anything that this role can drop");
            }
            return ExitCode.OK;
        } catch (SQLException e) {
            err.println("penstock dev: " + e.getMessage());
            return ExitCode.FAILURE;
        } finally {
            database.disconnect();
        }
    }
}
