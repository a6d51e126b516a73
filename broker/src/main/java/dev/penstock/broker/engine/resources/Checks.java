package dev.penstock.broker.engine.resources;

import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.Refused;
import java.util.List;
import java.util.Optional;

/** Collects the problems and warnings of one resource of a plan. An empty {@code member} stands for the whole resource. */
public interface Checks {

    void require(boolean valid, String member, String problem);

    /** Records the refusal that the check throws, and goes on. */
    void attempt(String member, Runnable check);

    /** Records a refusal with its hazards. */
    void refuse(String member, Refused refusal);

    /** Returns what the file and its request accept for this change. */
    Acceptance acceptance(Change change);

    void warn(List<String> warnings);

    /** Returns a resource as it will be before the plan's deletions. */
    Optional<Resource> find(Kind kind, String name);

    /** Returns whether the plan creates or changes the resource. */
    default boolean isChanged(Kind kind, String name) {
        return find(kind, name).filter(resource -> !resource.key().isEmpty()).isPresent();
    }

    /** Notes the statements with which the plan changes replica identities in a source's database, before it writes any consumer. */
    void expectOldValues(String source, List<String> statements);

    /** Returns whether the plan, or the step that its caller takes first, runs all these statements. */
    boolean getsOldValues(String source, List<String> statements);

    /** Runs a slow preparation unless another resource of the plan has run one with this key. */
    void once(String key, Runnable preparation);
}
