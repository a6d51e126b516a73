package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Programs compiled against a release run with this version: its public classes and members, as the virtual machine looks for
 * them, under {@code src/test/resources/released}. A later version may add to them and take nothing away.
 */
class ReleasedClientTest {

    static Set<String> lines() throws IOException, URISyntaxException, ClassNotFoundException {
        Set<String> lines = new TreeSet<>();
        for (String name : classNames()) {
            Class<?> type = Class.forName(name);
            if (!isOpen(type)) {
                continue;
            }
            lines.add(type.getName());
            Stream.of(type.getInterfaces()).forEach(one -> lines.add(type.getName() + " is " + one.getName()));
            lines.add(type.getName() + " is "
                    + (type.isInterface()
                            ? "an interface"
                            : type.getSuperclass().getName()));
            for (Executable constructor : type.getDeclaredConstructors()) {
                add(lines, type, constructor, "new" + parameters(constructor));
            }
            for (Method method : type.getDeclaredMethods()) {
                add(
                        lines,
                        type,
                        method,
                        method.getName() + parameters(method) + " "
                                + method.getReturnType().getName());
            }
            for (Field field : type.getDeclaredFields()) {
                add(lines, type, field, field.getName() + " " + field.getType().getName());
            }
        }
        return lines;
    }

    private static List<String> classNames() throws IOException, URISyntaxException {
        URI place = PenstockClient.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI();
        if (Files.isDirectory(Path.of(place))) {
            return classNames(Path.of(place));
        }
        try (FileSystem jar = FileSystems.newFileSystem(URI.create("jar:" + place), Map.of())) {
            return classNames(jar.getPath("/"));
        }
    }

    private static List<String> classNames(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file -> root.relativize(file).toString())
                    .filter(name -> name.endsWith(".class") && !name.contains("package-info"))
                    .map(name ->
                            name.substring(0, name.length() - ".class".length()).replace('/', '.'))
                    .toList();
        }
    }

    /** To other packages, with all that it stands in. */
    private static boolean isOpen(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && (type.getDeclaringClass() == null || isOpen(type.getDeclaringClass()));
    }

    private static void add(Set<String> lines, Class<?> type, Member member, String spelled) {
        if ((member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0 && !member.isSynthetic()) {
            lines.add(type.getName() + (Modifier.isStatic(member.getModifiers()) ? " static " : " ") + spelled);
        }
    }

    private static String parameters(Executable of) {
        return Arrays.stream(of.getParameterTypes()).map(Class::getName).collect(Collectors.joining(", ", "(", ")"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0ae78f2", "38d1fe27"})
    void shouldKeepWhatProgramsAreCompiledAgainst(String release) throws Exception {
        List<String> released = Files.readAllLines(Path.of("src/test/resources/released", release, "client.txt"));
        Set<String> today = lines();

        assertThat(released).hasSizeGreaterThan(100);
        assertThat(released.stream().filter(line -> !today.contains(line)))
                .as("public in the release and not in this version: programs that use it break")
                .isEmpty();
    }
}
