package dev.penstock.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the events of a stream in order, and connects again when a connection ends. The loop waits for new
 * events, and ends when another thread calls {@link #close}. It throws {@link PenstockException} for a permanent fault,
 * such as {@code OFFSET_TRIMMED}. For one thread, except {@link #close}.
 */
public final class EventStream implements Iterable<Event>, AutoCloseable {

    private static final String ID = "id: ";

    /** Start of an array of events. Server-sent events of the other type have an object. */
    private static final String EVENTS = "data: [";

    private final Transport transport;
    private final String path;
    private final Retries retries;
    private final Queue<Event> ready = new ArrayDeque<>();

    /** Position after the last server-sent event that was read completely. */
    private String position;

    /** The position that the application knows. */
    private String reported;

    private Consumer<String> onPosition = reached -> {};

    private volatile @Nullable Connection connection;

    private record Connection(int url, LiveBody body, BufferedReader lines) {
        Connection(int url, LiveBody body) {
            this(url, body, new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8)));
        }
    }

    EventStream(Transport transport, String stream, FollowOptions options) {
        this.transport = transport;
        this.retries = new Retries(options.onRetry());
        this.position = switch (options.from()) {
            case "earliest" -> "-1";
            case "latest" -> "now";
            default -> options.from();
        };
        this.reported = position;
        this.path = "/v1/streams/" + Requests.encoded(stream) + "?live=sse"
                + parameter("tables", String.join(",", options.tables()))
                + parameter("actions", String.join(",", options.actions()))
                + parameter("where", options.where())
                + parameter("accept", String.join(",", options.accept()))
                + parameter(
                        "transform",
                        options.transform().isNone() ? "" : options.transform().toString());
    }

    private static String parameter(String name, String value) {
        return value.isEmpty() ? "" : "&" + name + "=" + Requests.encoded(value);
    }

    /**
     * Has the loop report each later position that it reaches, also while the filter selects nothing. Save it, and continue with
     * {@link FollowOptions#after}. The observer runs in the loop's thread, when you ask for an event and have had all those before the position.
     */
    public EventStream onPosition(Consumer<String> observer) {
        onPosition = observer;
        return this;
    }

    /** Continues where the previous iterator stopped. */
    @Override
    public Iterator<Event> iterator() {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return awaitEvent();
            }

            @Override
            public Event next() {
                if (!awaitEvent()) {
                    throw new NoSuchElementException("the stream is closed");
                }
                return ready.remove();
            }
        };
    }

    private boolean awaitEvent() {
        while (ready.isEmpty() && !retries.isOver()) {
            if (!position.equals(reported)) {
                onPosition.accept(position);
                reported = position;
                continue;
            }
            Connection open = connection;
            if (open == null) {
                connection = retries.answer(this::connect).orElse(null);
                continue;
            }
            try {
                read(open.lines());
            } catch (IOException e) {
                hangUp();
                transport.leave(open.url());
                retries.pauseAfter(new PenstockException(
                        0, PenstockException.NO_ANSWER, "the stream has ended: " + e.getMessage(), "", e));
            }
        }
        if (retries.isOver()) {
            hangUp();
        }
        return !retries.isOver();
    }

    private CompletableFuture<Connection> connect() {
        Transport.Call call = Transport.Call.watched("GET", path + parameter("offset", position), null);
        // Each try has a body of its own, because one that was abandoned may have begun to arrive.
        Queue<Connection> tries = new ConcurrentLinkedQueue<>();
        CompletableFuture<Connection> connected = Requests.derived(
                transport.send(call, url -> {
                    LiveBody body = new LiveBody(transport.watch(url));
                    Optional.ofNullable(tries.poll())
                            .ifPresent(failed -> failed.body().close());
                    tries.add(new Connection(url, body));
                    return head -> head.statusCode() == 200 ? body : BodySubscribers.ofByteArray();
                }),
                response -> {
                    Answers.successful(response);
                    return tries.element();
                });
        CompletableFuture<Connection> unused = connected.whenComplete((connection, failure) -> {
            if (failure != null) {
                tries.forEach(failed -> failed.body().close());
            }
        });
        return connected;
    }

    /** Reads one server-sent event: the position after it, and perhaps events. */
    private void read(BufferedReader lines) throws IOException {
        String next = position;
        String data = "";
        for (String line = line(lines); !line.isEmpty(); line = line(lines)) {
            if (line.startsWith(ID)) {
                next = line.substring(ID.length());
            } else if (line.startsWith(EVENTS)) {
                data = line.substring(EVENTS.length() - 1);
            }
        }
        if (!data.isEmpty()) {
            ready.addAll(List.of(Json.read(data.getBytes(StandardCharsets.UTF_8), Event[].class)));
        }
        position = next;
    }

    private static String line(BufferedReader lines) throws IOException {
        String line = lines.readLine();
        if (line == null) {
            throw new IOException("the node has closed it");
        }
        return line;
    }

    /** Ends the loop without an error. */
    @Override
    public void close() {
        retries.end();
        hangUp();
    }

    private void hangUp() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            open.body().close();
        }
    }
}
