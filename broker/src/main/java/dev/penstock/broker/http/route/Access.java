package dev.penstock.broker.http.route;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule of a route: which scopes let a key in (one is enough), and of which object. There is no route without one, and
 * what a rule does not allow is denied. Immutable, pure.
 */
public sealed interface Access {

    /** Finds the names of the objects in a request. */
    interface Subject {
        /**
         * The objects' names, one of which a pattern must match; empty if the request names none that is well-formed:
         * then only a key for all objects reaches the handler, which reports that. Must not throw.
         */
        List<String> names(Exchange exchange);
    }

    /**
     * Needs no key.
     *
     * @param saysMore to those who have one: it is looked at, if the request has one that is good
     */
    record Open(boolean saysMore) implements Access {}

    /**
     * The scope is enough, whatever objects the key is limited to.
     *
     * @param why no object has to match, for readers of the table of routes
     */
    record AnyObject(Set<Scope> scopes, String why) implements Access {
        public AnyObject {
            scopes = Set.copyOf(scopes);
            if (why.isBlank()) {
                throw new IllegalArgumentException("expected a reason why the scope is enough without an object");
            }
        }
    }

    /**
     * The scope must apply to the object.
     *
     * @param takesTokens whether a {@link dev.penstock.broker.http.auth.StreamToken} can replace a key: the handler
     * applies its filter
     */
    record NamedObject(Set<Scope> scopes, Subject subject, boolean takesTokens) implements Access {
        public NamedObject {
            scopes = Set.copyOf(scopes);
        }
    }

    static Access open() {
        return new Open(false);
    }

    /** Open without a key, for which the handler returns less. */
    static Access openInPart() {
        return new Open(true);
    }

    static Access admin() {
        return new AnyObject(Set.of(Scope.ADMIN), "the scope has no objects");
    }

    static Access monitor() {
        return new AnyObject(Set.of(Scope.MONITOR, Scope.VIEW), "the scope has no objects");
    }

    /** One of the scopes, of any object. What reads or changes an object named in the request is {@link #of}. */
    static Access any(String why, Scope... scopes) {
        return new AnyObject(Set.of(scopes), why);
    }

    /** Consume from the group that {@code {group}} in the path names. */
    static Access group() {
        return new NamedObject(Set.of(Scope.CONSUME), exchange -> exchange.known("group"), false);
    }

    /** Read the stream that {@code {stream}} in the path names. */
    static Access stream() {
        return new NamedObject(Set.of(Scope.READ), exchange -> exchange.known("stream"), false);
    }

    /** For readers of a stream, also with a token for it. */
    static Access followedStream() {
        return new NamedObject(Set.of(Scope.READ), exchange -> exchange.known("stream"), true);
    }

    /** For an object that is named elsewhere, such as in the body. */
    static Access of(Subject subject, Scope... scopes) {
        return new NamedObject(Set.of(scopes), subject, false);
    }

    /** Also lets in the scope {@code view}. Only for a request that changes nothing. {@code ViewFilter} lists what it gets. */
    default Access orView() {
        if (this instanceof AnyObject any) {
            return new AnyObject(withView(any.scopes()), any.why());
        }
        return this instanceof NamedObject named
                ? new NamedObject(withView(named.scopes()), named.subject(), named.takesTokens())
                : this;
    }

    private static Set<Scope> withView(Set<Scope> scopes) {
        return Stream.concat(scopes.stream(), Stream.of(Scope.VIEW)).collect(Collectors.toSet());
    }

    /** Returns whether a key with only this scope can get more than a client without a key. */
    default boolean letsIn(Scope scope) {
        return (this instanceof Open open && open.saysMore())
                || (this instanceof AnyObject any && any.scopes().contains(scope))
                || (this instanceof NamedObject named && named.scopes().contains(scope));
    }

    default boolean isOpen() {
        return this instanceof Open;
    }

    default boolean letsTokensIn() {
        return this instanceof NamedObject named && named.takesTokens();
    }

    /** Throws {@link HttpFailure} (FORBIDDEN) unless the one who asks may. The path's parameters are set before. */
    default void check(Exchange exchange) {
        Identity identity = exchange.identity();
        if (this instanceof AnyObject holding) {
            if (holding.scopes().stream().noneMatch(identity::may)) {
                throw lacks(identity, holding.scopes(), "");
            }
        } else if (this instanceof NamedObject named) {
            // Checks the scope first: a client without it learns nothing about the rest of the request.
            if (named.scopes().stream().noneMatch(identity::may)) {
                throw lacks(identity, named.scopes(), "");
            }
            if (named.scopes().stream().noneMatch(identity::mayAll)) {
                checkObject(identity, named, named.subject().names(exchange));
            }
            // The rules of a token name the versions of tables that its own stream has.
            if (exchange.token()
                    .filter(token -> !named.subject().names(exchange).contains(token.stream()))
                    .isPresent()) {
                throw new HttpFailure(ErrorCode.FORBIDDEN, "the token is for another stream");
            }
        }
    }

    private static void checkObject(Identity identity, NamedObject named, List<String> names) {
        boolean publishedTables =
                named.scopes().stream().anyMatch(scope -> names.stream().anyMatch(name -> identity.may(scope, name)));
        if (!publishedTables) {
            throw lacks(identity, named.scopes(), names.isEmpty() ? "" : ":" + HttpFailure.shown(names.get(0)));
        }
    }

    /** Does not propose {@code view}, which would give only a part of what was asked for. */
    private static HttpFailure lacks(Identity identity, Set<Scope> scopes, String object) {
        String wanted = Stream.of(Scope.values())
                .filter(scope -> scope != Scope.VIEW && scopes.contains(scope))
                .map(scope -> scope.word() + object)
                .collect(Collectors.joining(" or "));
        return new HttpFailure(ErrorCode.FORBIDDEN, "the key '" + identity.keyId() + "' lacks the scope " + wanted);
    }
}
