package dev.penstock.testkit;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/** Lets callers in while their weights fit, those with the lowest order first, and else as they came. Thread-safe. */
final class Lane {
    private record Waiter(int order, long arrival) {}

    private final Queue<Waiter> waiting =
            new PriorityQueue<>(Comparator.comparingInt(Waiter::order).thenComparingLong(Waiter::arrival));
    private int free;
    private long arrivals;

    Lane(int capacity) {
        free = capacity;
    }

    synchronized void enter(int weight, int order) throws InterruptedException {
        Waiter waiter = new Waiter(order, arrivals++);
        waiting.add(waiter);
        try {
            while (free < weight || !waiter.equals(waiting.peek())) {
                wait();
            }
            free -= weight;
        } finally {
            waiting.remove(waiter);
            notifyAll();
        }
    }

    synchronized void leave(int weight) {
        free += weight;
        notifyAll();
    }
}
