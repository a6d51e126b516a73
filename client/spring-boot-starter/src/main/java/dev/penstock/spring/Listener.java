package dev.penstock.spring;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Event;
import dev.penstock.client.EventMapper;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.Message;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.RowMappingException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;

/** An annotated method, as the handler of its group. Immutable. */
record Listener(String group, Actions actions, ConsumeOptions options, MessageHandler handler, Method method) {

    /** A parameter of any other type gets the row. */
    private static final Set<Class<?>> EVENT_TYPES = Set.of(Event.class, Message.class);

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
            UnaryOperator<String> placeholders,
            Supplier<EventMapper> mapper) {
        try {
            check(method, AopUtils.getTargetClass(bean));
            String group = placeholders.apply(annotation.value());
            require(!group.isBlank(), "expected the name of a group, but it is empty");
            Actions actions = actionsOf(method, annotation, placeholders);
            return new Listener(
                    group,
                    actions,
                    with(options, placeholders.apply(annotation.concurrency())),
                    actions.guarding(nameOf(method), handler(bean, method, mapper)),
                    method);
        } catch (IllegalArgumentException | IllegalStateException | RowMappingException e) {
            throw new IllegalStateException(nameOf(method) + " cannot be used: " + e.getMessage(), e);
        }
    }

    Listener with(ConsumeOptions other) {
        return new Listener(group, actions, other, handler, method);
    }

    String name() {
        return nameOf(method);
    }

    /** Throws {@link IllegalStateException} if the group can deliver what the method does not take. */
    void check(GroupInfo settings) {
        actions.mismatch(settings).ifPresent(reason -> {
            throw new IllegalStateException(name() + " " + reason);
        });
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

    private static Actions actionsOf(Method method, PenstockListener annotation, UnaryOperator<String> placeholders) {
        List<String> named = Stream.of(annotation.actions())
                .flatMap(text -> Stream.of(placeholders.apply(text).split(",", -1)))
                .map(String::strip)
                .toList();
        List<Class<?>> types = List.of(method.getParameterTypes());
        return Actions.of(named, !EVENT_TYPES.containsAll(types), types.stream().anyMatch(EVENT_TYPES::contains));
    }

    private static MessageHandler handler(Object bean, Method method, Supplier<EventMapper> mapper) {
        List<Function<Message, Object>> arguments = IntStream.range(0, method.getParameterCount())
                .mapToObj(index -> argument(new MethodParameter(method, index), AopUtils.getTargetClass(bean), mapper))
                .toList();
        Method callable = AopUtils.selectInvocableMethod(method, bean.getClass());
        callable.setAccessible(true);
        return message -> invoke(
                bean,
                callable,
                arguments.stream().map(one -> one.apply(message)).toArray());
    }

    private static void invoke(Object bean, Method method, Object[] arguments) throws Exception {
        try {
            method.invoke(bean, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception failure ? failure : e;
        }
    }

    private static Function<Message, Object> argument(
            MethodParameter parameter, Class<?> owner, Supplier<EventMapper> mapper) {
        if (parameter.getParameterType() == Message.class) {
            return message -> message;
        }
        if (parameter.getParameterType() == Event.class) {
            return Message::event;
        }
        Type row = GenericTypeResolver.resolveType(parameter.getGenericParameterType(), owner);
        return mapper.get().rows(row).compose(Message::event);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
