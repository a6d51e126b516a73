package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of {@code release.sh} that build nothing, in a checkout that has only the real POM and a changelog. */
@Tag("slow")
class ReleaseScriptIT {
    private static final String CHANGELOG = """
            # Changelog

            ## %1$s1

            Later.

            ## %1$s, commit 0123abcd

            ### News

            - A [page](CONTRIBUTING.md#build), a [notice](#notices)
              and a [site](https://example.org).
            - Another item.

            ```sh
            one
            two
            ```

            ## 0.0.1

            Earlier.
            """.formatted(Shell.VERSION);

    /** A row of the list at the top of the changelog: the heading of the notice, its anchor, and the version that fixes the loss. */
    private static final Pattern NOTICE = Pattern.compile("(?m)^\\| \\[(.+)]\\(#(.+)\\) \\| ([\\d.]+) \\|$");

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void checkOut() throws Exception {
        shell = new Shell(directory);
        shell.export("REPOSITORY_URL", "https://git.example/ours");
        shell.run("mkdir deploy; cp \"$DEPLOY/release.sh\" deploy; cp \"$DEPLOY/../pom.xml\" .");
        Files.writeString(directory.resolve("CHANGELOG.md"), CHANGELOG);
    }

    @AfterEach
    void stop() {
        shell.close();
    }

    @Test
    void shouldCutTheNotesFromTheChangelog() throws Exception {
        shell.run("deploy/release.sh v$VERSION notes");

        assertThat(directory.resolve("target/dist/NOTES.md")).content().startsWith("""
                ### News

                - A [page](%1$s/CONTRIBUTING.md#build), a [notice](%1$s/CHANGELOG.md#notices) and a [site](https://example.org).
                - Another item.

                ```sh
                one
                two
                ```

                ### Install
                """.formatted(
                        "https://git.example/ours/blob/v" + Shell.VERSION));
    }

    @Test
    void shouldPutEachNoticeOfLostDataIntoTheNotesOfTheVersionThatFixesIt() throws Exception {
        String changelog = Files.readString(Path.of("../CHANGELOG.md"));
        String top = changelog.split("(?m)^## \\d", 2)[0];
        List<MatchResult> notices = NOTICE.matcher(top).results().toList();
        assertThat(top).as("the top only lists the notices").doesNotContain("###");
        assertThat(notices).isNotEmpty();
        Files.writeString(directory.resolve("CHANGELOG.md"), changelog);

        for (MatchResult notice : notices) {
            String notes = notesOf(notice.group(3));

            assertThat(notes).contains("\n#### " + notice.group(1) + "\n");
            assertThat(notes).as("a release page resolves no relative link").doesNotContainPattern("]\\((?!https://)");
            assertThat(notice.group(2)).isEqualTo(anchorOf(notice.group(1)));
        }
    }

    @Test
    void shouldListTheChecksumsOfFilesFromOtherMachinesToo() throws Exception {
        shell.run("deploy/release.sh v$VERSION notes checksums; echo other > target/dist/other.deb");

        shell.run("deploy/release.sh v$VERSION checksums");

        assertThat(shell.run("cd target/dist; shasum -a 256 --check SHA256SUMS").lines())
                .containsExactlyInAnyOrder("NOTES.md: OK", "other.deb: OK");
    }

    @Test
    void shouldRefuseWhatIsNoReleaseOfThisCheckout() throws Exception {
        assertThat(shell.run(1, "deploy/release.sh v0.0.1")).contains("expected the tag v" + Shell.VERSION);
        assertThat(shell.run(1, "deploy/release.sh v$VERSION note")).contains("expected one of the parts");
        assertThat(shell.run(1, "REPOSITORY_URL='a b' deploy/release.sh v$VERSION"))
                .contains("expected a REPOSITORY_URL");
        for (String changelog :
                new String[] {"## 0.0.1\nEarlier.\n", "## " + Shell.VERSION + "\n\n## 0.0.1\nEarlier.\n"}) {
            Files.writeString(directory.resolve("CHANGELOG.md"), changelog);
            assertThat(shell.run(1, "deploy/release.sh v$VERSION")).contains("CHANGELOG.md has no text");
        }

        assertThat(directory.resolve("target")).doesNotExist();
    }

    private String notesOf(String version) throws Exception {
        shell.run("""
                sed "s,^  <version>$VERSION<,  <version>%1$s<," "$DEPLOY/../pom.xml" > pom.xml
                deploy/release.sh v%1$s notes
                """.formatted(version));
        return Files.readString(directory.resolve("target/dist/NOTES.md"));
    }

    private static String anchorOf(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }
}
