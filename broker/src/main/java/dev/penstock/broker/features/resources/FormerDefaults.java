package dev.penstock.broker.features.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.sinks.types.settings.SinkSettings;
import java.util.List;

/** The defaults that earlier releases had. An upgrade must not make a file differ from the resources that it has created. Stateless. */
final class FormerDefaults {

    /** @param value as the cluster shows it */
    private record Former(Kind kind, String member, JsonNode value) {}

    private static final List<Former> ALL = List.of(
            new Former(Kind.GROUP, "ordering", TextNode.valueOf("none")),
            new Former(Kind.WEBHOOK, "ordering", TextNode.valueOf("none")),
            new Former(Kind.QUEUE, "message_retention", TextNode.valueOf("345600s")),
            new Former(Kind.TIMER, "max_overdue", TextNode.valueOf("")),
            new Former(Kind.SINK, "max_deliveries", IntNode.valueOf(SinkSettings.RELEASED_MAX_DELIVERIES)));

    private FormerDefaults() {}

    /** Returns the wanted resource with each former default that the present one has and that the file does not overrule. */
    static Resource keptIn(Resource wanted, Resource present) {
        ObjectNode members = wanted.members().deepCopy();
        for (Former former : ALL) {
            if (former.kind == wanted.kind()
                    && !wanted.named().contains(former.member)
                    && present.members().path(former.member).equals(former.value)) {
                members.set(former.member, former.value);
            }
        }
        return wanted.with(members);
    }
}
