package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsInput;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Access rules of operations on queues, whose name is in the body. Patterns of permissions apply to the queue's group.
 * Stateless.
 */
final class QueueAccess {

    /** The longest name of a group, with a suffix. */
    private static final int MAX_NAME_CHARACTERS = 90;

    private QueueAccess() {}

    static Access consume() {
        return Access.of(QueueAccess::ofUrl, Scope.CONSUME);
    }

    static Access send() {
        return Access.of(QueueAccess::ofUrl, Scope.SEND);
    }

    /** For keys that may receive or send. */
    static Access see() {
        return Access.of(QueueAccess::ofUrl, Scope.CONSUME, Scope.SEND, Scope.VIEW);
    }

    /** {@link #see} for operations with a {@code QueueName}. */
    static Access seeNamed() {
        return Access.of(
                exchange -> names(exchange, "QueueName", Queues::groupOf), Scope.CONSUME, Scope.SEND, Scope.VIEW);
    }

    static Access list() {
        return Access.any("the list leaves out what the key does not cover", Scope.CONSUME, Scope.SEND, Scope.VIEW);
    }

    static boolean mayList(Identity identity, GroupDescription queue) {
        return mayList(identity, queue.group().name());
    }

    static boolean mayList(Identity identity, String name) {
        return identity.sees(Scope.CONSUME, name) || identity.may(Scope.SEND, name);
    }

    /** The queue that a request names, also if no queue can have that name. */
    static Optional<String> queueName(Exchange exchange) {
        return Stream.of(
                        names(exchange, "QueueUrl", url -> Optional.of(Queues.lastSegment(url))),
                        names(exchange, "QueueName", Optional::of))
                .flatMap(List::stream)
                .filter(name -> !name.isEmpty() && name.length() <= MAX_NAME_CHARACTERS)
                .findFirst();
    }

    private static List<String> ofUrl(Exchange exchange) {
        return names(exchange, "QueueUrl", Queues::groupOfUrl);
    }

    /** Read as the handler reads it; what it would refuse has no name. */
    private static List<String> names(Exchange exchange, String member, Function<String, Optional<String>> group) {
        try {
            return SqsInput.of(exchange).text(member).flatMap(group).stream().toList();
        } catch (SqsFailure | HttpFailure notWellFormed) {
            return List.of();
        }
    }
}
