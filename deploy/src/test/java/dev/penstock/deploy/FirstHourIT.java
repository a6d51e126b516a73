package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the six steps of the manual in one shell, from each of the two archives. */
@Tag("slow")
@Tag("nightly")
@Tag("third-3")
class FirstHourIT {

    private static final Pattern STEP = Pattern.compile("(?m)^\\d\\. .*\\((.+)\\)$");
    private static final Pattern COMMANDS = Pattern.compile("(?s)```sh\n(.*?)```");

    private static final String HIDE_JAVA = """
    mkdir -p no-java/bin && printf '#!/bin/sh\\nexit 99\\n' > no-java/bin/java && chmod +x no-java/bin/java
    export JAVA_HOME=$PWD/no-java PATH=$PWD/no-java/bin:$PATH
    """;

    /** A failed step leaves no node behind. */
    private static final String CLEAN_UP = """
    trap 'jobs -p > jobs; kill $(cat jobs) 2> /dev/null || :' EXIT
    trap 'exit 1' TERM
    """;

    private final int port = FreePorts.row(8);

    @TempDir
    private Path directory;

    @Test
    void shouldLeadFromTheDemoToProduction() throws Exception {
        try (Shell shell = new Shell(directory)) {
            shell.run("tar xzf \"$ARCHIVE\" --strip-components 1");
            shell.export("PENSTOCK_NO_RECORDING", 1);
            shell.export("PENSTOCK_JAVA_OPTS", "-XX:TieredStopAtLevel=1");

            assertThat(followSteps(shell, CLEAN_UP)).hasSize(3);
        }
    }

    @Test
    void shouldNeedNoJavaWithTheArchiveThatBringsItsOwn() throws Exception {
        try (Shell shell = new Shell(directory)) {
            Assumptions.assumeTrue(
                    shell.succeeds("grep -q '^JAVA_VERSION=.25' /usr/lib/jvm/*/release"), "no JDK 25 is installed");
            Shell.Job bundling = shell.start("exec sh \"$DEPLOY/bundle.sh\" \"$ARCHIVE\" .");
            // The training takes longer than other commands may.
            bundling.process().waitFor(10, TimeUnit.MINUTES);
            assertThat(bundling.exitCode()).as(bundling.output()).isZero();
            shell.run("tar xzf ./*-jre.tar.gz --strip-components 1");

            assertThat(followSteps(shell, HIDE_JAVA + CLEAN_UP))
                    .hasSize(3)
                    .allSatisfy(line -> assertThat(line).contains("/runtime/bin/java", "-XX:AOTCache="));
        }
    }

    /** Checks what the steps print, and returns the command lines of the demo's nodes. */
    private List<String> followSteps(Shell shell, String preparation) throws Exception {
        shell.assumeInstalled("psql", "curl");
        try (TestPostgres postgres = TestPostgres.started()) {
            shell.export("XDG_STATE_HOME", directory.resolve("state"));
            shell.export("XDG_CACHE_HOME", Path.of("target/cache").toAbsolutePath());
            shell.export("DATABASE_URL", "postgresql://postgres@127.0.0.1:" + postgres.port() + "/postgres");
            List<String> steps = steps();

            Shell.Job demo = shell.start(preparation + "exec " + steps.get(0).strip() + " --http-port " + (port + 3)
                    + " --pg-port " + (port + 7));
            demo.awaitThat(() -> demo.output().contains("lost 0"));
            List<String> nodes = demo.process()
                    .descendants()
                    .flatMap(one -> one.info().commandLine().stream())
                    .filter(line -> line.contains("penstock.jar start"))
                    .toList();
            demo.stop();
            String output = shell.run(preparation + String.join("", steps.subList(1, steps.size())));

            assertThat(steps).hasSize(6);

            assertThat(demo.output()).doesNotContain("recording");
            assertThat(output)
                    .containsSubsequence(
                            "0 failed",
                            "{\"id\":1,\"status\":\"new\"}",
                            "{\"results\":[{\"ok\":true}]}",
                            "shipped",
                            "1 would come again",
                            "moved my-service",
                            "follower",
                            "{\"id\":2,\"status\":\"new\"}",
                            "created 000001",
                            "dropped slot");
            return nodes;
        }
    }

    /** Returns the commands of each page, with the ports of this test. */
    private List<String> steps() throws IOException {
        Path docs = directory.resolve("docs");
        List<String> steps = new ArrayList<>();
        for (MatchResult page : STEP.matcher(Files.readString(docs.resolve("README.md")))
                .results()
                .toList()) {
            String commands = COMMANDS.matcher(Files.readString(docs.resolve(page.group(1))))
                    .results()
                    .map(block -> block.group(1))
                    .collect(Collectors.joining());
            steps.add(Pattern.compile(":780(\\d)")
                    .matcher(commands)
                    .replaceAll(found -> ":" + (port + Integer.parseInt(found.group(1)))));
        }
        return steps;
    }
}
