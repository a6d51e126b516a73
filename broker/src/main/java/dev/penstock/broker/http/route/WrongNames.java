package dev.penstock.broker.http.route;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.MeantGroup;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Adds the name that was probably meant to the refusal of a request for a group. It looks only at the groups that the key may list, so
 * a refusal is the same whichever others exist. Thread-safe, never blocks.
 */
public final class WrongNames {

    /** A search reads all groups. Clients that repeat a wrong name in a loop must not take the node's time. */
    private static final int MAX_SEARCHES = 16;

    private final AppliedState state;
    private final ReaderPool readers;
    private final Semaphore searches = new Semaphore(MAX_SEARCHES);

    public WrongNames(AppliedState state, ReaderPool readers) {
        this.state = state;
        this.readers = readers;
    }

    /** Explains the refusals of a route that declares {@code UNKNOWN_GROUP}. */
    public Route around(Route route) {
        boolean namesGroup = route.contract()
                .filter(declared -> declared.errors().contains(ErrorCode.UNKNOWN_GROUP))
                .isPresent();
        return namesGroup ? route.explainedBy((exchange, failure) -> explain(exchange, route, failure)) : route;
    }

    private CompletableFuture<Throwable> explain(Exchange exchange, Route route, Throwable failure) {
        Identity identity = exchange.identity();
        Predicate<String> mayList = name -> identity.sees(Scope.CONSUME, name);
        Optional<String> asked = Optional.empty();
        if (failure instanceof Refused refused) {
            asked = refused.unknownGroup().map(Refused.UnknownGroup::name);
        } else if (isDenial(failure) && route.access() instanceof Access.NamedObject named) {
            asked = named.subject().names(exchange).stream().findFirst();
        }
        return asked.map(name -> search(
                        failure,
                        mayList,
                        groups -> suggesting(
                                failure,
                                name,
                                groups.stream().map(GroupState::name).toList())))
                .orElseGet(() -> CompletableFuture.completedFuture(failure));
    }

    public static boolean isDenial(Throwable failure) {
        return failure instanceof HttpFailure failed && failed.code() == ErrorCode.FORBIDDEN;
    }

    /** Completes with what {@code explain} makes of the groups that the key may list, or with the failure if the node is too busy. */
    public CompletableFuture<Throwable> search(
            Throwable failure, Predicate<String> mayList, Function<List<GroupState>, Throwable> explain) {
        if (!searches.tryAcquire()) {
            return CompletableFuture.completedFuture(failure);
        }
        return readers.search(isTimeOver -> explain.apply(groups(mayList)))
                .exceptionally(busy -> failure)
                .whenComplete((explained, never) -> searches.release());
    }

    private List<GroupState> groups(Predicate<String> mayList) {
        try (MachineView view = state.openView()) {
            return view.groups().stream()
                    .filter(group -> mayList.test(group.name()))
                    .toList();
        }
    }

    /** Returns the failure with the one of the known names that was probably meant, unless the name is known itself. */
    public static Throwable suggesting(Throwable failure, String asked, List<String> known) {
        Optional<String> meant = known.contains(asked) ? Optional.empty() : MeantGroup.of(asked, known);
        if (failure instanceof Refused refused) {
            return refused.about(asked, meant);
        }
        return failure instanceof HttpFailure failed ? failed.suggesting(meant) : failure;
    }
}
