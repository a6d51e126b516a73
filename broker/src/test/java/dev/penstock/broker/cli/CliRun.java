package dev.penstock.broker.cli;

import dev.penstock.broker.cli.common.CliEnvironment;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One run of the program in this process. */
public record CliRun(int exitCode, String out, String err) {

    /** As a user without context and environment. */
    public static CliRun of(Path home, String... arguments) {
        return of(new CliEnvironment(Map.of(), home), arguments);
    }

    /** With the URL of that API and its key. */
    static CliRun asking(FakeApi api, Path home, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--url", api.url(), "--token", FakeApi.TOKEN));
        return of(home, all.toArray(String[]::new));
    }

    public static CliRun of(CliEnvironment cli, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = PenstockCommand.execute(cli, new PrintWriter(out, true), new PrintWriter(err, true), arguments);
        return new CliRun(exitCode, out.toString(), err.toString());
    }
}
