package dev.penstock.broker.features.groups.api;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import java.util.List;

/** The unwrapped members by which a group, a sink or a type of sink says what it is and what it can do. */
public record KindMembers(
        @Safe ConsumerKind kind,

        @Safe @Doc("What a consumer of this kind can do. A request that needs another ability is refused.")
        List<Ability> abilities) {

    public static KindMembers of(ConsumerKind kind) {
        return new KindMembers(kind, kind.abilities());
    }
}
