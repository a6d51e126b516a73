package dev.penstock.broker.cli.health;

import dev.penstock.broker.cli.common.Session;
import dev.penstock.client.PenstockException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Asks the nodes at all URLs of a session at the same time. */
final class AskedNodes {

    /** A node waits two seconds for the others before it answers. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    private AskedNodes() {}

    /** Throws the most telling failure if no node answers. */
    static NodeAnswers of(Session session) {
        if (!session.urls().contains(",")) {
            return patiently(session);
        }
        Map<String, CompletableFuture<NodeAnswer>> asked = new LinkedHashMap<>();
        session.clientOfEachUrl(ANSWER_TIMEOUT)
                .forEach((url, client) -> asked.put(
                        url,
                        CompletableFuture.supplyAsync(() -> NodeAnswer.ask(url, client), AskedNodes::onOwnThread)));
        List<NodeAnswer> answers = new ArrayList<>();
        Map<String, RuntimeException> failures = new LinkedHashMap<>();
        asked.forEach((url, answer) -> {
            try {
                answers.add(answer.join());
            } catch (CompletionException e) {
                failures.put(url, e.getCause() instanceof RuntimeException cause ? cause : e);
            }
        });
        if (answers.isEmpty()) {
            if (failures.values().stream().allMatch(AskedNodes::isUnreachable)) {
                return patiently(session);
            }
            throw failures.values().stream()
                    .filter(failure -> !isUnreachable(failure))
                    .findFirst()
                    .orElseThrow();
        }
        Map<String, String> reasons = new LinkedHashMap<>();
        failures.forEach((url, failure) -> reasons.put(url, reason(failure)));
        return new NodeAnswers(answers, reasons);
    }

    /** Tries for some seconds, as every command does, because the nodes may be starting. */
    private static NodeAnswers patiently(Session session) {
        return new NodeAnswers(List.of(NodeAnswer.ask(session.urls(), session.client())), Map.of());
    }

    private static void onOwnThread(Runnable task) {
        new Thread(task, "penstock-ask").start();
    }

    private static boolean isUnreachable(RuntimeException failure) {
        return failure instanceof PenstockException refusal && refusal.code().equals(PenstockException.UNREACHABLE);
    }

    private static String reason(RuntimeException failure) {
        if (!(failure instanceof PenstockException refusal)) {
            return String.valueOf(failure.getMessage());
        }
        return switch (refusal.code()) {
            case PenstockException.UNREACHABLE -> "cannot connect";
            case PenstockException.NO_ANSWER -> "no answer";
            default -> refusal.detail() + " [" + refusal.code() + "]";
        };
    }
}
