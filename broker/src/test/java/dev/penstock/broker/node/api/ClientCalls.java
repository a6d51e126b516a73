package dev.penstock.broker.node.api;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.penstock.broker.http.Json;
import dev.penstock.client.EventStream;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Calls each public method of the Java client with every option set, and records the requests, which a socket of its own refuses. */
final class ClientCalls {

    record Sent(Method caller, String method, URI target, JsonNode body) {}

    private static final String CLIENT = PenstockClient.class.getPackageName();

    /** Only a group takes these options, and the same class describes webhooks and sinks. */
    private static final Set<String> ONLY_OF_GROUPS = Set.of("forPulse", "visibleAfter", "until");

    /** Only a queue that exists takes it, because these clients create no queues. */
    private static final String ONLY_OF_QUEUES = "keepingMessagesFor";

    private final List<Sent> sent = new CopyOnWriteArrayList<>();
    private final Set<Class<?>> visited = new HashSet<>();
    private volatile Method caller;

    static List<Sent> all() throws Exception {
        ClientCalls calls = new ClientCalls();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            JsonNode body = Json.object(exchange.getRequestBody().readAllBytes());
            calls.sent.add(new Sent(calls.caller, exchange.getRequestMethod(), exchange.getRequestURI(), body));
            exchange.sendResponseHeaders(400, -1);
            exchange.close();
        });
        server.start();
        try {
            calls.callAll(new PenstockClient(
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort()), "id.secret"));
        } finally {
            server.stop(0);
        }
        return calls.sent;
    }

    private void callAll(Object part) throws ReflectiveOperationException {
        for (Method method : methods(part.getClass())) {
            // An asynchronous method sends the same request as the one that waits.
            if (!Modifier.isStatic(method.getModifiers())
                    && !method.getName().matches(".*Async|json|isHealthy|consumer")) {
                caller = method;
                Object result = call(method, part);
                if (result instanceof EventStream events) {
                    assertThatThrownBy(() -> events.iterator().hasNext()).isInstanceOf(PenstockException.class);
                    events.close();
                } else if (result != null && isOfClient(result.getClass()) && visited.add(result.getClass())) {
                    callAll(withOptions(result));
                }
            }
        }
    }

    /** Returns null if the method refuses. */
    private Object call(Method method, Object target) throws ReflectiveOperationException {
        try {
            return method.invoke(target, arguments(method));
        } catch (InvocationTargetException refused) {
            return null;
        }
    }

    private Object[] arguments(Executable of) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>();
        for (Class<?> type : of.getParameterTypes()) {
            values.add(sample(type));
        }
        return values.toArray();
    }

    private Object sample(Class<?> type) throws ReflectiveOperationException {
        if (type.isEnum()) {
            return type.getEnumConstants()[0];
        }
        if (!isOfClient(type)) {
            return Stream.of(
                            "1",
                            1,
                            1L,
                            1.0,
                            true,
                            Duration.ofSeconds(1),
                            Instant.EPOCH,
                            List.of("1"),
                            Map.of(),
                            OptionalLong.of(1),
                            Optional.empty(),
                            URI.create("http://127.0.0.1/"),
                            Json.object(new byte[0]))
                    .filter(MethodType.methodType(type).wrap().returnType()::isInstance)
                    .findFirst()
                    .orElse(null);
        }
        for (Method factory : methods(type)) {
            Object made = Modifier.isStatic(factory.getModifiers()) && factory.getReturnType() == type
                    ? call(factory, null)
                    : null;
            if (made != null) {
                return withOptions(made);
            }
        }
        return type.isRecord() ? type.getConstructors()[0].newInstance(arguments(type.getConstructors()[0])) : null;
    }

    private Object withOptions(Object plain) throws ReflectiveOperationException {
        Object all = plain;
        for (Method option : methods(plain.getClass())) {
            boolean fits = option.getName().equals(ONLY_OF_QUEUES)
                    ? caller.getName().equals("updateGroup")
                    : caller.getDeclaringClass() == PenstockClient.class || !ONLY_OF_GROUPS.contains(option.getName());
            if (fits && option.getReturnType() == plain.getClass() && !Modifier.isStatic(option.getModifiers())) {
                all = Objects.requireNonNullElse(call(option, all), all);
            }
        }
        return all;
    }

    static boolean isOfClient(Class<?> type) {
        return type.getPackageName().equals(CLIENT);
    }

    private static List<Method> methods(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .sorted(Comparator.comparing(Method::toString))
                .toList();
    }
}
