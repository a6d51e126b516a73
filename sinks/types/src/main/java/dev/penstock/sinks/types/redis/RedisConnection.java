package dev.penstock.sinks.types.redis;

import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.queues.QueueMessage;
import dev.penstock.sinks.types.queues.Servers;
import dev.penstock.sinks.types.queues.SinkFailure;
import dev.penstock.sinks.types.queues.SocketDeadline;
import dev.penstock.storage.model.Failure;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/** A connection to a primary. It is for one thread; its methods block, and throw {@link SinkFailure}. */
final class RedisConnection implements AutoCloseable {

    static final String START = "0";

    private static final int KEYS_IN_A_STEP = 5_000;
    private static final String VALUE_LIMIT = "proto-max-bulk-len";

    /** A server cannot be given a lower limit. */
    private static final int ALWAYS_LEGAL_BYTES = 1 << 20;

    private final Socket socket;
    private final Connection client;
    private final int waitMillis;

    private RedisConnection(Socket socket, Socket used, int waitMillis) {
        this.socket = socket;
        this.client = new Connection(() -> used);
        this.waitMillis = waitMillis;
    }

    static RedisConnection open(Servers servers, int waitMillis) throws InterruptedException {
        return servers.connect(waitMillis, server -> {
            Socket socket = new Socket();
            try {
                socket.setTcpNoDelay(true);
                socket.setKeepAlive(true);
                socket.setSoTimeout(server.connectMillis());
                socket.connect(server.address(), server.connectMillis());
                RedisConnection redis = new RedisConnection(
                        socket,
                        servers.tls().isPresent() ? servers.tls().get().secure(socket, server.host()) : socket,
                        waitMillis);
                redis.logIn(servers);
                socket.setSoTimeout(0);
                return redis;
            } catch (IOException | SinkFailure e) {
                SocketDeadline.abort(socket);
                if (e.getCause() instanceof JedisException lost) {
                    throw new IOException(lost);
                }
                throw e;
            }
        });
    }

    private void logIn(Servers servers) throws IOException {
        if (servers.password().isPresent()) {
            call(
                            "AUTH",
                            Stream.concat(servers.user().stream(), servers.password().stream())
                                    .toArray())
                    .requireSuccess();
        }
        if (!servers.path().matches("0*")) {
            call("SELECT", servers.path()).requireSuccess();
        }
        Map<String, String> info = info();
        if ("1".equals(info.get("cluster_enabled")) || info.containsKey("sentinel_masters")) {
            throw new SinkFailure(
                    Outcome.misconfigured(
                            Failure.of(
                                    "the server is a sentinel or a part of a Redis Cluster; name a primary without cluster mode in endpoint")));
        }
        if ("slave".equals(info.get("role"))) {
            throw new IOException("it is a replica; name the primary in endpoint");
        }
    }

    /** Returns what the server says of itself, or nothing if the user may not ask. */
    Map<String, String> info() {
        RedisReply reply = call("INFO");
        return reply.isError()
                ? Map.of()
                : reply.text()
                        .lines()
                        .map(line -> line.split(":", 2))
                        .filter(pair -> pair.length == 2)
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, second) -> first));
    }

    /** Throws {@link InvalidEventException} for a value at which the server would close the connection. */
    void requireLegalSize(byte[] value) {
        if (value.length > ALWAYS_LEGAL_BYTES) {
            RedisReply reply = call("CONFIG", "GET", VALUE_LIMIT);
            long limit = reply.isError() || reply.elements().size() < 2
                    ? Long.MAX_VALUE
                    : Long.parseLong(reply.elements().get(1).text());
            if (value.length > limit) {
                throw new InvalidEventException(QueueMessage.tooLarge(value.length, limit, VALUE_LIMIT + " of Redis")
                        .reason());
            }
        }
    }

    /** Passes on some of the keys with a prefix, and returns the cursor for the next ones, which is {@link #START} at the end. */
    String scan(String cursor, String prefix, Consumer<String> keys) {
        List<RedisReply> page = call("SCAN", cursor, "MATCH", prefix + "*", "COUNT", KEYS_IN_A_STEP)
                .elements();
        page.get(1).elements().forEach(key -> keys.accept(key.text()));
        return page.get(0).text();
    }

    RedisReply call(String command, Object... arguments) {
        return pipeline(List.of(RedisCommand.of(command, arguments))).get(0);
    }

    /** Returns a reply for each command. The server goes on after one that fails. */
    List<RedisReply> pipeline(List<RedisCommand> commands) {
        SocketDeadline deadline = new SocketDeadline(socket, waitMillis);
        try {
            commands.forEach(
                    command -> client.sendCommand(Protocol.Command.valueOf(command.name()), command.arguments()));
            List<Object> replies = client.getMany(commands.size());
            return IntStream.range(0, commands.size())
                    .mapToObj(i -> new RedisReply(commands.get(i).name(), replies.get(i)))
                    .toList();
        } catch (JedisException e) {
            Outcome lost =
                    Outcome.unavailable(Failure.of("the connection to Redis is lost, or it has not responded in time"));
            boolean isLate = deadline.hasPassed() || e.getCause() instanceof SocketTimeoutException;
            throw new SinkFailure(isLate ? lost.timedOut() : lost, e);
        } finally {
            deadline.cancel();
        }
    }

    /** Asks, and begins a transaction if all assumptions hold. No command can follow in the same round trip, because it would run at once if MULTI were refused. */
    boolean begin(List<Structure.Assumption> assumed) {
        List<RedisReply> replies = pipeline(
                Stream.concat(assumed.stream().map(Structure.Assumption::question), Stream.of(RedisCommand.of("MULTI")))
                        .toList());
        replies.forEach(RedisReply::requireSuccess);
        boolean hold = IntStream.range(0, assumed.size())
                .allMatch(i -> assumed.get(i).holds().test(replies.get(i)));
        if (!hold) {
            call("DISCARD").requireSuccess();
        }
        return hold;
    }

    List<RedisReply> transaction(List<RedisCommand> commands) {
        begin(List.of());
        return commit(commands);
    }

    /** Throws if the server refuses to queue a command, and then it runs none. Returns no replies if a watched key has changed. */
    List<RedisReply> commit(List<RedisCommand> commands) {
        return queued(commands, "EXEC").elements();
    }

    /** Throws if the server would refuse one of these commands, and runs none. */
    void rehearse(List<RedisCommand> commands) {
        begin(List.of());
        queued(commands, "DISCARD").requireSuccess();
    }

    private RedisReply queued(List<RedisCommand> commands, String end) {
        List<RedisCommand> all = new ArrayList<>(commands);
        all.add(RedisCommand.of(end));
        List<RedisReply> replies = pipeline(all);
        replies.forEach(RedisReply::requireSuccess);
        return replies.get(commands.size());
    }

    @Override
    public void close() {
        SocketDeadline.abort(socket);
    }
}
