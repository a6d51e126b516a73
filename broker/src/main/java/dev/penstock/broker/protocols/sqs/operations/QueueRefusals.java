package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.groups.QueueNames;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.auth.KeyCatchUp;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.WrongNames;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Explains refusals whose real cause is the queue that a request names, as far as the key may list queues. Thread-safe. */
public final class QueueRefusals {

    private final WrongNames names;
    private final KeyCatchUp catchUp;

    public QueueRefusals(WrongNames names, KeyCatchUp catchUp) {
        this.names = names;
        this.catchUp = catchUp;
    }

    /** Names the queue that was probably meant, if the request's queue does not exist or the key does not cover it. */
    CompletableFuture<Throwable> ofName(Exchange exchange, Throwable failure) {
        boolean isUnknown = failure instanceof Refused refused && refused.code() == ErrorCode.UNKNOWN_GROUP;
        return isUnknown || WrongNames.isDenial(failure)
                ? search(exchange, failure, (asked, groups) -> WrongNames.suggesting(failure, asked, queues(groups)))
                : CompletableFuture.completedFuture(failure);
    }

    /** Frameworks create a queue that they do not find, and report only why that has failed. */
    CompletableFuture<Throwable> ofCreation(Exchange exchange, Throwable failure) {
        if (!WrongNames.isDenial(failure)) {
            return CompletableFuture.completedFuture(failure);
        }
        // A follower may not have applied the creation of the queue yet.
        return catchUp.reachesLeader()
                .thenCompose(isCurrent -> search(exchange, failure, (asked, groups) -> {
                    List<String> known = queues(groups);
                    boolean isMissing =
                            isCurrent && QueueAccess.mayList(exchange.identity(), asked) && !known.contains(asked);
                    Throwable denial = isMissing
                            ? new HttpFailure(
                                    ErrorCode.FORBIDDEN,
                                    "the queue '" + HttpFailure.shown(asked) + "' does not exist, and "
                                            + failure.getMessage() + " to create it")
                            : failure;
                    return WrongNames.suggesting(denial, asked, known);
                }));
    }

    /** No scope lets a key send to a queue of changes, so the denial must not ask for one. */
    CompletableFuture<Throwable> ofSend(Exchange exchange, Throwable failure) {
        if (!WrongNames.isDenial(failure)) {
            return ofName(exchange, failure);
        }
        return search(
                exchange,
                failure,
                (asked, groups) ->
                        queues(groups, group -> group.config().queue().isEmpty())
                                        .contains(asked)
                                ? new HttpFailure(ErrorCode.FORBIDDEN, SendMessage.takesNoSend(asked))
                                : WrongNames.suggesting(failure, asked, queues(groups)));
    }

    private CompletableFuture<Throwable> search(
            Exchange exchange, Throwable failure, BiFunction<String, List<GroupState>, Throwable> explain) {
        return QueueAccess.queueName(exchange)
                .map(asked -> names.search(
                        failure,
                        group -> QueueAccess.mayList(exchange.identity(), group),
                        groups -> explain.apply(asked, groups)))
                .orElseGet(() -> CompletableFuture.completedFuture(failure));
    }

    private static List<String> queues(List<GroupState> groups) {
        return queues(groups, any -> true);
    }

    private static List<String> queues(List<GroupState> groups, Predicate<GroupState> wanted) {
        QueueNames names = QueueNames.among(groups);
        return groups.stream()
                .filter(wanted)
                .flatMap(group -> names.of(group).stream())
                .toList();
    }
}
