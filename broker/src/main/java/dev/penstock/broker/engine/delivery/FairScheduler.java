package dev.penstock.broker.engine.delivery;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Runs the tasks of groups in turn: many large responses of one group do not delay the small ones of others.
 * Thread-safe.
 */
final class FairScheduler {

    private final Executor threads;
    /** The next turn first. */
    private final LinkedHashMap<Integer, Queue<Runnable>> waiting = new LinkedHashMap<>();

    FairScheduler(Executor threads) {
        this.threads = threads;
    }

    void execute(int groupId, Runnable task) {
        synchronized (this) {
            waiting.computeIfAbsent(groupId, id -> new ArrayDeque<>()).add(task);
        }
        threads.execute(() -> next().run());
    }

    private synchronized Runnable next() {
        Iterator<Map.Entry<Integer, Queue<Runnable>>> turns = waiting.entrySet().iterator();
        Map.Entry<Integer, Queue<Runnable>> turn = turns.next();
        int groupId = turn.getKey();
        Queue<Runnable> tasks = turn.getValue();
        turns.remove();
        Runnable task = tasks.remove();
        if (!tasks.isEmpty()) {
            waiting.put(groupId, tasks);
        }
        return task;
    }
}
