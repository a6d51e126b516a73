package dev.penstock.spring;

import dev.penstock.client.ConsumeOptions;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Finds the annotated methods when all beans have their proxies. Thread-safe. */
final class Listeners implements SmartInitializingSingleton {

    private final ConfigurableListableBeanFactory beans;
    private volatile Map<String, Listener> byGroup = Map.of();

    Listeners(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    Map<String, Listener> byGroup() {
        return byGroup;
    }

    @Override
    public void afterSingletonsInstantiated() {
        ConsumeOptions options = beans.getBeanProvider(ConsumeOptions.class)
                .getIfAvailable(ConsumeOptions::defaults)
                .awaitDeletedGroup(true);
        UnaryOperator<String> placeholders = text -> Objects.requireNonNullElse(beans.resolveEmbeddedValue(text), "");
        Map<String, Listener> found = new TreeMap<>();
        for (String name : beans.getBeanNamesForType(Object.class)) {
            annotatedMethods(name)
                    .forEach((method, annotation) ->
                            add(found, Listener.of(beans.getBean(name), method, annotation, options, placeholders)));
        }
        byGroup = found;
    }

    private Map<Method, PenstockListener> annotatedMethods(String bean) {
        Class<?> type = ScopedProxyUtils.isScopedTarget(bean) ? null : AutoProxyUtils.determineTargetClass(beans, bean);
        // Spring's own beans have no handlers, and their methods can name classes that the application lacks.
        if (type == null || type.getName().startsWith("org.springframework.")) {
            return Map.of();
        }
        MethodIntrospector.MetadataLookup<PenstockListener> lookup =
                method -> AnnotatedElementUtils.findMergedAnnotation(method, PenstockListener.class);
        return MethodIntrospector.selectMethods(type, lookup);
    }

    private static void add(Map<String, Listener> found, Listener listener) {
        Listener other = found.put(listener.group(), listener);
        if (other != null) {
            throw new IllegalStateException(
                    "expected one handler for the group '" + listener.group() + "', but " + other.name() + " and "
                            + listener.name() + " would each get a part of its messages; give each a group of its own");
        }
    }
}
