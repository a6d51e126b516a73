package dev.penstock.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.Checkout;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** The CI runs the browser suites only through their classes, so a suite without one would never run. */
class ConsoleSuitesTest {
    private final List<Class<?>> classes = ReflectionSupport.findAllClassesInPackage(
            ConsoleSuite.class.getPackageName(),
            type -> type.getSuperclass() == ConsoleSuite.class,
            name -> name.endsWith("IT"));

    @Test
    void shouldHaveAClassForEachSuite() throws IOException {
        List<String> suites = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Checkout.resolve("broker/" + ConsoleSuite.DIRECTORY))) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                if (name.endsWith(".test.js") || Files.readString(file).contains("from './suite.js'")) {
                    suites.add(name);
                }
            }
        }

        assertThat(classes)
                .map(ConsoleSuite::fileOf)
                .as("a suite name.test.js needs a class ConsoleNameIT that extends ConsoleSuite")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(suites);
    }

    @Test
    void shouldTagEachClassAsOneThatNeedsABrowser() {
        assertThat(classes)
                .allSatisfy(type -> assertThat(AnnotationSupport.findRepeatableAnnotations(type, Tag.class))
                        .map(Tag::value)
                        .containsExactly("browser"));
    }
}
