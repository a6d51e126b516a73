package org.springframework.samples;

import dev.penstock.client.Event;
import dev.penstock.spring.PenstockListener;
import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;

/** Has a listener in each kind of bean. Its group is named after the kind. */
@AutoConfigurationPackage
public class Clinic {

    public final List<String> calls = new ArrayList<>();

    public interface Reminders {}

    public interface Audit {
        void handle(Event event);
    }

    @PenstockListener("eager")
    void handle(Event event) {}

    @Bean
    @Lazy
    Reminders behindInterface() {
        return new Reminders() {
            @PenstockListener("lazy-interface")
            @SuppressWarnings("unused") // Only the starter can call it.
            void handle(Event event) {}
        };
    }

    @Bean
    @Lazy
    Runnable unused() {
        throw new IllegalStateException("a lazy bean without a listener must stay lazy");
    }

    @Bean
    Audit proxied() {
        ProxyFactory proxy = new ProxyFactory(new Audit() {
            @Override
            @PenstockListener("proxy")
            public void handle(Event event) {
                calls.add("method");
            }
        });
        proxy.addAdvice((MethodInterceptor) call -> {
            calls.add("advice");
            return call.proceed();
        });
        return (Audit) proxy.getProxy();
    }

    @Lazy
    public static class Idle {
        @PenstockListener("lazy")
        void handle(Event event) {}
    }

    @Scope("prototype")
    public static class Prototype {
        @PenstockListener("prototype")
        void handle(Event event) {}
    }

    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    public static class Scoped {
        @PenstockListener("scoped")
        void handle(Event event) {}
    }
}
