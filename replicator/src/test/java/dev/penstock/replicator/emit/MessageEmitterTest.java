package dev.penstock.replicator.emit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.storage.model.Emitted;
import dev.penstock.storage.model.Failure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MessageEmitterTest {

    private static final List<byte[]> ONE = List.of(new byte[] {1});

    private final Server server = new Server();
    private final MessageEmitter emitter = new MessageEmitter(server);

    /** Server that accepts messages, fails, or blocks. */
    private static final class Server implements EmitServer {
        final AtomicInteger connects = new AtomicInteger();
        final Semaphore closes = new Semaphore(0);
        final Semaphore entered = new Semaphore(0);
        /** The first has the id 701. */
        final List<List<Message>> transactions = new ArrayList<>();

        volatile boolean down;
        volatile boolean failing;
        volatile CountDownLatch gate = new CountDownLatch(0);

        @Override
        public Session connect() throws EmitFault {
            connects.incrementAndGet();
            if (down) {
                throw new EmitFault(Failure.of("down"), false, null);
            }
            return new Session() {
                @Override
                public int emit(List<Message> messages) throws EmitFault {
                    entered.release();
                    try {
                        gate.await();
                    } catch (InterruptedException e) {
                        throw new EmitFault(Failure.of("interrupted"), true, e);
                    }
                    if (failing) {
                        throw new EmitFault(Failure.of("lost"), true, null);
                    }
                    synchronized (transactions) {
                        transactions.add(messages);
                        return 700 + transactions.size();
                    }
                }

                @Override
                public boolean isAlive() {
                    return true;
                }

                @Override
                public void close() {
                    closes.release();
                }
            };
        }
    }

    @AfterEach
    void stop() {
        emitter.close();
    }

    private CompletableFuture<Emitted> emit() {
        return emitter.emit("penstock:m:q", ONE, System.nanoTime() + TimeUnit.SECONDS.toNanos(20));
    }

    private static EmitFault faultOf(CompletableFuture<Emitted> outcome) {
        try {
            outcome.get(40, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof EmitFault fault) {
                return fault;
            }
            throw new AssertionError(e);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        throw new AssertionError("expected a fault");
    }

    @Test
    void shouldCompleteWithTheTransaction() throws Exception {
        assertThat(emit().get(40, TimeUnit.SECONDS)).isEqualTo(new Emitted(701, 0));
    }

    @Test
    void shouldConnectAgainAfterAConnectionFailed() throws Exception {
        server.failing = true;
        assertThat(faultOf(emit()).outcomeUnknown()).isTrue();
        server.failing = false;

        assertThat(emit().get(40, TimeUnit.SECONDS)).isEqualTo(new Emitted(701, 0));
        assertThat(server.closes.tryAcquire(40, TimeUnit.SECONDS)).isTrue();
        assertThat(server.closes.availablePermits()).isZero();
        assertThat(server.connects.get()).isEqualTo(2);
    }

    @Test
    void shouldFailAllWhileTheServerIsDownWithoutTryingForEach() {
        server.down = true;
        assertThat(faultOf(emit()).outcomeUnknown()).isFalse();
        List<CompletableFuture<Emitted>> all = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            all.add(emit());
        }

        assertThat(all).allSatisfy(one -> assertThat(faultOf(one)).hasMessage("down"));
        assertThat(server.connects.get()).isLessThan(100);
    }

    @Test
    void shouldNotBeginWhatIsTooLate() throws Exception {
        assertThat(faultOf(emitter.emit("penstock:m:q", ONE, System.nanoTime() - 1)))
                .hasMessageContaining("nothing was sent");
        assertThat(server.connects.get()).isZero();
    }

    @Test
    void shouldRefuseWhatWouldWaitBehindTooMany() throws Exception {
        occupyConnections();
        List<CompletableFuture<Emitted>> all = new ArrayList<>();
        for (int i = 0; i < 1_100; i++) {
            all.add(emit());
        }
        assertThat(all.get(1_099)).isCompletedExceptionally();

        server.gate.countDown();
        assertThat(all.get(0).get(40, TimeUnit.SECONDS).first()).isZero();
    }

    private final List<CompletableFuture<Emitted>> occupying = new ArrayList<>();

    private void occupyConnections() throws InterruptedException {
        server.gate = new CountDownLatch(1);
        for (int i = 0; i < MessageEmitter.CONNECTIONS; i++) {
            occupying.add(emit());
            assertThat(occupying.get(i)).isNotDone();
            assertThat(server.entered.tryAcquire(40, TimeUnit.SECONDS)).isTrue();
        }
    }

    private CompletableFuture<Emitted> emit(String prefix, int messages, int bytes) {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        return emitter.emit(prefix, Collections.nCopies(messages, new byte[bytes]), deadlineNanos);
    }

    @Test
    void shouldLetThoseWhoWaitShareTransactions() throws Exception {
        // given
        occupyConnections();
        List<CompletableFuture<Emitted>> all = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            all.add(emit("queue " + i, 7, 1));
        }
        CompletableFuture<Emitted> late = emitter.emit("late", ONE, System.nanoTime() - 1);

        // when
        server.gate.countDown();
        all.forEach(CompletableFuture::join);

        // then
        for (int i = 0; i < all.size(); i++) {
            Emitted emitted = all.get(i).join();
            assertThat(server.transactions.get(emitted.xid() - 701).subList(emitted.first(), emitted.first() + 7))
                    .extracting(EmitServer.Message::prefix)
                    .containsOnly("queue " + i);
        }
        assertThat(faultOf(late)).hasMessageContaining("nothing was sent");
        assertThat(server.transactions)
                .hasSizeLessThan(10)
                .allSatisfy(messages -> assertThat(messages).hasSizeLessThanOrEqualTo(Emitted.MAX_MESSAGES));
        occupying.forEach(CompletableFuture::join);
        assertThat(server.transactions.stream().mapToInt(List::size).sum()).isEqualTo(700 + MessageEmitter.CONNECTIONS);
    }

    @Test
    void shouldAddNothingToATransactionOfAMegabyte() throws Exception {
        occupyConnections();
        List<CompletableFuture<Emitted>> all = List.of(emit("a", 1, 1 << 20), emit("b", 1, 1 << 20), emit("c", 1, 1));

        server.gate.countDown();

        assertThat(all).allSatisfy(one -> assertThat(one.join().first()).isZero());
    }

    @Test
    void shouldFailAllSendersOfATransaction() throws Exception {
        occupyConnections();
        List<CompletableFuture<Emitted>> all = List.of(emit(), emit(), emit(), emit());

        server.failing = true;
        server.gate.countDown();

        assertThat(all)
                .allSatisfy(one -> assertThat(faultOf(one).outcomeUnknown()).isTrue());
    }

    @Test
    void shouldFailWaitingMessagesWhenItCloses() throws Exception {
        occupyConnections();
        List<CompletableFuture<Emitted>> all = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            all.add(emit());
        }
        emitter.close();

        assertThatThrownBy(() -> all.get(19).get(40, TimeUnit.SECONDS)).hasCauseInstanceOf(EmitFault.class);
        assertThat(emit()).isCompletedExceptionally();
    }
}
