package dev.penstock.broker.http.route;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupName;
import java.util.Optional;

/**
 * Keeps keys without {@code admin} from the messages of a webhook or a sink, which belong to its destination. It decides on the
 * leader, because a follower may not know yet what a name stands for. Thread-safe.
 */
public final class WebhookGuard {

    private final AppliedState state;

    public WebhookGuard(AppliedState state) {
        this.state = state;
    }

    /** Guards a handler of the messages or dead letters of the group that {@code {group}} in its path names. */
    public RouteHandler around(RouteHandler handler) {
        return exchange -> {
            check(exchange.identity(), exchange.parameter("group"));
            return handler.handle(exchange);
        };
    }

    /** Like {@link #around}, but lets in the scope {@code view}, whose responses lose their events later. */
    public RouteHandler aroundListing(RouteHandler handler) {
        RouteHandler guarded = around(handler);
        return exchange -> (exchange.identity().may(Scope.VIEW) ? handler : guarded).handle(exchange);
    }

    /** Throws {@link HttpFailure} (FORBIDDEN) if the group is a webhook's or a sink's and the key lacks {@code admin}. */
    public void check(Identity identity, String group) {
        pushedKind(identity, group).ifPresent(kind -> {
            throw forbidden(identity, group, kind);
        });
    }

    /** False if the group is a webhook's or a sink's and the key lacks {@code admin}. */
    public boolean admits(Identity identity, String group) {
        return pushedKind(identity, group).isEmpty();
    }

    /**
     * Checks the group that the messages came from, because the name may have passed to a webhook while the receive waited.
     * The caller releases the messages if this throws.
     */
    public void checkReceived(Identity identity, String group, ReceiveResult received) {
        if (identity.may(Scope.ADMIN)) {
            return;
        }
        try (MachineView view = state.openView()) {
            ConsumerKind kind = view.group(received.deliveries().get(0).lease().groupId())
                    .map(found -> ConsumerKind.of(view, found))
                    .orElseThrow(
                            () -> new Refused(ErrorCode.UNKNOWN_GROUP, "group '" + group + "' was deleted meanwhile"));
            if (!kind.can(Ability.RECEIVE)) {
                throw forbidden(identity, group, kind);
            }
        }
    }

    private static HttpFailure forbidden(Identity identity, String group, ConsumerKind kind) {
        return new HttpFailure(
                ErrorCode.FORBIDDEN,
                "the key '" + identity.keyId() + "' lacks the scope admin, and "
                        + kind.refusal(Ability.RECEIVE, group));
    }

    /** Returns the kind of the group if it keeps this key from its messages. */
    private Optional<ConsumerKind> pushedKind(Identity identity, String name) {
        if (identity.may(Scope.ADMIN) || !GroupName.isValid(name)) {
            return Optional.empty();
        }
        try (MachineView view = state.openView()) {
            return view.group(name)
                    .map(group -> ConsumerKind.of(view, group))
                    .filter(kind -> !kind.can(Ability.RECEIVE));
        }
    }
}
