package dev.penstock.spring;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.EventMapper;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;

/**
 * Finds the annotated methods in each bean that Spring creates, also after the start. At the start it creates the lazy beans that have such a
 * method, because nothing else may ever ask for them. Thread-safe.
 */
final class Listeners implements BeanPostProcessor, SmartInitializingSingleton {

    private static final String SHUTDOWN_TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";

    /** That of Spring Boot. */
    private static final Duration DEFAULT_SHUTDOWN_TIMEOUT = Duration.ofSeconds(30);

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private final Map<Class<?>, Map<Method, PenstockListener>> methodsByClass = new ConcurrentHashMap<>();

    /** The classes that declare the listeners of each bean, by its name. Only the first instance of a prototype listens. */
    private final Map<String, List<Class<?>>> seen = new ConcurrentHashMap<>();

    // Guarded by this, which is not held while Spring creates a bean.
    private final Map<String, Listener> byGroup = new TreeMap<>();
    private final Map<String, Object> early = new TreeMap<>();
    private Consumer<Listener> subscriber = listener -> {};
    private boolean isStarted;

    Listeners(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    synchronized Map<String, Listener> byGroup() {
        return new TreeMap<>(byGroup);
    }

    /** Passes each listener once, now or when it is found. There is only one subscriber. */
    void subscribe(Consumer<Listener> only) {
        List<Listener> known;
        synchronized (this) {
            subscriber = only;
            known = List.copyOf(byGroup.values());
        }
        known.forEach(only);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        List<Class<?>> owners = methodsOf(bean).keySet().stream()
                .<Class<?>>map(Method::getDeclaringClass)
                .toList();
        if (owners.isEmpty()) {
            return bean;
        }
        boolean isScoped = ScopedProxyUtils.isScopedTarget(name);
        synchronized (this) {
            // The proxy of a scope goes first, because it always leads to the present target.
            if ((isScoped && !isStarted)
                    || seen.putIfAbsent(isScoped ? ScopedProxyUtils.getOriginalBeanName(name) : name, owners) != null) {
                return bean;
            }
            if (!isStarted) {
                early.put(name, bean);
                return bean;
            }
        }
        add(bean);
        return bean;
    }

    @Override
    public void afterSingletonsInstantiated() {
        HiddenListeners hidden = new HiddenListeners(beans);
        for (String name : beans.getBeanNamesForType(Object.class)) {
            if (!seen.containsKey(name) && !ScopedProxyUtils.isScopedTarget(name)) {
                lookAt(name, hidden);
            }
        }
        Map<String, Object> found;
        synchronized (this) {
            isStarted = true;
            found = new TreeMap<>(early);
            early.clear();
        }
        // A bean in a cycle, or with a later post-processor, has got its proxy since.
        found.forEach((name, bean) -> add(exists(name) ? beans.getBean(name) : bean));
    }

    /** An object that was registered as it is, or created before this one, exists without having passed it. */
    private void lookAt(String name, HiddenListeners hidden) {
        Class<?> type = AutoProxyUtils.determineTargetClass(beans, name);
        if (type == null) {
            return;
        }
        if (exists(name)
                || !methodsOf(type).isEmpty()
                || (isSingleton(name) && hidden.ofType(type).anyMatch(this::lacksBean))) {
            postProcessAfterInitialization(beans.getBean(name), name);
        }
    }

    private boolean exists(String name) {
        return beans.containsSingleton(name) && !beans.isFactoryBean(name);
    }

    private boolean isSingleton(String name) {
        return beans.containsBeanDefinition(name)
                && beans.getMergedBeanDefinition(name).isSingleton();
    }

    private boolean lacksBean(Class<?> owner) {
        return seen.values().stream().noneMatch(owners -> owners.contains(owner));
    }

    private Map<Method, PenstockListener> methodsOf(Object bean) {
        Map<Method, PenstockListener> ofTarget = methodsOf(AopProxyUtils.ultimateTargetClass(bean));
        return ofTarget.isEmpty() ? methodsOf(bean.getClass()) : ofTarget;
    }

    private Map<Method, PenstockListener> methodsOf(Class<?> type) {
        return methodsByClass.computeIfAbsent(type, Listeners::introspect);
    }

    private static Map<Method, PenstockListener> introspect(Class<?> type) {
        MethodIntrospector.MetadataLookup<PenstockListener> lookup =
                method -> AnnotatedElementUtils.findMergedAnnotation(method, PenstockListener.class);
        try {
            return MethodIntrospector.selectMethods(type, lookup);
        } catch (IllegalStateException | LinkageError e) {
            // The methods of a library's bean can name classes that the application lacks.
            if (HiddenListeners.areDeclaredBy(type)) {
                throw e;
            }
            return Map.of();
        }
    }

    private void add(Object bean) {
        methodsOf(bean).forEach((method, annotation) -> {
            Listener listener = listenerOf(bean, method, annotation);
            register(listener).accept(listener);
        });
    }

    /** Returns who must learn of the listener. */
    private synchronized Consumer<Listener> register(Listener listener) {
        Listener other = byGroup.putIfAbsent(listener.group(), listener);
        if (other != null) {
            throw new IllegalStateException(
                    "expected one handler for the group '" + listener.group() + "', but " + other.name() + " and "
                            + listener.name() + " would each get a part of its messages; give each a group of its own");
        }
        return subscriber;
    }

    private Listener listenerOf(Object bean, Method method, PenstockListener annotation) {
        UnaryOperator<String> placeholders = text -> Objects.requireNonNullElse(beans.resolveEmbeddedValue(text), "");
        ConsumeOptions options = beans.getBeanProvider(ConsumeOptions.class)
                .getIfAvailable(ConsumeOptions::defaults)
                .awaitDeletedGroup(true)
                .stopTimeout(Binder.get(environment)
                        .bind(SHUTDOWN_TIMEOUT, Duration.class)
                        .orElse(DEFAULT_SHUTDOWN_TIMEOUT));
        Listener listener =
                Listener.of(bean, method, annotation, options, placeholders, () -> beans.getBean(EventMapper.class));
        ListenerObservations observations =
                beans.getBeanProvider(ListenerObservations.class).getIfAvailable();
        return observations == null
                ? listener
                : listener.with(observations.addTo(listener.options(), listener.group()));
    }
}
