package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes Maven projects of the sections of {@code docs/consume/spring.md}, with the client and the starter of this build. */
final class SpringPage {

    /** A sentence that ends with the name of a file, and the block after it. */
    private static final Pattern FILE = Pattern.compile("`([\\w/]+\\.\\w+)`:\n\n```\\w+\n(.*?)```", Pattern.DOTALL);

    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent>
                <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>
                <version>%s</version><relativePath/>
              </parent>
              <groupId>example</groupId><artifactId>shop</artifactId><version>1</version>
              <properties>
                <penstock.version>%s</penstock.version>
                <spring-cloud-aws.version>%s</spring-cloud-aws.version>
                <argLine>-XX:TieredStopAtLevel=1</argLine>
              </properties>
              <dependencies>
                <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
                %s
              </dependencies>
              <build>
                <finalName>shop</finalName>
                <plugins>
                  <plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId></plugin>
                </plugins>
              </build>
            </project>
            """;

    private final Path directory;
    private final String boot;
    private final String cloudAws;

    /** The versions are named by their properties in the root POM. */
    SpringPage(Path directory, String bootProperty, String cloudAwsProperty) throws IOException {
        this.directory = directory;
        this.boot = ofRootPom(bootProperty);
        this.cloudAws = ofRootPom(cloudAwsProperty);
        fillRepository();
    }

    /** Returns the first block in this language. */
    static String code(String language) throws IOException {
        return first("(?s)```" + language + "\n(.*?)```", text());
    }

    /** Writes the files of the section, and a POM with its dependency and these starters of Spring. Returns their directory. */
    Path project(String heading, String... starters) throws IOException {
        String section = first("(?s)\n## " + heading + "\n(.*?)(\n## |\\z)", text());
        Path project = Files.createTempDirectory(directory, "project-");
        for (MatchResult file : FILE.matcher(section).results().toList()) {
            write(project.resolve(file.group(1)), file.group(2));
        }
        String dependencies = Files.readString(project.resolve("pom.xml"))
                + Stream.of(starters)
                        .map(name ->
                                "<dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-"
                                        + name + "</artifactId></dependency>")
                        .collect(Collectors.joining());
        write(project.resolve("pom.xml"), POM.formatted(boot, ofRootPom("version"), cloudAws, dependencies));
        write(project.resolve("resources.yaml"), code("yaml"));
        return project;
    }

    /** Adds the SDK of OpenTelemetry, without an exporter. Boot 4 configures it in a module of its own. */
    void addTracingForTests(Path project) throws IOException {
        String form = "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><scope>test</scope></dependency>";
        String added = form.formatted("io.micrometer", "micrometer-tracing-bridge-otel")
                + (boot.startsWith("3.")
                        ? ""
                        : form.formatted("org.springframework.boot", "spring-boot-micrometer-tracing-opentelemetry"));
        Path pom = project.resolve("pom.xml");
        write(pom, Files.readString(pom).replace("</dependencies>", added + "</dependencies>"));
    }

    /** Runs the tests of the project, and makes {@code target/shop.jar}. Returns what Maven has printed. */
    String build(Path project, Map<String, String> variables) throws IOException, InterruptedException {
        String repository = "-Dmaven.repo.local=" + directory.resolve("repository");
        try (Application maven = Application.start(project, variables, "mvn", "-B", "-ntp", repository, "package")) {
            // It downloads Spring, and its tests start several applications.
            maven.awaitExit(0, Application.TIMEOUT.multipliedBy(3));
            return maven.printed();
        }
    }

    static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** The repository links to the libraries in that of this build, so nothing of Penstock is installed there. */
    private void fillRepository() throws IOException {
        Path repository = Files.createDirectories(directory.resolve("repository"));
        try (Stream<Path> cached = Files.list(Path.of(System.getProperty("localRepository")))) {
            for (Path group : cached.filter(path -> !path.endsWith("dev")).toList()) {
                Files.createSymbolicLink(repository.resolve(group.getFileName()), group);
            }
        }
        String version = ofRootPom("version");
        Map<String, String> modules =
                Map.of("parent", ".", "client", "client", "spring-boot-starter", "client/spring-boot-starter");
        for (Map.Entry<String, String> module : modules.entrySet()) {
            String artifact = "penstock-" + module.getKey();
            String name = artifact + "-" + version;
            Path target = Files.createDirectories(repository.resolve("dev/penstock/" + artifact + "/" + version));
            Path source = Checkout.resolve(module.getValue());
            Files.copy(source.resolve("pom.xml"), target.resolve(name + ".pom"));
            if (!module.getKey().equals("parent")) {
                Files.copy(source.resolve("target/" + name + ".jar"), target.resolve(name + ".jar"));
            }
        }
    }

    private static String text() throws IOException {
        return Files.readString(Checkout.resolve("docs/consume/spring.md"));
    }

    private static String ofRootPom(String element) throws IOException {
        return first("<" + Pattern.quote(element) + ">(.*?)<", Files.readString(Checkout.resolve("pom.xml")));
    }

    private static String first(String pattern, String text) {
        List<MatchResult> found =
                Pattern.compile(pattern).matcher(text).results().toList();
        assertThat(found).as(pattern).isNotEmpty();
        return found.get(0).group(1);
    }
}
