package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Publishes the Java libraries to a directory, and builds an application that gets them from there. */
@Tag("deploy")
class PublishedClientsIT {
    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>example</groupId><artifactId>app</artifactId><version>1</version>
              <repositories>
                <repository><id>published</id><url>file://${project.basedir}/published</url></repository>
              </repositories>
              <dependencies>
                <dependency>
                  <groupId>dev.penstock</groupId><artifactId>penstock-client</artifactId><version>${env.VERSION}</version>
                </dependency>
                <dependency>
                  <groupId>dev.penstock</groupId><artifactId>penstock-testcontainers</artifactId><version>${env.VERSION}</version>
                </dependency>
              </dependencies>
            </project>
            """;

    private static final String APPLICATION = """
            class App {
                public static void main(String[] arguments) {
                    System.out.println(new dev.penstock.testcontainers.PenstockContainer("penstock:1").getExposedPorts());
                    System.out.println(new dev.penstock.client.Sources.Removed("main", true, null).toJson());
                }
            }
            """;

    @Test
    void shouldWorkWithoutTheParentPom(@TempDir Path directory) throws Exception {
        try (Shell shell = new Shell(directory)) {
            // given: a copy, because this build still uses its jars
            shell.assumeInstalled("mvn");
            shell.export("CACHE", System.getProperty("localRepository"));
            Files.writeString(directory.resolve("pom.xml"), POM);
            Files.writeString(directory.resolve("App.java"), APPLICATION);
            shell.run(
                    "mkdir copy; (cd \"$DEPLOY/..\"; tar c .mvn pom.xml */pom.xml client/src client/testcontainers/pom.xml client/testcontainers/src) | tar x -C copy");

            // when: both builds have a local repository with everything but Penstock
            shell.run("""
                    mkdir local; ln -s "$CACHE"/* local; rm -f local/dev
                    exec mvn -f copy -Dmaven.repo.local="$PWD/local" -Prelease -pl client,client/testcontainers deploy \
                        -Dmaven.test.skip -Dmaven.install.skip -Dspotless.check.skip -DaltDeploymentRepository="published::file://$PWD/published"
                    """);
            String output = shell.run("""
                    mvn -B -q -Dmaven.repo.local="$PWD/local" -Dmdep.outputFile=classpath \
                        org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath
                    exec "$JAVA_HOME/bin/java" -cp "$(cat classpath)" App.java
                    """);
            shell.run("rm -r local");

            // then
            assertThat(output).contains("[7800]", "\"slot_dropped\":true");
            for (String library : List.of("penstock-client", "penstock-testcontainers")) {
                String files = "published/dev/penstock/%1$s/%2$s/%1$s-%2$s".formatted(library, Shell.VERSION);
                assertThat(directory.resolve(files + "-sources.jar")).isNotEmptyFile();
                assertThat(directory.resolve(files + "-javadoc.jar")).isNotEmptyFile();
                assertThat(directory.resolve(files + ".pom"))
                        .content()
                        .contains("<description>", "<license>", "</scm>", "<developer>");
            }
        }
    }
}
