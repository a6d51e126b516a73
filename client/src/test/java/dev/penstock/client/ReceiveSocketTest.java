package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ReceiveSocketTest {

    @Test
    void shouldCloseWhenIdleButNotWhileAReceiveHasNoResponse() throws Exception {
        ReceiveSocket socket = new ReceiveSocket(
                Duration.ofMinutes(1),
                Duration.ofNanos(1),
                () -> true,
                () -> {},
                InMemorySocket.livingNode(),
                attempt -> Optional.empty());
        InMemorySocket connection = new InMemorySocket();
        CompletableFuture<Received> received = socket.receive(ReceiveOptions.upTo(10));
        socket.onOpen(connection);
        assertThat(socket.isOver()).isFalse();

        var unused = socket.onBinary(connection, StandardCharsets.UTF_8.encode("{\"messages\":[]}"), true);

        connection.aborted.get();
        assertThat(received.get().messages()).isEmpty();
        assertThat(socket.isOver()).isTrue();
    }

    @Test
    void shouldRepeatRefusedAndUnansweredReceivesInTheirOrderUnderTheirIds() {
        // given
        List<String> repeated = new CopyOnWriteArrayList<>();
        ReceiveSocket socket =
                new ReceiveSocket(Duration.ofMinutes(1), () -> true, () -> {}, InMemorySocket.livingNode(), attempt -> {
                    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1"));
                    attempt.addHeaders(request);
                    HttpHeaders headers = request.build().headers();
                    repeated.add(headers.firstValue("Penstock-Attempt-Id").orElseThrow() + " "
                            + headers.firstValue("Penstock-Attempt-Number").orElseThrow() + " "
                            + attempt.options().max());
                    return Optional.of(new Received(List.of(), List.of(), 0, 0, List.of()));
                });
        InMemorySocket connection = new InMemorySocket();
        socket.onOpen(connection);
        List<CompletableFuture<Received>> responses = IntStream.of(10, 20, 30, 40)
                .mapToObj(max -> socket.receive(ReceiveOptions.upTo(max)))
                .toList();

        // when
        var _ = socket.onBinary(connection, StandardCharsets.UTF_8.encode("{\"messages\":[]}"), true);
        var _ = socket.onBinary(connection, StandardCharsets.UTF_8.encode("{\"code\":\"NO_LEADER\"}"), true);
        socket.close();
        responses.forEach(CompletableFuture::join);

        // then
        String id = socket.id();
        assertThat(repeated).containsExactly(id + ".2 2 20", id + ".3 2 30", id + ".4 2 40");
    }
}
