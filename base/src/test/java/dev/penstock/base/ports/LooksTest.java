package dev.penstock.base.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LooksTest {

    private final Refused tryAgain = new Refused(ErrorCode.SOURCE_UNAVAILABLE, "try again");

    private final Looks<String> looks = new Looks<>();
    private final CompletableFuture<String> slow = new CompletableFuture<>();

    private String ask(String request, CompletableFuture<String> look) {
        return looks.await(request, Duration.ZERO, () -> look, () -> tryAgain).join();
    }

    private String askQuickServer(String request) {
        return ask(request, CompletableFuture.completedFuture("new"));
    }

    @Test
    void shouldGiveALateLookToOneRepetitionAndToNoOtherRequest() {
        assertThatThrownBy(() -> ask("first", slow)).hasCause(tryAgain);
        assertThatThrownBy(() -> askQuickServer("first")).hasCause(tryAgain);

        slow.complete("late");

        assertThat(askQuickServer("second")).isEqualTo("new");
        assertThat(askQuickServer("first")).isEqualTo("late");
        assertThat(askQuickServer("first")).isEqualTo("new");
    }

    @Test
    void shouldLookAgainAfterItHasReportedTheFailureOfALateLook() {
        Refused failure = new Refused(ErrorCode.OVERLOADED, "no thread");
        assertThatThrownBy(() -> ask("first", slow)).hasCause(tryAgain);

        slow.completeExceptionally(failure);

        assertThatThrownBy(() -> askQuickServer("first")).hasCause(failure);
        assertThat(askQuickServer("first")).isEqualTo("new");
    }
}
