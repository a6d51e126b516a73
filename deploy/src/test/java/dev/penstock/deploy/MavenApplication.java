package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;

/** An application that uses all Java libraries. Its local repository, {@code local}, has everything but Penstock. */
final class MavenApplication {
    static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>example</groupId><artifactId>app</artifactId><version>1</version>
              <repositories>
                <repository><id>published</id><url>${env.REPOSITORY}</url></repository>
              </repositories>
              <dependencies>
                <dependency>
                  <groupId>dev.penstock</groupId><artifactId>penstock-client</artifactId><version>${env.VERSION}</version>
                </dependency>
                <dependency>
                  <groupId>dev.penstock</groupId><artifactId>penstock-testcontainers</artifactId><version>${env.VERSION}</version>
                </dependency>
                <dependency>
                  <groupId>dev.penstock</groupId><artifactId>penstock-spring-boot-starter</artifactId><version>${env.VERSION}</version>
                </dependency>
              </dependencies>
            </project>
            """;

    static final String APPLICATION = """
            class App {
                public static void main(String[] arguments) {
                    System.out.println(new dev.penstock.testcontainers.PenstockContainer("penstock:1").getExposedPorts());
                    System.out.println(new dev.penstock.client.Sources.Removed("main", true, null, null, null, false).toJson());
                    System.out.println(dev.penstock.spring.PenstockListener.class);
                }
            }
            """;

    /** Writes the file {@code classpath}, and runs the application. */
    static final String RUN = """
            mvn -B -q -Dmaven.repo.local="$PWD/local" -Dmdep.outputFile=classpath \
                org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath
            "$JAVA_HOME/bin/java" -cp "$(cat classpath)" App.java
            """;

    private final Shell shell;

    MavenApplication(Shell shell, Path directory) throws Exception {
        this.shell = shell;
        shell.assumeInstalled("mvn");
        shell.export("CACHE", System.getProperty("localRepository"));
        Files.writeString(directory.resolve("pom.xml"), POM);
        Files.writeString(directory.resolve("App.java"), APPLICATION);
        shell.run("mkdir local; ln -s \"$CACHE\"/* local; rm -f local/dev");
    }

    /** Fails unless the application works with the libraries of this repository. */
    void runWith(Path repository) throws Exception {
        shell.export("REPOSITORY", repository.toUri());
        String output = shell.run(RUN);
        shell.run("rm -r local");

        assertThat(output).contains("[7800]", "\"slot_dropped\":true", "PenstockListener");
    }
}
