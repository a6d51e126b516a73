package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ShortRunTest {

    @Test
    void shouldFindTheClassThatItNames() {
        assertThatCode(ShortRun::prepare).doesNotThrowAnyException();
    }

    /** It fails if a later Java names the thread otherwise. The group protects the clients of other tests. */
    @Test
    void shouldEndTheThreadOfAClient() throws Exception {
        FutureTask<HttpClient> command = new FutureTask<>(() -> {
            HttpClient client = HttpClient.newHttpClient();
            ShortRun.endHttpClients();
            return client;
        });

        Thread.ofPlatform().group(new ThreadGroup("command")).start(command);

        assertThat(command.get().awaitTermination(Duration.ofSeconds(30))).isTrue();
    }
}
