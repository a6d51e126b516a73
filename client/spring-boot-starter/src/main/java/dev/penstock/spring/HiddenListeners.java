package dev.penstock.spring;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.util.ClassUtils;

/**
 * Reads class files for the listeners that reflection does not show. A lazy bean is known only by the type that its method returns, and to create all
 * such beans would defeat their purpose. One thread.
 */
final class HiddenListeners {

    private final ConfigurableListableBeanFactory beans;
    private @Nullable List<Class<?>> classes;

    HiddenListeners(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Returns the classes in the packages of the application that have a listener and are of this type. */
    Stream<Class<?>> ofType(Class<?> type) {
        if (Modifier.isFinal(type.getModifiers())) {
            return Stream.empty();
        }
        if (classes == null) {
            classes = scan();
        }
        return classes.stream().filter(type::isAssignableFrom);
    }

    static boolean areDeclaredBy(Class<?> type) {
        try {
            return hasListeners(new SimpleMetadataReaderFactory(type.getClassLoader())
                    .getMetadataReader(ClassUtils.getUserClass(type).getName()));
        } catch (IOException generatedAtRunTime) {
            return false;
        }
    }

    private List<Class<?>> scan() {
        ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false) {
            // By default, inner and anonymous classes are left out.
            @Override
            protected boolean isCandidateComponent(AnnotatedBeanDefinition definition) {
                return true;
            }

            // By default, the conditions of a class are evaluated.
            @Override
            protected boolean isCandidateComponent(MetadataReader reader) {
                return hasListeners(reader);
            }
        };
        ClassLoader loader = beans.getBeanClassLoader();
        scanner.setResourceLoader(new DefaultResourceLoader(loader));
        List<Class<?>> found = new ArrayList<>();
        for (String name :
                AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.<String>of()) {
            for (BeanDefinition definition : scanner.findCandidateComponents(name)) {
                found.add(ClassUtils.resolveClassName(Objects.requireNonNull(definition.getBeanClassName()), loader));
            }
        }
        return found;
    }

    private static boolean hasListeners(MetadataReader reader) {
        return reader.getAnnotationMetadata().hasAnnotatedMethods(PenstockListener.class.getName());
    }
}
