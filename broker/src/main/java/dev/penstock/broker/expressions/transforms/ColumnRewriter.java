package dev.penstock.broker.expressions.transforms;

import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the column rules of some transforms, one after the other, to the events of any table. One thread. */
public final class ColumnRewriter {

    private record OfTable(List<TableRules> rules, List<BodyRewriter> rewriters) {}

    private static final OfTable NO_RULES = new OfTable(List.of(), List.of());

    private final List<Transform> transforms;
    private final Map<EventSubject, OfTable> bySubject = new HashMap<>();
    private @Nullable EventSubject lastSubject;
    private OfTable last = NO_RULES;

    public ColumnRewriter(List<Transform> transforms) {
        this.transforms = transforms;
    }

    /** Returns the rules that apply to the subject, in their order. Logical messages and gaps have none. */
    public List<TableRules> rules(EventSubject subject) {
        return of(subject).rules();
    }

    /** Returns the version of the subject's table as the rules show it. */
    public Optional<TableVersion> shown(EventSubject subject, Optional<TableVersion> stored) {
        Optional<TableVersion> version = stored;
        for (TableRules rules : rules(subject)) {
            version = version.map(rules::shown);
        }
        return version;
    }

    /** Returns the body itself if no rule applies. Throws {@link TransformFailed}. */
    public EventBody rewrite(EventSubject subject, EventBody body) {
        EventBody rewritten = body;
        for (BodyRewriter rewriter : of(subject).rewriters()) {
            rewritten = rewriter.rewrite(rewritten);
        }
        return rewritten;
    }

    @SuppressWarnings("ReferenceEquality") // an equal subject is found in the map
    private OfTable of(EventSubject subject) {
        if (transforms.isEmpty() || subject.kind() != EventSubject.Type.TABLE) {
            return NO_RULES;
        }
        if (subject != lastSubject) {
            last = bySubject.computeIfAbsent(subject, this::compile);
            lastSubject = subject;
        }
        return last;
    }

    private OfTable compile(EventSubject subject) {
        TableName table = new TableName(subject.schema(), subject.name());
        List<TableRules> rules = transforms.stream()
                .flatMap(transform -> transform.columns().of(table).stream())
                .toList();
        return new OfTable(rules, rules.stream().map(BodyRewriter::new).toList());
    }
}
