package dev.penstock.storage.model;

import java.util.Collection;
import java.util.List;

/**
 * What it takes to give tables another replica identity, all of them or none.
 *
 * @param statements none if nothing is left to do, or if there is an obstacle
 * @param obstacles why the change is not safe and what helps, each as sentences without the last full stop
 * @param needsOwner true if the source's role may not run the statements
 */
public record IdentityAdvice(List<String> statements, List<String> obstacles, boolean needsOwner) {

    public static final IdentityAdvice NONE = new IdentityAdvice(List.of(), List.of(), false);

    /** Each partition of a table usually has the same obstacle. */
    private static final int MAX_OBSTACLES = 5;

    public IdentityAdvice {
        statements = obstacles.isEmpty() ? List.copyOf(statements) : List.of();
        obstacles = obstacles.stream().limit(MAX_OBSTACLES).toList();
    }

    public static IdentityAdvice ofObstacle(String obstacle) {
        return new IdentityAdvice(List.of(), List.of(obstacle), false);
    }

    public static IdentityAdvice ofAll(Collection<IdentityAdvice> all) {
        return new IdentityAdvice(
                all.stream().flatMap(one -> one.statements.stream()).distinct().toList(),
                all.stream().flatMap(one -> one.obstacles.stream()).distinct().toList(),
                all.stream().anyMatch(IdentityAdvice::needsOwner));
    }

    /** Returns whether there are statements that are safe, and that the source's role may run. */
    public boolean isRunnable() {
        return !statements.isEmpty() && !needsOwner;
    }

    public String sql() {
        return String.join("; ", statements);
    }
}
