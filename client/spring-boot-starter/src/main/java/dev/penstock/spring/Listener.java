package dev.penstock.spring;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Event;
import dev.penstock.client.Message;
import dev.penstock.client.MessageHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;

/** An annotated method, as the handler of its group. Immutable. */
record Listener(String group, ConsumeOptions options, MessageHandler handler, Method method) {

    /**
     * Throws {@link IllegalStateException} if the method cannot be a handler.
     *
     * @param bean as other beans get it, which may be a proxy
     */
    static Listener of(
            Object bean,
            Method method,
            PenstockListener annotation,
            ConsumeOptions options,
            UnaryOperator<String> placeholders) {
        try {
            check(method, AopUtils.getTargetClass(bean));
            String group = placeholders.apply(annotation.value());
            require(!group.isBlank(), "expected the name of a group, but it is empty");
            return new Listener(
                    group, with(options, placeholders.apply(annotation.concurrency())), handler(bean, method), method);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(nameOf(method) + " cannot be used: " + e.getMessage(), e);
        }
    }

    String name() {
        return nameOf(method);
    }

    private static String nameOf(Method method) {
        return "@PenstockListener " + ClassUtils.getQualifiedMethodName(method);
    }

    private static void check(Method method, Class<?> owner) {
        require(
                (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0,
                "expected a method that is not private, static or final, because a proxy cannot give those a transaction");
        require(
                method.getReturnType() == void.class
                        && !AnnotatedElementUtils.hasAnnotation(method, Async.class)
                        && !AnnotatedElementUtils.hasAnnotation(owner, Async.class),
                "expected a void method without @Async, because the message is acknowledged when the method returns");
    }

    private static ConsumeOptions with(ConsumeOptions options, String concurrency) {
        require(concurrency.matches("\\d{0,9}"), "expected a number as the concurrency, but got '" + concurrency + "'");
        return concurrency.isEmpty() ? options : options.concurrency(Integer.parseInt(concurrency));
    }

    private static MessageHandler handler(Object bean, Method method) {
        List<Function<Message, Object>> arguments = new ArrayList<>();
        for (Class<?> type : method.getParameterTypes()) {
            arguments.add(argument(type));
        }
        Method callable = AopUtils.selectInvocableMethod(method, bean.getClass());
        callable.setAccessible(true);
        return message -> {
            try {
                callable.invoke(
                        bean, arguments.stream().map(one -> one.apply(message)).toArray());
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof Exception failure ? failure : e;
            }
        };
    }

    private static Function<Message, Object> argument(Class<?> type) {
        if (type == Message.class) {
            return message -> message;
        }
        if (type == Event.class) {
            return Message::event;
        }
        require(
                type.isRecord(),
                "expected a record for the row, or the Event or Message of dev.penstock.client, but a parameter is a "
                        + type.getName());
        Class<? extends Record> row = type.asSubclass(Record.class);
        return message -> message.event().row(row);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
