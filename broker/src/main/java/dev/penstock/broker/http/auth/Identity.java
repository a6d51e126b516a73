package dev.penstock.broker.http.auth;

import java.util.Set;

/** The id of the authenticated key, and its permissions. Denies by default. */
public record Identity(String keyId, Set<Permission> permissions) {

    public static final Identity NOBODY = new Identity("", Set.of());

    public Identity {
        permissions = Set.copyOf(permissions);
    }

    /** Whether it has the scope for at least one object. */
    public boolean may(Scope scope) {
        return has(Scope.ADMIN) || has(scope);
    }

    /** Whether it has the scope for the object of that name. */
    public boolean may(Scope scope, String name) {
        return has(Scope.ADMIN)
                || permissions.stream().anyMatch(permission -> permission.scope() == scope && permission.covers(name));
    }

    /** Whether it may know of the object, though perhaps not of its contents. */
    public boolean sees(Scope scope, String name) {
        return has(Scope.VIEW) || may(scope, name);
    }

    /** Whether it has the scope for all objects. */
    public boolean mayAll(Scope scope) {
        return has(Scope.ADMIN)
                || permissions.stream().anyMatch(permission -> permission.scope() == scope && permission.coversAll());
    }

    private boolean has(Scope scope) {
        return permissions.stream().anyMatch(permission -> permission.scope() == scope);
    }
}
