package dev.penstock.broker;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.penstock.base.Released;
import dev.penstock.client.PenstockClient;
import dev.penstock.sinks.Sink;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Programs and sinks that were compiled against the newest release run with this version. The lists have the public classes and members as
 * the virtual machine looks for them. They leave out the constructors of records, because the manual shows none, so a record can gain a
 * component.
 */
class ReleasedClassesTest {

    @Test
    void shouldKeepWhatProgramsAreCompiledAgainst() throws Exception {
        Released.assertKept("client.txt", linesOfPackage(PenstockClient.class));
    }

    @Test
    void shouldKeepWhatSinksAreCompiledAgainst() throws Exception {
        Released.assertKept("sink.txt", linesOfPackage(Sink.class));
    }

    private static Set<String> linesOfPackage(Class<?> member) {
        Set<String> lines = new TreeSet<>();
        for (JavaClass found : new ClassFileImporter()
                .importUrl(member.getProtectionDomain().getCodeSource().getLocation())
                .getPackage(member.getPackageName())
                .getClasses()) {
            // The hidden classes for Jackson 3 cannot be loaded without it.
            if (Collections.disjoint(found.getModifiers(), Set.of(JavaModifier.PUBLIC, JavaModifier.PROTECTED))) {
                continue;
            }
            Class<?> type = found.reflect();
            if (type.isArray() || !isOpen(type)) {
                continue;
            }
            lines.add(type.getName());
            Stream.of(type.getInterfaces()).forEach(one -> lines.add(type.getName() + " is " + one.getName()));
            lines.add(type.getName() + " is "
                    + (type.isInterface()
                            ? "an interface"
                            : type.getSuperclass().getName()));
            if (!type.isRecord()) {
                for (Executable constructor : type.getDeclaredConstructors()) {
                    add(lines, type, constructor, "new" + parameters(constructor));
                }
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
            if (type.isInterface() && !type.isSealed()) {
                addAbstractMethods(lines, type);
            }
        }
        return lines;
    }

    /** A new method without a default would break the classes that implement the released interface. */
    private static void addAbstractMethods(Set<String> lines, Class<?> type) {
        String implementation = "implementation of " + type.getName();
        lines.add(implementation);
        for (Method method : type.getMethods()) {
            if (Modifier.isAbstract(method.getModifiers())) {
                lines.add("needs " + implementation + ": " + method.getName() + parameters(method));
            }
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
}
