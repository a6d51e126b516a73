package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Publishes the files that {@code release.sh} has left in {@code target/dist} to {@link Registries}. A user who is not root then installs
 * the server and the clients from there, and consumes an event with each client.
 */
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleaseRehearsalIT {
    private static final Path DIST = Path.of("../target/dist").toAbsolutePath().normalize();
    private static final String PUBLISH = "exec \"$DEPLOY/publish.sh\" v$VERSION ";
    private static final String WITHOUT_JAVA = "unset JAVA_HOME; PATH=$HOME/.local/bin:$ROOT/no-java; ";
    private static final String CONNECTED = "set -a; . ~/dev.env; set +a; ";

    private static final String JAVA_CONSUMER = """
            import dev.penstock.client.*;

            class Consumer {
                public static void main(String[] arguments) {
                    ReceiveOptions one = ReceiveOptions.upTo(1).waiting(java.time.Duration.ofSeconds(20));
                    System.out.println(PenstockClient.fromEnvironment().receive("java", one).messages().get(0).event().row());
                }
            }
            """;

    private Path root;
    private Shell maintainer;
    private Shell user;
    private FileServer server;
    private Shell.Job node;

    @BeforeAll
    void publishAndInstall(@TempDir Path directory) throws Exception {
        assertThat(DIST.resolve("SHA256SUMS")).as("run deploy/release.sh first").exists();
        root = directory;
        maintainer = new Shell(root);
        user = new Shell(root);
        server = new FileServer(root);
        Files.createSymbolicLink(root.resolve("release"), DIST);
        user.export("ROOT", root);
        user.export("SERVER", server.url());
        user.export("NPM_URL", new Registries(maintainer, server, root).npmUrl());
        createSigningKey();
        for (String destination : List.of("npm", "pypi", "maven")) {
            maintainer.run(PUBLISH + destination);
        }
        startServer();
    }

    @AfterAll
    void stop() throws Exception {
        if (server != null) {
            user.close();
            // JUnit would log a warning for each link.
            maintainer.run("rm -rf no-java");
            maintainer.close();
            server.close();
        }
    }

    @Test
    void shouldRunWithItsOwnJavaAndWithoutRoot() {
        ProcessHandle.Info process = node.process().info();

        assertThat(process.command().orElseThrow()).endsWith("/lib/penstock/" + Shell.VERSION + "/runtime/bin/java");
        assertThat(process.user().orElseThrow()).isNotEqualTo("root");
    }

    @Test
    void shouldConsumeWithTheClientFromNpm() throws Exception {
        assertThat(user.run(asUser("typescript", CONNECTED + """
                echo {} > package.json
                npm install --no-audit --registry "$NPM_URL" penstock-client
                exec node --input-type=module -e "
                    import {PenstockClient} from 'penstock-client';
                    const stop = new AbortController();
                    await new PenstockClient().consume('typescript', event => { console.log(event.record); stop.abort(); }, {signal: stop.signal});"
                """))).contains("first note");
    }

    @Test
    void shouldConsumeWithTheClientFromPip() throws Exception {
        assertThat(user.run(asUser("python", CONNECTED + """
                python3 -m venv venv
                for form in --no-binary --only-binary; do
                    venv/bin/pip --isolated install --force-reinstall --index-url "$SERVER/simple" $form :all: penstock-client
                done
                exec venv/bin/python -c "
                import penstock, threading
                stop = threading.Event()
                penstock.PenstockClient().consume('python', lambda message: (print(message.event.record), stop.set()), stop=stop)"
                """))).contains("first note");
    }

    @Test
    void shouldConsumeWithTheClientFromMaven() throws Exception {
        user.export("REPOSITORY", server.url() + "/maven");
        user.export("POM", MavenApplication.POM);
        user.export("APPLICATION", MavenApplication.APPLICATION);
        user.export("CONSUMER", JAVA_CONSUMER);

        assertThat(user.run(asUser("java", CONNECTED + """
                printenv POM > pom.xml; printenv APPLICATION > App.java; printenv CONSUMER > Consumer.java
                %s
                exec "$JAVA_HOME/bin/java" -cp "$(cat classpath)" Consumer.java
                """.formatted(MavenApplication.RUN))))
                .contains("[7800]", "first note");
    }

    @Test
    void shouldGiveMavenCentralAllThatItRequires() throws Exception {
        for (String library : List.of("penstock-client", "penstock-testcontainers", "penstock-spring-boot-starter")) {
            String files = "maven/dev/penstock/%1$s/%2$s/%1$s-%2$s".formatted(library, Shell.VERSION);

            maintainer.run("""
                    for file in %1$s.pom %1$s.jar %1$s-sources.jar %1$s-javadoc.jar; do
                        gpgv --keyring ./public.gpg "$file.asc" "$file"
                        echo "$(cat "$file.md5")  $file" | md5sum --check
                        echo "$(cat "$file.sha1")  $file" | sha1sum --check
                    done
                    """.formatted(files));
            assertThat(root.resolve(files + ".pom"))
                    .content()
                    .contains("<name>", "<description>", "<license>", "</scm>", "<developer>")
                    .doesNotContain("<parent>", "${");
        }
    }

    @Test
    void shouldFailIfARegistryRefuses() throws Exception {
        assertThat(maintainer.run(1, PUBLISH + "maven")).contains("refused the deployment");
        assertThat(maintainer.run(1, "export MAVEN_CENTRAL_PASSWORD=wrong; " + PUBLISH + "maven"))
                .contains("refused the upload: wrong token");
        assertThat(maintainer.run(1, PUBLISH + "pypi")).contains("400").doesNotContain(Registries.PYPI_TOKEN);
        assertThat(maintainer.run(1, PUBLISH + "npm")).contains("previously published");
    }

    @Test
    void shouldFailIfARegistryDoesNotTrustTheJob() throws Exception {
        String otherJob = "export ACTIONS_ID_TOKEN_REQUEST_TOKEN=" + JobIdentity.OTHER_JOB + "; ";

        assertThat(maintainer.run(1, otherJob + PUBLISH + "npm"))
                .contains("no trusted publisher", "check the trusted publisher");
        assertThat(maintainer.run(1, otherJob + PUBLISH + "pypi"))
                .contains("invalid-publisher", "Check the trusted publisher");
        assertThat(maintainer.run(1, "export ACTIONS_ID_TOKEN_REQUEST_TOKEN=wrong; " + PUBLISH + "pypi"))
                .contains("GitHub has not confirmed");
    }

    @ParameterizedTest
    @CsvSource({"npm, NPM_PUBLISH, NPM_TOKEN", "pypi, PYPI_PUBLISH, PYPI_TOKEN"})
    void shouldPublishWithoutATokenOnlyIfAllIsSetUp(String destination, String variable, String token)
            throws Exception {
        String publish = "; " + PUBLISH + destination;

        assertThat(maintainer.run("export %s= %s=".formatted(variable, token) + publish))
                .contains("nothing is uploaded");
        assertThat(maintainer.run(1, "export %s= %s=set".formatted(variable, token) + publish))
                .contains(token + " is not used");
        assertThat(maintainer.run(1, "export " + variable + "=yes" + publish)).contains("expected true or false");
        assertThat(maintainer.run(1, "unset ACTIONS_ID_TOKEN_REQUEST_URL" + publish))
                .contains("id-token: write");
    }

    @Test
    void shouldRefuseAnNpmWithoutTrustedPublishing() throws Exception {
        maintainer.run("mkdir old; printf '#!/bin/sh\\necho 11.4.2\\n' > old/npm; chmod +x old/npm");

        assertThat(maintainer.run(1, "PATH=$PWD/old:$PATH; " + PUBLISH + "npm")).contains("needs npm 11.5.1 or newer");
    }

    @Test
    void shouldPublishOnlyWithAllCredentials() throws Exception {
        assertThat(maintainer.run(1, "export MAVEN_GPG_KEY=; " + PUBLISH + "maven"))
                .contains("also needs MAVEN_GPG_KEY");
    }

    @Test
    void shouldRefuseADamagedArchive() throws Exception {
        maintainer.run("""
                mkdir damaged
                cp release/SHA256SUMS release/*-jre.tar.gz damaged
                for archive in damaged/*.tar.gz; do printf damage | dd of="$archive" bs=1 seek=1000000 conv=notrunc; done
                """);

        String output = user.run(1, asUser("damaged", WITHOUT_JAVA + """
                curl -fsS "$SERVER/release/install.sh" | HOME=$PWD sh -s -- --from "$SERVER/damaged"
                """));

        assertThat(output).contains("is damaged");
        assertThat(root.resolve("home/damaged")).isEmptyDirectory();
    }

    private void createSigningKey() throws Exception {
        maintainer.export("MAVEN_GPG_PASSPHRASE", "two words");
        maintainer.run("""
                export GNUPGHOME=$PWD/keys
                mkdir -m 700 keys
                set -- --batch --pinentry-mode loopback --passphrase "$MAVEN_GPG_PASSPHRASE"
                gpg "$@" --quick-generate-key rehearsal@example.org ed25519 sign
                gpg "$@" --armor --export-secret-keys > secret.asc
                gpg --export > public.gpg
                gpgconf --kill gpg-agent
                """);
        maintainer.export("MAVEN_GPG_KEY", Files.readString(root.resolve("secret.asc")));
    }

    /** Installs the server, and commits one row that each client's group has to deliver. */
    private void startServer() throws Exception {
        user.run("""
                mkdir home no-java
                ln -s /usr/bin/* no-java
                rm -f no-java/java
                chmod 755 . no-java
                [ "$(id -u)" != 0 ] || chown nobody home
                """);
        user.run(asUser("server", WITHOUT_JAVA + """
                curl -fsS "$SERVER/release/install.sh" | sh -s -- --from "$SERVER/release"
                """));
        int port = FreePorts.row(2);
        node = user.start(asUser(
                "server",
                WITHOUT_JAVA + "exec penstock dev --env-file ~/dev.env --http-port " + port + " --pg-port "
                        + (port + 1)));
        node.awaitThat(() -> Files.exists(root.resolve("home/dev.env")));
        user.run(asUser("server", WITHOUT_JAVA + CONNECTED + """
                for group in typescript python java; do penstock groups create $group; done
                psql "$DATABASE_URL" -c "create table notes (body text primary key)" -c "insert into notes values ('first note')"
                """));
    }

    /** Returns a command that runs the script in a directory of the user's home. If the test runs as root, the user is {@code nobody}. */
    private static String asUser(String directory, String script) {
        return """
                export HOME=$ROOT/home
                # Java does not read HOME, but takes the home from the list of users.
                export XDG_CACHE_HOME=$HOME/.cache XDG_CONFIG_HOME=$HOME/.config XDG_STATE_HOME=$HOME/.local/state
                [ "$(id -u)" != 0 ] || set -- setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups
                exec "$@" sh -ec %s
                """.formatted(Shell.quoted("mkdir -p ~/%1$s; cd ~/%1$s; %2$s".formatted(directory, script)));
    }
}
