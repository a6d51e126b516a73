package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the installer that {@code release.sh} makes, with tiny archives. {@link ReleaseRehearsalIT} installs the real one. */
@Tag("slow")
class InstallerIT {
    private static final String FILES = "releases/download/v1.0.0/";
    private static final String INSTALL =
            "HOME=\"$PWD/my home\" TMPDIR=$PWD/tmp PATH=$PWD/bin /bin/sh < " + FILES + "install.sh";
    private static final String RUN = "'my home/.local/bin/penstock'";

    @TempDir
    private Path directory;

    private Shell shell;
    private FileServer server;

    /** The installer finds only the programs in {@code bin}. */
    @BeforeEach
    void releaseFirstVersion() throws Exception {
        shell = new Shell(directory);
        server = new FileServer(directory);
        shell.export("REPOSITORY_URL", server.url());
        shell.run("""
                mkdir bin tmp 'my home'
                for tool in curl gzip ln mkdir mktemp mv rm rmdir shasum tar; do ln -s "$(command -v $tool)" bin; done
                """);
        pretendToBe("Linux", "x86_64");
        release("1.0.0", "echo $version $platform");
    }

    @AfterEach
    void stop() throws Exception {
        // JUnit would log a warning for each link.
        shell.run("rm -r bin");
        shell.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "Linux,x86_64,linux-amd64",
        "Linux,aarch64,linux-arm64",
        "Darwin,x86_64,macos-amd64",
        "Darwin,arm64,macos-arm64"
    })
    void shouldInstallTheArchiveOfItsMachine(String system, String machine, String platform) throws Exception {
        pretendToBe(system, machine);

        assertThat(shell.run(INSTALL)).contains("export PATH=");

        assertThat(shell.run(RUN)).isEqualTo("1.0.0 " + platform + "\n");
        assertThat(directory.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void shouldUpgradeAndKeepTheVersionFromWhichANodeMayRun() throws Exception {
        shell.run(INSTALL);
        release("1.1.0", "echo $version");

        String output = shell.run(INSTALL.replace("1.0.0", "1.1.0"));

        assertThat(shell.run(RUN)).isEqualTo("1.1.0\n");
        assertThat(output).contains("lib/penstock/1.0.0 when no node runs from it");
        assertThat(shell.run("ls -A 'my home/.local/lib/penstock'")).isEqualTo("1.0.0\n1.1.0\n");
    }

    @Test
    void shouldRepairTheSameVersion() throws Exception {
        shell.run(INSTALL + "; rm 'my home/.local/lib/penstock/1.0.0/penstock'");

        shell.run(INSTALL);

        assertThat(shell.run(RUN)).startsWith("1.0.0");
    }

    @Test
    void shouldKeepTheInstalledVersionIfTheNewOneDoesNotRun() throws Exception {
        shell.run(INSTALL);
        release("1.1.0", "exit 1");

        assertThat(shell.run(1, INSTALL.replace("1.0.0", "1.1.0"))).contains("does not run on this machine");

        assertThat(shell.run(RUN)).startsWith("1.0.0");
        assertThat(shell.run("ls -A 'my home/.local/lib/penstock'")).isEqualTo("1.0.0\n");
    }

    @Test
    void shouldTakeAnotherPrefixAndAnotherSource() throws Exception {
        shell.run("mkdir mirror; mv " + FILES + "SHA256SUMS " + FILES + "*.tar.gz mirror");

        shell.run(INSTALL + " -s -- --prefix tools --from \"file://$PWD/mirror\"");

        assertThat(shell.run("tools/bin/penstock")).startsWith("1.0.0");
        assertThat(directory.resolve("my home")).isEmptyDirectory();
        assertThat(shell.run(1, INSTALL + " -s -- --prefix")).contains("usage");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            echo damage >> $FILES/*linux-amd64*                      | is damaged
            echo > $FILES/SHA256SUMS                                 | has no checksum for penstock-1.0.0-linux-amd64-jre.tar.gz
            rm $FILES/SHA256SUMS                                     | cannot download
            rm $FILES/*linux-amd64*                                  | cannot download
            rm bin/curl                                              | curl or wget is needed
            rm bin/shasum                                            | sha256sum or shasum is needed
            rm bin/tar                                               | tar is needed
            echo echo riscv64 > bin/uname                            | there is no tarball for
            echo "echo musl libc; exit 1" > bin/ldd; chmod +x bin/ldd | needs glibc
            """)
    void shouldSayWhatIsWrongAndLeaveNothingBehind(String fault, String message) throws Exception {
        // Only bash expands a pattern after a redirection.
        shell.run("FILES=" + FILES + " bash -ec " + Shell.quoted(fault));

        assertThat(shell.run(1, INSTALL)).contains(message);

        assertThat(directory.resolve("my home")).isEmptyDirectory();
        assertThat(directory.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void shouldNotReplaceAProgramOfTheUser() throws Exception {
        shell.run("mkdir -p 'my home/.local/bin'; echo mine > " + RUN);

        assertThat(shell.run(1, INSTALL)).contains("it is not a link");

        assertThat(shell.run("cat " + RUN)).isEqualTo("mine\n");
    }

    private void pretendToBe(String system, String machine) throws Exception {
        shell.run("echo 'case $1 in -s) echo %s ;; -m) echo %s ;; esac' > bin/uname; chmod +x bin/uname"
                .formatted(system, machine));
    }

    /** @param program the script that stands for Penstock, in which {@code $version} and {@code $platform} are replaced */
    private void release(String version, String program) throws Exception {
        shell.run("""
                version=%s
                mkdir -p "$version/deploy" "$version/target/dist" "$version/penstock-$version" releases/download
                cd "$version"
                cp "$DEPLOY/release.sh" "$DEPLOY/install.sh.in" deploy
                echo "  <version>$version</version>" > pom.xml
                printf '## %%s\\nNews.\\n' "$version" > CHANGELOG.md
                for platform in linux-amd64 linux-arm64 macos-amd64 macos-arm64; do
                    echo "%s" > "penstock-$version/penstock"
                    chmod +x "penstock-$version/penstock"
                    tar czf "target/dist/penstock-$version-$platform-jre.tar.gz" "penstock-$version"
                done
                deploy/release.sh "v$version" installer checksums
                mv target/dist "../releases/download/v$version"
                """.formatted(version, program));
    }
}
