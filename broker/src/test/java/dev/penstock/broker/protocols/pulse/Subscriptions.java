package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.Json;
import java.nio.charset.StandardCharsets;

/** Subscriptions as Prisma Pulse's client sends them. */
final class Subscriptions {

    private static final String MODEL = """
            {"model":{"fields":[{"name":"id","kind":"scalar","type":"Int"},
            {"name":"fullName","kind":"scalar","type":"String","dbName":"full_name"},
            {"name":"role","kind":"enum","type":"Role"},{"name":"big","kind":"scalar","type":"BigInt"},
            {"name":"price","kind":"scalar","type":"Decimal"},{"name":"at","kind":"scalar","type":"DateTime"},
            {"name":"ok","kind":"scalar","type":"Boolean"},{"name":"bin","kind":"scalar","type":"Bytes"},
            {"name":"doc","kind":"scalar","type":"Json"},{"name":"tags","kind":"scalar","type":"String"},
            {"name":"nums","kind":"scalar","type":"BigInt","isList":true},
            {"name":"posts","kind":"object","type":"Post","relationName":"PostToUser"}],
            "dbName":"items","schema":null},"modelName":"Item"%s}""";

    private Subscriptions() {}

    /** @param where JSON; empty = none */
    static String text(String where) {
        return MODEL.formatted(where.isEmpty() ? "" : ",\"where\":" + where).replace("\n", "");
    }

    static ObjectNode json(String where) {
        return Json.object(text(where).getBytes(StandardCharsets.UTF_8));
    }

    static PulseFilter filter(String where) {
        return new PulseFilter(ModelTable.assumed(model()), json(where).path("where"));
    }

    static PrismaModel model() {
        return PrismaModel.of(json(""));
    }
}
