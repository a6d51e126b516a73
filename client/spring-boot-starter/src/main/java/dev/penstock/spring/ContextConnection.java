package dev.penstock.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.springframework.util.ClassUtils;

/** Stands before a connection and its statements, and tells a {@link ContextWriter} what they do. One thread at a time. */
final class ContextConnection implements InvocationHandler {

    private static final Object[] NONE = {};

    private final Connection target;
    private final Function<BaseConnection, ContextWriter> writers;
    private @Nullable ContextWriter writer;

    private ContextConnection(Connection target, Function<BaseConnection, ContextWriter> writers) {
        this.target = target;
        this.writers = writers;
    }

    /** Returns the connection itself if it is known to need no context. A lazy one is not asked yet, because it would then connect. */
    static Connection of(Connection target, Function<BaseConnection, ContextWriter> writers) throws SQLException {
        return Proxy.isProxyClass(target.getClass()) || needsContext(target)
                ? (Connection) proxy(target, new ContextConnection(target, writers))
                : target;
    }

    /** One data source can stand before another, and then only the inner one writes the context. */
    private static boolean needsContext(Connection connection) throws SQLException {
        return connection.isWrapperFor(BaseConnection.class) && !connection.isWrapperFor(ContextConnection.class);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
        Object[] arguments = given == null ? NONE : given;
        if (method.getName().equals("isWrapperFor") && arguments[0] == ContextConnection.class) {
            return true;
        }
        Object result = call(proxy, target, method, arguments);
        if (result instanceof Statement statement) {
            if (writer == null && needsContext(target)) {
                writer = writers.apply(target.unwrap(BaseConnection.class));
            }
            return writer == null
                    ? statement
                    : proxy(statement, new OfStatement(proxy, writer, statement, sqlIn(arguments, SqlText.EMPTY)));
        }
        if (writer != null) {
            switch (method.getName()) {
                case "commit", "rollback" -> {
                    if (arguments.length == 0) {
                        writer.ended();
                    } else {
                        writer.returnedTo((Savepoint) arguments[0]);
                    }
                }
                case "setSavepoint" -> writer.saved((Savepoint) Objects.requireNonNull(result));
                case "releaseSavepoint" -> writer.released((Savepoint) arguments[0]);
                default -> {}
            }
        }
        return result;
    }

    private static final class OfStatement implements InvocationHandler {

        private final Object connection;
        private final ContextWriter writer;
        private final Statement target;
        private final SqlText prepared;
        private SqlText batch = SqlText.EMPTY;

        OfStatement(Object connection, ContextWriter writer, Statement target, SqlText prepared) {
            this.connection = connection;
            this.writer = writer;
            this.target = target;
            this.prepared = prepared;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
            Object[] arguments = given == null ? NONE : given;
            ContextWriter.Execution execution = () -> call(proxy, target, method, arguments);
            switch (method.getName()) {
                case "getConnection" -> {
                    return connection;
                }
                case "execute", "executeQuery", "executeUpdate", "executeLargeUpdate" -> {
                    return writer.execute(sqlIn(arguments, prepared), target, execution);
                }
                case "executeBatch", "executeLargeBatch" -> {
                    SqlText all = batch;
                    batch = SqlText.EMPTY;
                    return writer.execute(all, target, execution);
                }
                case "addBatch" -> batch = batch.and(sqlIn(arguments, prepared));
                case "clearBatch" -> batch = SqlText.EMPTY;
                default -> {}
            }
            return execution.run();
        }
    }

    private static SqlText sqlIn(Object[] arguments, SqlText otherwise) {
        return arguments.length > 0 && arguments[0] instanceof String sql ? SqlText.of(sql) : otherwise;
    }

    private static Object proxy(Object target, InvocationHandler handler) {
        ClassLoader loader = ContextConnection.class.getClassLoader();
        Class<?>[] interfaces = Arrays.stream(ClassUtils.getAllInterfacesForClass(target.getClass(), loader))
                .filter(type -> Modifier.isPublic(type.getModifiers()))
                .toArray(Class<?>[]::new);
        return Proxy.newProxyInstance(loader, interfaces, handler);
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private static @Nullable Object call(Object proxy, Object target, Method method, Object[] arguments)
            throws Throwable {
        if (method.getName().equals("equals")) {
            return proxy == arguments[0];
        }
        if (method.getName().equals("unwrap") && ((Class<?>) arguments[0]).isInstance(proxy)) {
            return proxy;
        }
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
