package dev.penstock.spring;

import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

/** Makes each {@link DataSource} bean hand out a {@link ContextConnection}. Thread-safe. */
final class ContextDataSources implements BeanPostProcessor, Ordered {

    private final Supplier<Optional<String>> contexts;
    private final WritingFunctions functions = new WritingFunctions();

    ContextDataSources(Supplier<Optional<String>> contexts) {
        this.contexts = contexts;
    }

    /** An ordered processor exists before the others, one of which may need a data source. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof DataSource)) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        // A subclass can still be injected as the pool's own type, such as HikariDataSource.
        proxy.setProxyTargetClass(canBeExtended(ClassUtils.getUserClass(bean)));
        proxy.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            return result instanceof Connection connection
                            && call.getMethod().getName().equals("getConnection")
                    ? ContextConnection.of(connection, postgres -> new ContextWriter(postgres, contexts, functions))
                    : result;
        });
        return proxy.getProxy();
    }

    private static boolean canBeExtended(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && !Modifier.isFinal(type.getModifiers())
                && Arrays.stream(type.getMethods())
                        .noneMatch(method ->
                                Modifier.isFinal(method.getModifiers()) && method.getDeclaringClass() != Object.class);
    }
}
