package dev.penstock.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Failed deliveries that are to be reported. Those that come while requests are under way leave together afterwards. Thread-safe. */
final class Nacks {

    private final Executor requests;
    private final Consumer<Map<FailedDelivery, List<String>>> send;
    private Map<FailedDelivery, List<String>> waiting = new LinkedHashMap<>();
    private int unanswered;
    private boolean isClosed;

    Nacks(Executor requests, Consumer<Map<FailedDelivery, List<String>>> send) {
        this.requests = requests;
        this.send = send;
    }

    synchronized void add(String receipt, FailedDelivery failure) {
        if (waiting.isEmpty()) {
            requests.execute(this::sendWaiting);
        }
        waiting.computeIfAbsent(failure, first -> new ArrayList<>()).add(receipt);
        unanswered++;
    }

    private void sendWaiting() {
        Map<FailedDelivery, List<String>> taken;
        synchronized (this) {
            taken = waiting;
            waiting = new LinkedHashMap<>();
        }
        try {
            send.accept(taken);
        } finally {
            synchronized (this) {
                unanswered -= taken.values().stream().mapToInt(List::size).sum();
                notifyAll();
            }
        }
    }

    /** Waits until no more than this many have no response. */
    synchronized void awaitAtMost(int count) throws InterruptedException {
        while (unanswered > count && !isClosed) {
            wait();
        }
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
